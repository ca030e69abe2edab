// The table of records. A row opens to show the whole record.
import { copy } from "../command.js";
import { h } from "../dom.js";
import { content, moment, pretty } from "../format.js";
import { badge } from "../ui.js";

/** @import {Row} from "./scan.js" */
/** @typedef {{text: string | null, kind: string}} Shown kind: "null", "text", "json", "bytes" or "schema" */

const CELL_LENGTH = 300;

/** A longer text would stall the tab. Copy and Download have all of it. */
const OPENED_LENGTH_MAX = 200_000;
const HEADERS_MAX = 200;

/** @type {Record<string, string>} */
const KINDS = { text: "Text", json: "JSON", bytes: "Binary, shown as hex", schema: "Decoded with its schema", null: "Null" };

/** The table is rendered often, and a record may have megabytes. @type {WeakMap<Row, {key: Shown, value: Shown}>} */
const cache = new WeakMap();

/** @param {Row} row */
function partsOf(row) {
  /** @type {(json?: string, base64?: string) => Shown} */
  const shown = (json, base64) => (json === undefined ? content(base64) : { text: json, kind: "schema" });
  const parts = cache.get(row) ?? { key: shown(row.keyJson, row.key), value: shown(row.valueJson, row.value) };
  cache.set(row, parts);
  return parts;
}

/**
 * The start of a text, or the part with the first match.
 * @param {Shown} shown
 * @param {RegExp | null} search
 */
function excerpt({ text }, search) {
  if (text === null) return h("i", { class: "muted" }, "null");
  const match = search?.exec(text);
  if (!match) return text.slice(0, CELL_LENGTH);
  const start = match.index > 40 ? match.index - 25 : 0;
  const end = match.index + match[0].length;
  return [`${start ? "…" : ""}${text.slice(start, match.index)}`, h("mark", {}, match[0]), text.slice(end, end + CELL_LENGTH)];
}

/**
 * @param {string} name
 * @param {Shown} shown
 */
function part(name, { text, kind }) {
  const cut = text !== null && text.length > OPENED_LENGTH_MAX;
  const start = text?.slice(0, OPENED_LENGTH_MAX);
  const onclick = (/** @type {Event} */ event) => copy(text, event.currentTarget);
  return h("div", { class: "part" },
    h("div", { class: "row" }, h("b", {}, name), badge(KINDS[kind]), cut && badge("Truncated", "warn"),
      text !== null && h("button", { type: "button", class: "quiet", onclick }, "Copy")),
    text !== null && h("pre", {}, kind === "json" || kind === "schema" ? pretty(start) : start));
}

/** @param {Row["headers"]} headers */
function headerList(headers) {
  return h("div", { class: "part" },
    h("div", { class: "row" }, h("b", {}, "Headers"), headers.length > HEADERS_MAX && badge(`First ${HEADERS_MAX} of ${headers.length}`, "warn")),
    h("dl", { class: "headers mono" }, headers.slice(0, HEADERS_MAX).map(({ key, value }) =>
      [h("dt", {}, key), h("dd", {}, content(value).text?.slice(0, OPENED_LENGTH_MAX) ?? h("i", { class: "muted" }, "null"))])));
}

/**
 * @param {Row[]} rows
 * @param {string} searched the text to highlight
 * @param {WeakSet<Row>} opened
 * @param {() => void} draw
 */
export function recordTable(rows, searched, opened, draw) {
  const search = searched ? new RegExp(searched.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "i") : null;

  /** @param {Row} row */
  function rowView(row) {
    const id = `${row.partition}:${row.offset}`;
    const { key, value } = partsOf(row);
    const toggle = () => {
      // A click also ends the selection of text.
      if (String(getSelection())) return;
      if (!opened.delete(row)) opened.add(row);
      draw();
    };
    return [
      h("tr", { key: id, class: "record", onclick: toggle },
        h("td", {}, h("button", { type: "button", class: "expand", "aria-label": `Record ${id}`, "aria-expanded": String(opened.has(row)) })),
        h("td", { class: "n" }, row.partition),
        h("td", { class: "n" }, row.offset),
        h("td", { class: "time" }, moment(Number(row.timestampMs))),
        h("td", { class: "mono cut" }, excerpt(key, search)),
        h("td", { class: "mono cut" }, value.text === null ? badge("tombstone") : excerpt(value, search))),
      opened.has(row) && h("tr", { key: `${id}+`, class: "opened" },
        h("td", { colspan: 6 }, part("Key", key), part("Value", value), row.headers.length > 0 && headerList(row.headers))),
    ];
  }

  return h("div", { key: "records", class: "wide" }, h("table", { class: "records" },
    h("caption", { class: "unseen" }, "Records"),
    h("thead", {}, h("tr", {}, ["", "Partition", "Offset", "Timestamp", "Key", "Value"].map((name, i) =>
      h("th", { scope: "col", class: i === 1 || i === 2 ? "n" : null }, name)))),
    h("tbody", {}, rows.map(rowView))));
}

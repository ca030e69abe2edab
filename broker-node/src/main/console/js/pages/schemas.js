// The schema registry's subjects, and one subject with the differences between its versions.
import { path, query } from "../api.js";
import { command, line } from "../command.js";
import { diff } from "../diff.js";
import { h } from "../dom.js";
import { pretty } from "../format.js";
import { table } from "../table.js";

/** @typedef {{body(call: string): any, refusal(call: string): string | undefined, address(): string, draw(): void, watch(): void}} App */
/** @typedef {{subject: string, version: number, id: number, type: string, state: string, definition: {type: string, text: string}}} Version */
/** @typedef {{target: {value: string}}} Input */

const PAGE = 1000;

/** @param {string} constant */
const word = (constant) => constant.replace(/^SCHEMA_[A-Z]+_/, "");
/** @param {string} subject */
const link = (subject) => h("a", { class: "mono", href: `#/${path("schemas", subject)}` }, subject);
/** @param {Version} version */
const lines = ({ definition: { type, text } }) => (word(type) === "PROTOBUF" ? text : pretty(text)).trimEnd().split("\n");

/** @param {App} app */
export function subjects(app) {
  const state = { by: "Subject" };
  let prefix = "";
  const call = () => `subjects${query({ prefix, pageSize: PAGE })}`;
  /** @type {(name: string, field: "version" | "id") => object} */
  const number = (name, field) => {
    const of = (/** @type {Version} */ one) => one[field];
    return { name, number: true, of, show: of };
  };
  return {
    title: "Schemas",
    calls: () => [call()],
    view: () => [
      h("h1", {}, "Schemas"),
      command(line(["schemas", "list"], app.address())),
      h("div", { class: "row tools" }, h("input", {
        type: "search", "aria-label": "Subject prefix", placeholder: "Starts with (press /)",
        onchange: (/** @type {Input} */ event) => { prefix = event.target.value; app.watch(); },
      })),
      app.refusal(call()) && h("p", { class: "refused" }, app.refusal(call())),
      app.body(call()) && table({
        caption: "Subjects", state, draw: app.draw, rows: app.body(call()).subjects, empty: "No subjects found.",
        key: (/** @type {Version} */ one) => one.subject,
        columns: [
          { name: "Subject", of: (/** @type {Version} */ one) => one.subject, show: (/** @type {Version} */ one) => link(one.subject) },
          { name: "Format", show: (/** @type {Version} */ one) => word(one.type) },
          number("Latest version", "version"),
          number("Id", "id"),
        ],
      }),
      app.body(call())?.nextPageToken && h("p", { class: "empty" }, `Only the first ${PAGE} are shown.`),
    ],
  };
}

/**
 * @param {App} app
 * @param {string} name
 */
export function subject(app, name) {
  /** The versions that the user chose; 0: the latest, and the one before the shown one. */
  const chosen = { shown: 0, base: 0 };
  const listing = `subjects/versions${query({ subject: name, pageSize: PAGE })}`;
  const config = `subjects/config${query({ subject: name })}`;
  const schema = (/** @type {number} */ version) => `subjects/schema${query({ subject: name, version: version || "" })}`;
  /** @returns {Version[]} */
  const versions = () => app.body(listing)?.versions ?? [];
  /** @returns {Version | undefined} */
  const shown = () => app.body(schema(chosen.shown))?.version;
  const base = () => chosen.base || versions().filter((one) => one.version < (shown()?.version ?? 0)).at(-1)?.version || shown()?.version;
  let watched = base();

  /** @type {(label: string, field: "shown" | "base", value?: number) => object} */
  const choice = (label, field, value) => h("label", { class: "field" }, h("span", {}, label),
    h("select", { value, onchange: (/** @type {Input} */ event) => { chosen[field] = Number(event.target.value); app.watch(); } },
      versions().map((one) => h("option", { value: one.version }, `${one.version}${one.state.endsWith("LIVE") ? "" : " (deleted)"}`))));

  return {
    title: name,
    calls() {
      watched = base();
      return [listing, config, schema(chosen.shown), ...(watched ? [schema(watched)] : [])];
    },
    take() {
      if (base() !== watched) app.watch();
    },
    view() {
      const [now, before] = [shown(), app.body(schema(base() ?? 0))?.version];
      const facts = now && { Format: word(now.definition.type), Id: now.id, Compatibility: word(app.body(config)?.effective.compatibility ?? "") };
      return [
        h("h1", { class: "mono" }, name),
        command(line(["schemas", "get", "--subject", name, "--schema-version", now?.version ?? "latest", "--deleted"], app.address())),
        app.refusal(listing) && h("p", { class: "refused" }, app.refusal(listing)),
        now && facts && [
          h("dl", { class: "facts" }, Object.entries(facts).map(([term, value]) => h("div", {}, h("dt", {}, term), h("dd", {}, value)))),
          h("div", { class: "row tools" }, choice("Version", "shown", now.version), choice("Compared with", "base", base())),
          h("pre", { class: "diff" }, diff(lines(before ?? now), lines(now)).map(([mark, text]) =>
            h({ " ": "span", "-": "del", "+": "ins" }[mark], {}, `${mark} ${text}`))),
        ],
      ];
    },
  };
}

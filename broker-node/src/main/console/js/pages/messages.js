// The records of a topic: the newest, from somewhere on, or those that are looked for; and writing one by hand.
import { get, path, query } from "../api.js";
import { command, copy, line } from "../command.js";
import { h } from "../dom.js";
import { content, count, list, moment, pretty } from "../format.js";
import { producer } from "./produce.js";
import { tabs } from "./topic.js";

const LIMIT = 50;
const SHORT = 300;

const STARTS = {
  latest: { name: "Newest" },
  earliest: { name: "From the beginning" },
  offset: { name: "From an offset", type: "number" },
  time: { name: "From a point in time", type: "datetime-local" },
};

const byTime = (a, b) => b.timestampMs - a.timestampMs || b.offset - a.offset;

export default function messages(app, name) {
  const own = path("topics", name);
  const form = { start: "latest", at: "", partition: "", key: "", value: "", isolation: "" };
  const write = producer(app, name, () => search());
  let records = [];
  let pages = [];
  let open = new Set();
  let refused = "";
  let busy = false;

  /** What the form asks for, as parameters of the API. */
  function wanted() {
    const from = {
      latest: {},
      earliest: { from: "earliest" },
      offset: { offset: form.at },
      time: { since: form.at && new Date(form.at).getTime() },
    }[form.start];
    return { ...from, partition: form.partition, key: form.key, value: form.value, isolation: form.isolation, limit: LIMIT };
  }

  /**
   * Each partition answers with its newest ones: of them all, the newest are shown. Where some were left out, the next search
   * begins before those that are shown.
   */
  function newest(found) {
    const kept = found.sort(byTime).slice(0, LIMIT);
    for (const one of pages) {
      if (kept.filter((record) => record.partition === one.partition).length < one.records.length) {
        const offsets = kept.filter((record) => record.partition === one.partition).map((record) => Number(record.offset));
        one.fromOffset = Math.min(one.nextOffset, ...offsets);
      }
    }
    return kept;
  }

  async function read(parameters, more) {
    busy = true;
    refused = "";
    app.draw();
    try {
      const page = await get(`${own}/records${query(parameters)}`);
      const found = page.partitions.flatMap((one) => one.records.map((record) => ({
        ...record, partition: one.partition, keyJson: one.decodedKeys[record.offset], valueJson: one.decodedValues[record.offset],
      })));
      const errors = page.partitions.filter((one) => one.error).map((one) => one.error.message);
      refused = errors.length ? `Some partitions cannot be read: ${errors[0]}` : "";
      pages = page.partitions;
      const chosen = form.start === "latest" ? newest(found) : found;
      records = (more ? records.concat(chosen) : chosen).sort(byTime);
      if (!more) open = new Set();
    } catch (failure) {
      refused = failure.message;
    }
    busy = false;
    app.draw();
  }

  function search(event) {
    event?.preventDefault();
    if (STARTS[form.start].type && !form.at) {
      refused = form.start === "offset" ? "Enter an offset." : "Enter a time.";
      app.draw();
      return;
    }
    read(wanted(), false);
  }

  /** Older ones of the newest, newer ones otherwise. */
  function onwards() {
    const back = form.start === "latest";
    const rest = pages.filter((one) => (back ? Number(one.fromOffset) > Number(one.logStartOffset) : Number(one.nextOffset) < Number(one.logEndOffset)));
    if (!rest.length) return null;
    const at = pages.map((one) => `${one.partition}:${back ? one.fromOffset : one.nextOffset}`).join(",");
    const { partition, key, value, isolation } = form;
    return h("button", {
      type: "button", class: "quiet", disabled: busy,
      onclick: () => read({ [back ? "before" : "at"]: at, partition, key, value, isolation, limit: LIMIT }, true),
    }, back ? "Load older" : "Load newer");
  }

  const set = (field) => (event) => {
    form[field] = event.target.value;
    if (field === "start") form.at = "";
    app.draw();
  };

  function tools(partitions) {
    const start = STARTS[form.start];
    const choice = (value, text) => h("option", { value }, text);
    return h("form", { class: "row tools", onsubmit: search },
      h("label", { class: "field" }, h("span", {}, "Partition"), h("select", { onchange: set("partition") },
        choice("", "All"), partitions.map((one) => choice(one.index, one.index)))),
      h("label", { class: "field" }, h("span", {}, "Start"), h("select", { onchange: set("start") },
        Object.entries(STARTS).map(([value, { name: text }]) => choice(value, text)))),
      start.type && h("label", { class: "field", key: form.start }, h("span", {}, form.start === "offset" ? "Offset" : "Time"),
        h("input", { type: start.type, min: 0, step: form.start === "offset" ? 1 : "any", oninput: set("at") })),
      h("label", { class: "field" }, h("span", {}, "Key contains"), h("input", { type: "search", spellcheck: "false", oninput: set("key") })),
      h("label", { class: "field" }, h("span", {}, "Value contains"), h("input", { type: "text", spellcheck: "false", oninput: set("value") })),
      h("label", { class: "field" }, h("span", {}, "Transactions"), h("select", { onchange: set("isolation") },
        choice("", "All records"), choice("read_committed", "Committed only"))),
      h("button", { type: "submit", class: "main", disabled: busy }, busy ? "Reading…" : "Show"));
  }

  /** As typed: the key cannot be searched for by kq consume, so the line shows what is read. */
  function asCommand() {
    const where = form.partition === "" ? [] : ["--partition", form.partition];
    const start = {
      latest: ["--from-beginning"],
      earliest: ["--from-beginning"],
      offset: form.partition === "" ? ["--from-beginning"] : ["--offset", form.at || "earliest"],
      time: form.at ? ["--since", new Date(form.at).toISOString()] : ["--from-beginning"],
    }[form.start];
    const level = form.isolation ? ["--isolation-level", form.isolation] : [];
    const all = line(["consume", "--topic", name, ...where, ...start, ...level, "--until-end", "-f", "%p %o %k=%v\\n"], app.address());
    return form.start === "latest" ? `${all} | tail -n ${LIMIT}` : all;
  }

  function row(record) {
    const id = `${record.partition}:${record.offset}`;
    const key = record.keyJson ? { text: record.keyJson, kind: "json" } : content(record.key);
    const value = record.valueJson ? { text: record.valueJson, kind: "json" } : content(record.value);
    const toggle = () => {
      open.has(id) ? open.delete(id) : open.add(id);
      app.draw();
    };
    return [
      h("tr", { key: id, class: "record" },
        h("td", { class: "n" }, h("button", { type: "button", class: "quiet", "aria-expanded": String(open.has(id)), onclick: toggle },
          `${record.partition}:${count(record.offset)}`)),
        h("td", { class: "time" }, moment(Number(record.timestampMs))),
        h("td", { class: "mono cut" }, shown(key)),
        h("td", { class: "mono cut" }, shown(value))),
      open.has(id) && h("tr", { key: `${id}+`, class: "opened" }, h("td", { colspan: 4 }, whole(record, key, value))),
    ];
  }

  return {
    title: `${name}: messages`,
    calls: () => [own],
    view() {
      const partitions = app.body(own)?.topic.partitions;
      if (partitions && !pages.length && !busy && !refused) search();
      return [
        h("h1", { class: "mono" }, name),
        tabs(name, "Messages"),
        command(asCommand()),
        app.refusal(own) && h("p", { class: "refused" }, app.refusal(own)),
        partitions && [
          tools(partitions),
          refused && h("p", { class: "refused", role: "alert" }, refused),
          records.length
            ? h("div", { class: "wide" }, h("table", { class: "records" },
              h("caption", { class: "unseen" }, "Records, newest first"),
              h("thead", {}, h("tr", {}, h("th", { scope: "col", class: "n", title: "Partition and offset" }, "Offset"),
                ["Timestamp", "Key", "Value"].map((text) => h("th", { scope: "col" }, text)))),
              h("tbody", {}, records.map(row))))
            : !busy && !refused && h("p", { class: "empty" }, nothing(form, pages)),
          h("p", { class: "row" }, onwards()),
          !app.about.readOnly && write.view(partitions),
        ],
      ];
    },
  };
}

function nothing(form, pages) {
  if (!form.key && !form.value) return "No records found.";
  const read = pages.reduce((sum, one) => sum + Number(one.nextOffset) - Number(one.fromOffset), 0);
  return `No match in the ${count(read)} offsets searched.`;
}

function shown({ text, kind }) {
  if (kind === "null") return h("i", { class: "muted" }, "null");
  return text.length > SHORT ? `${text.slice(0, SHORT)}…` : text;
}

function whole(record, key, value) {
  const part = (name, { text, kind }) => kind !== "null" && h("div", { class: "part" },
    h("div", { class: "row" }, h("b", {}, name), kind === "bytes" && h("span", { class: "muted" }, "binary, shown as hex"),
      h("button", { type: "button", class: "quiet", onclick: (event) => copy(text, event.currentTarget) }, "Copy")),
    h("pre", {}, kind === "json" ? pretty(text) : text));
  const headers = record.headers.map((one) => `${one.key}=${content(one.value).text ?? "null"}`);
  return [part("Key", key), part("Value", value), headers.length > 0 && h("p", {}, h("b", {}, "Headers "), h("span", { class: "mono" }, list(headers)))];
}

// A topic's records: search, live tail, download and produce. The filter is in the URL.
import { path } from "../api.js";
import { line } from "../command.js";
import { field, input, select, valuesOf } from "../dialog.js";
import { h } from "../dom.js";
import { count, moment, plural } from "../format.js";
import { download } from "../records/download.js";
import { PAGE, Results, TAIL_MINUTES } from "../records/results.js";
import { recordTable } from "../records/rows.js";
import { action, badge, problem, refusal, warning } from "../ui.js";
import { produce } from "./produce.js";
import { topicHeader } from "./topic.js";

/** @import {App, Page} from "../types.js" */
/** @import {Filter} from "../records/scan.js" */

const STARTS = [["newest", "Newest"], ["oldest", "Oldest"], ["offset", "From an offset"], ["time", "From a time"], ["tail", "Live tail"]];
const SCOPES = [["", "Anywhere"], ["key", "Key"], ["value", "Value"], ["headers", "Headers"]];
const ISOLATIONS = [["", "All records"], ["read_committed", "Committed only"]];

/**
 * @param {Record<string, string>} given from the URL or the form
 * @returns {Filter}
 */
function filterOf({ start = "newest", at = "", partition = "", search = "", in: scope = "", where = "", isolation = "" }) {
  // In UTC, so that the URL means the same to a colleague in another time zone.
  return { start, at: (start === "time" && new Date(at).toJSON()) || at, partition, search, in: scope, where, isolation };
}

/** What is wrong with a filter, as far as the node would not notice. @param {Filter} filter */
function mistake({ start, at }) {
  if (!STARTS.some(([id]) => id === start)) return `'${start}' is not a start position.`;
  if (start === "offset" && !at) return "Enter an offset.";
  return start === "time" && Number.isNaN(Date.parse(at)) ? "Enter a time." : "";
}

/**
 * The command that prints the same records. It has no search, and takes an offset only with a partition.
 * @param {string} topic
 * @param {Results} results
 * @param {string} address
 */
function equivalent(topic, { scan, rows }, address) {
  const { start, at, partition, search, where, isolation } = scan.filter;
  if (search || where || (start === "offset" && partition === "")) return undefined;
  const position = {
    newest: ["--last", PAGE.records],
    oldest: ["--from-beginning", "--until-end"],
    offset: ["--offset", at, "--until-end"],
    time: ["--since", at, "--until-end"],
  }[start] ?? [];
  return line([
    "consume", "--topic", topic, ...(partition === "" ? [] : ["--partition", partition]), ...position,
    ...(isolation ? ["--isolation-level", isolation] : []),
    ...(rows.some((row) => row.valueJson) ? ["--decode"] : []), ...(rows.some((row) => row.keyJson) ? ["--decode-keys"] : []),
  ], address);
}

/** @param {Results} results */
function summary({ scan, rows, state, skipped, dropped }) {
  const filtered = scan.filter.search || scan.filter.where;
  const total = rows.length + dropped;
  const found = filtered ? plural(total, "match", "matches") : plural(total, "record");
  const read = scan.endless
    ? `in ${plural(scan.searched - skipped, "new offset")}.`
    : `in ${count(scan.searched)} of ${plural(scan.searched + scan.remaining, "offset")}.`;
  const timeout = scan.endless ? `The tail stopped after ${TAIL_MINUTES} minutes.` : `The search paused after ${PAGE.millis / 1000} s.`;
  return [
    `${found} ${read}`,
    dropped > 0 && `The last ${count(rows.length)} loaded are shown.`,
    skipped > 0 && `Skipped ${plural(skipped, "offset")} to keep up.`,
    state === "timeout" && timeout,
    state === "cancelled" && "Stopped.",
  ].filter(Boolean).join(" ");
}

/** @param {Results} results */
function progress(results) {
  const { scan, state } = results;
  const button = (/** @type {string} */ label, /** @type {() => unknown} */ onclick) => h("button", { key: label, type: "button", onclick }, label);
  const running = state === "running";
  const total = scan.searched + scan.remaining;
  return h("div", { key: "progress", class: "row status" },
    running && (scan.endless ? badge("Live", "good") : h("progress", total ? { key: "bar", value: scan.searched / total } : {})),
    h("span", { key: "summary", class: "grow muted", role: "status" }, summary(results)),
    running
      ? button("Stop", () => results.cancel())
      : !scan.done && button(scan.endless ? "Resume" : state ? "Continue" : "Load more", () => results.load()));
}

/**
 * @param {App} app
 * @param {string} name
 * @returns {Page}
 */
export default function messages(app, name) {
  const own = path("topics", name);
  const initial = filterOf(app.parameters());
  const opened = new WeakSet();
  let filter = initial;
  /** The form's choice, which may not be applied yet. */
  let start = initial.start;
  /** @type {Results | undefined} */
  let results;
  const partitionCount = () => app.body(own)?.topic.partitions.length ?? 0;

  function load() {
    results?.cancel();
    results = mistake(filter) ? undefined : new Results(name, partitionCount(), filter, app.draw);
    results?.load();
    app.draw();
  }

  /** @param {HTMLFormElement | null} form */
  function apply(form) {
    filter = filterOf(valuesOf(form));
    app.remember({ ...filter, start: filter.start === "newest" ? "" : filter.start });
    load();
  }

  function filterForm() {
    const onsubmit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      apply(/** @type {HTMLFormElement} */ (event.target));
    };
    const onchange = (/** @type {Event} */ event) => {
      const { form, value } = /** @type {HTMLSelectElement} */ (event.target);
      start = value;
      if (start === "offset" || start === "time") app.draw();
      else apply(form);
    };
    const at = start === initial.start ? initial.at : "";
    const localTime = Number.isNaN(Date.parse(at)) ? "" : moment(Date.parse(at)).replace(" ", "T");
    return h("form", { key: "filter", class: "card filter", onsubmit },
      h("div", { class: "row fields" },
        field("Search", input("search", { type: "search", value: initial.search, placeholder: "Text in decoded keys, values and headers" })),
        field("Look in", select("in", SCOPES, { value: initial.in })),
        field("Field filter", input("where", { value: initial.where, placeholder: "value.status = PAID and value.total > 100" }))),
      h("div", { class: "row fields" },
        field("Start", select("start", STARTS, { value: initial.start, onchange })),
        start === "offset" && field("Offset", input("at", { type: "number", min: 0, required: true, value: at })),
        start === "time" && field("Time", input("at", { type: "datetime-local", step: "any", required: true, value: localTime })),
        field("Partition", input("partition", { type: "number", min: 0, max: partitionCount() - 1, placeholder: "All", value: initial.partition })),
        field("Transactions", select("isolation", ISOLATIONS, { value: initial.isolation })),
        h("button", { key: "show", type: "submit", class: "main" }, "Show")));
  }

  /** @param {Results} shown */
  function resultsView(shown) {
    const { scan, rows, state, error } = shown;
    const empty = scan.endless ? "Waiting for new records." : "No records found.";
    return [
      problem(error),
      [...scan.problems].slice(0, 3).map(scan.failed ? problem : warning),
      progress(shown),
      rows.length
        ? recordTable(rows, scan.filter.search, opened, app.draw)
        : !error && !scan.failed && (scan.endless ? state === "running" : scan.done) && h("p", { class: "empty" }, empty),
    ];
  }

  async function produceRecord() {
    if (await produce(name, partitionCount()) && !results?.scan.endless) load();
  }

  return {
    title: `${name}: messages`,
    calls: () => [own],
    take(call) {
      if (call === own && !results) load();
    },
    leave: () => results?.cancel(),
    view: () => [
      topicHeader(name, "Messages", {
        command: results && equivalent(name, results, app.address()),
        actions: app.body(own) && [
          h("button", { type: "button", disabled: !results, onclick: () => download(name, partitionCount(), filter) }, "Download…"),
          action(app, "Produce…", produceRecord, "main"),
        ],
      }),
      refusal(app, own),
      app.body(own) && [filterForm(), problem(mistake(filter)), results && resultsView(results)],
    ],
  };
}

// Transactional ids, and one transaction with its partitions and groups.
import { post, query } from "../api.js";
import { command, line } from "../command.js";
import { ask, select } from "../dialog.js";
import { h } from "../dom.js";
import { age, duration, moment } from "../format.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { action, badge, facts, header, link, refusal, toast, words } from "../ui.js";

/** @import {App, Page} from "../types.js" */
/**
 * @typedef {{transactionalId: string, state: string, producerId: string, producerEpoch: number, timeoutMs: number,
 *   startedAtMs: string, coordinatorId: number}} Summary
 */
/** @typedef {{topic: string, partition: number}} Partition */

const PREFIX = "TRANSACTION_STATE_";

const isOngoing = (/** @type {Summary} */ summary) => summary.state === `${PREFIX}ONGOING`;

/** @param {Summary} summary */
function stateBadge(summary) {
  const level = isOngoing(summary) ? "warn" : String(summary.state).endsWith("COMMIT") ? "good" : "";
  return badge(words(summary.state, PREFIX), level);
}

/** @param {Summary} summary */
function started({ startedAtMs }) {
  const at = Number(startedAtMs);
  return at < 0 ? "–" : h("span", { title: moment(at) }, `${age(Date.now() - at)} ago`);
}

/**
 * @param {App} app
 * @param {string} id
 */
function abort(app, id) {
  return ask({
    title: `Abort the transaction of ${id}?`,
    body: [
      h("p", {}, "Its records and offsets are discarded, and its producer's commit fails. This aborts whichever transaction is open now."),
      command(line(["transactions", "abort", "--transactional-id", id], app.address())),
    ],
    button: "Abort",
    danger: true,
    act: async () => {
      await post("transactions/abort", { transactionalId: id });
      toast(`Aborted the transaction of ${id}.`);
    },
  });
}

/**
 * @param {App} app
 * @returns {Page}
 */
export function transactions(app) {
  const list = listing(app, "transactions", ["pattern", "open"]);
  const sorting = { by: "Transactional id" };
  const onchange = (/** @type {Event} */ event) => list.set("open", /** @type {HTMLSelectElement} */ (event.target).value);
  /** @type {{name: string, class?: string, number?: boolean, of?: (one: Summary) => unknown, show: (one: Summary) => unknown}[]} */
  const columns = [
    { name: "Transactional id", class: "long", of: (one) => one.transactionalId, show: (one) => link("transactions", one.transactionalId) },
    { name: "State", of: (one) => one.state, show: stateBadge },
    { name: "Started", of: (one) => Number(one.startedAtMs), show: started },
    { name: "Timeout", number: true, of: (one) => one.timeoutMs, show: (one) => duration(one.timeoutMs) },
    { name: "Producer id", number: true, of: (one) => Number(one.producerId), show: (one) => one.producerId },
    { name: "Epoch", number: true, show: (one) => one.producerEpoch },
    { name: "", class: "end", show: (one) => isOngoing(one) && action(app, "Abort…", () => abort(app, one.transactionalId), "quiet risky") },
  ];
  return {
    title: "Transactions",
    calls: () => [list.call()],
    view: () => [
      header("Transactions", { command: line(["transactions", "list", ...(list.filter.open ? ["--open"] : [])], app.address()) }),
      h("div", { class: "row tools" }, list.search("pattern", "Id, as a regular expression"),
        select("open", [["", "All states"], ["true", "Open only"]], { "aria-label": "States", value: list.filter.open, onchange })),
      refusal(app, list.call()),
      list.body() && table({
        caption: "Transactional ids", columns, rows: list.body().transactions, key: (/** @type {Summary} */ one) => one.transactionalId,
        state: sorting, draw: app.draw, empty: list.isFiltered() ? "No transactional ids match." : "There are no transactional ids that you may view.",
      }),
      list.pager(),
    ],
  };
}

/**
 * @param {App} app
 * @param {string} id
 * @returns {Page}
 */
export function transaction(app, id) {
  const call = `transactions/describe${query({ id })}`;
  const sorting = { by: "Topic" };
  /** @type {{name: string, number?: boolean, of: (one: Partition) => unknown, show: (one: Partition) => unknown}[]} */
  const columns = [
    { name: "Topic", of: (one) => one.topic, show: (one) => link("topics", one.topic) },
    { name: "Partition", number: true, of: (one) => one.partition, show: (one) => one.partition },
  ];
  return {
    title: id,
    calls: () => [call],
    view() {
      /** @type {{summary: Summary, partitions: Partition[], groups: string[]} | undefined} */
      const about = app.body(call);
      return [
        header(id, {
          parent: "Transactions",
          command: line(["transactions", "describe", "--transactional-id", id], app.address()),
          actions: about && isOngoing(about.summary) && action(app, "Abort…", () => abort(app, id), "risky"),
        }),
        refusal(app, call),
        about && [
          facts([
            ["State", stateBadge(about.summary)],
            ["Started", started(about.summary)],
            ["Timeout", duration(about.summary.timeoutMs)],
            ["Producer id", about.summary.producerId],
            ["Epoch", about.summary.producerEpoch],
            ["Coordinator", about.summary.coordinatorId < 0 ? "–" : `node ${about.summary.coordinatorId}`],
          ]),
          h("section", {}, h("h2", {}, "Partitions"),
            table({ caption: "Partitions", columns, rows: about.partitions, key: JSON.stringify, state: sorting, draw: app.draw, empty: "None." })),
          about.groups.length > 0
            && h("section", {}, h("h2", {}, "Groups"), h("p", { class: "row" }, about.groups.map((group) => link("groups", group)))),
        ],
      ];
    },
  };
}

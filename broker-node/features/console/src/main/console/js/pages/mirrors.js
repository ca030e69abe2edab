// Copies of other clusters, and how far behind they are.
import { line } from "../command.js";
import { h } from "../dom.js";
import { count } from "../format.js";
import { table } from "../table.js";
import { badge, facts, header, link, refusal, warning, words } from "../ui.js";

/** @import {App, Page} from "../types.js" */
/**
 * @typedef {{topic: string, partition: number, state: string, endOffset: string, sourceEndOffset: string, lagMs: string,
 *   detail: string}} Partition
 */
/** @typedef {{name: string, sourceClusterId: string, state: string, partitions: Partition[], problems: string[], groupsAgeMs: string}} Mirror */

/** @type {Record<string, string>} */
const LEVELS = { ACTIVE: "good", COPYING: "good", PAUSED: "warn", RETRYING: "warn", SEALED: "warn", STOPPED: "bad", UNAVAILABLE: "bad" };

const stateBadge = (/** @type {{state: string}} */ { state }) => badge(words(state, ""), LEVELS[state]);
const known = (/** @type {number} */ value) => (value < 0 ? "–" : count(value));
const seconds = (/** @type {string} */ millis) => known(Math.floor(Number(millis) / 1000));

/** @param {Partition} one */
function lag(one) {
  const [end, sourceEnd] = [Number(one.endOffset), Number(one.sourceEndOffset)];
  return end < 0 || sourceEnd < 0 ? -1 : Math.max(0, sourceEnd - end);
}

/** @type {{name: string, class?: string, number?: boolean, of?: (one: Partition) => unknown, show: (one: Partition) => unknown}[]} */
const COLUMNS = [
  { name: "Topic", of: (one) => one.topic, show: (one) => link("topics", one.topic) },
  { name: "Partition", number: true, of: (one) => one.partition, show: (one) => one.partition },
  { name: "State", of: (one) => one.state, show: stateBadge },
  { name: "End offset", number: true, show: (one) => known(Number(one.endOffset)) },
  { name: "Lag", number: true, of: lag, show: (one) => known(lag(one)) },
  { name: "Lag (s)", number: true, of: (one) => Number(one.lagMs), show: (one) => seconds(one.lagMs) },
  { name: "Detail", class: "long", show: (one) => one.detail },
];

/**
 * @param {App} app
 * @returns {Page}
 */
export default function mirrors(app) {
  /** @type {Map<string, {by: string}>} */
  const sortings = new Map();

  /** @param {Mirror} mirror */
  function section(mirror) {
    const state = sortings.get(mirror.name) ?? { by: "Topic" };
    sortings.set(mirror.name, state);
    return h("section", { key: mirror.name }, h("h2", {}, mirror.name),
      facts([["State", stateBadge(mirror)], ["Source cluster", mirror.sourceClusterId], ["Age of group offsets (s)", seconds(mirror.groupsAgeMs)]]),
      [...new Set(mirror.problems)].map(warning),
      table({
        caption: `Partitions of ${mirror.name}`, columns: COLUMNS, rows: mirror.partitions, state, draw: app.draw,
        key: (/** @type {Partition} */ one) => `${one.topic}-${one.partition}`, empty: "There are no topics that you may view.",
      }));
  }

  return {
    title: "Mirrors",
    calls: () => ["mirrors"],
    view() {
      /** @type {Mirror[] | undefined} */
      const all = app.body("mirrors")?.mirrors;
      return [
        header("Mirrors", { command: line(["mirror", "list"], app.address()) }),
        refusal(app, "mirrors"),
        all?.length === 0 && h("p", { class: "lead" }, "There are no mirrors."),
        all?.map(section),
      ];
    },
  };
}

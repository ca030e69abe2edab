// The consumer groups of a topic. The node examines a page of all groups in each request.
import { get, path, query } from "../api.js";
import { h } from "../dom.js";
import { count, plural } from "../format.js";
import { table } from "../table.js";
import { link, problem } from "../ui.js";
import { totalLag } from "./group.js";
import { stateBadge } from "./groups.js";
import { topicHeader } from "./topic.js";

/** @import {App, Page} from "../types.js" */
/** @typedef {{summary: {group: string, state: string, memberCount: number}, partitions: {lag?: string}[]}} GroupLag */

const SEARCH_MS = 60_000;

/** @type {{name: string, number?: boolean, of: (group: GroupLag) => unknown, show: (group: GroupLag) => unknown}[]} */
const COLUMNS = [
  { name: "Group", of: ({ summary }) => summary.group, show: ({ summary }) => link("groups", summary.group) },
  { name: "State", of: ({ summary }) => summary.state, show: ({ summary }) => stateBadge(summary) },
  { name: "Members", number: true, of: ({ summary }) => summary.memberCount, show: ({ summary }) => count(summary.memberCount) },
  { name: "Partitions", number: true, of: ({ partitions }) => partitions.length, show: ({ partitions }) => count(partitions.length) },
  { name: "Lag", number: true, of: ({ partitions }) => totalLag(partitions), show: ({ partitions }) => count(totalLag(partitions)) },
];

/**
 * @param {App} app
 * @param {string} name
 * @returns {Page}
 */
export default function topicGroups(app, name) {
  const sorting = { by: "Lag", down: true };
  /** @type {GroupLag[]} */
  let groups = [];
  let examined = 0;
  let pageToken = "";
  let complete = false;
  let error = "";
  /** Present while it is searching. @type {AbortController | undefined} */
  let control;

  async function search() {
    if (complete) [groups, examined, complete] = [[], 0, false];
    control = new AbortController();
    const { signal } = control;
    error = "";
    try {
      for (const began = Date.now(); !complete && Date.now() - began < SEARCH_MS;) {
        app.draw();
        const page = await get(`${path("topics", name, "groups")}${query({ pageToken })}`, signal);
        groups.push(...page.groups);
        examined += page.examinedCount;
        pageToken = page.nextPageToken;
        complete = !pageToken;
      }
    } catch (failure) {
      if (!signal.aborted) error = /** @type {Error} */ (failure).message;
    }
    control = undefined;
    app.draw();
  }

  search();
  return {
    title: `${name}: groups`,
    calls: () => [],
    leave: () => control?.abort(),
    view: () => [
      topicHeader(name, "Groups", {}),
      problem(error),
      h("div", { class: "row status" },
        control && h("progress", { key: "bar" }),
        h("span", { class: "grow muted", role: "status" }, `Examined ${plural(examined, "group")}${complete ? "" : " so far"}.`),
        h("button", { type: "button", onclick: () => (control ? control.abort() : search()) }, control ? "Stop" : complete ? "Refresh" : "Continue")),
      (complete || groups.length > 0) && table({
        caption: "Groups of the topic",
        columns: COLUMNS,
        rows: groups,
        key: (/** @type {GroupLag} */ group) => group.summary.group,
        state: sorting,
        draw: app.draw,
        empty: "No group that you may view has offsets or assignments in this topic.",
      }),
    ],
  };
}

// One share group: its backlog, its members and its dead letters.
import { get, path, post } from "../api.js";
import { command, line } from "../command.js";
import { ask, checkbox } from "../dialog.js";
import { h } from "../dom.js";
import { content, count, moment, plural } from "../format.js";
import { table } from "../table.js";
import { action, facts, header, link, muted, problem, refusal, toast, warning } from "../ui.js";
import { stateBadge } from "./groups.js";
import { remove, reset, whenEmpty } from "./reset.js";

/** @import {App, Page, View} from "../types.js" */

/** @typedef {"backlog" | "inFlight" | "redeliveries" | "deadLetters" | "archiving" | "discarded" | "startOffset" | "scheduled" | "blockedKeys"} Figure */
/** @typedef {{key?: string, offset: string, blocked: string}} BlockedKey */
/** @typedef {Record<Figure, string> & {topic: string, partition: number, mostBlocked: BlockedKey[], error?: {message: string}}} Partition */
/** @typedef {{memberId: string, clientHost: string, clientId: string, topics: string[]}} Member */

/**
 * @typedef {object} Letter
 * @property {string} id
 * @property {string} topic
 * @property {number} partition
 * @property {string} offset
 * @property {string} timestampMs
 * @property {number} deliveryCount
 * @property {string} cause
 * @property {string} [key]
 * @property {string} [value]
 * @property {string} problem
 */

/** @typedef {{letters: Letter[], more: boolean, ends: Record<string, string>}} Letters */

/** @type {[Figure, string, string][]} each a field, its name and its meaning */
const FIGURES = [
  ["backlog", "Backlog", "Records that are neither finished nor scheduled"],
  ["inFlight", "In flight", "Records that are locked to a member"],
  ["redeliveries", "Redeliveries", "Deliveries after a record's first one"],
  ["deadLetters", "Dead letters", "Records written to the dead-letter topic"],
  ["discarded", "Discarded", "Records given up without a dead letter"],
];

/** @type {[Figure, string, string][]} shown only while they are not zero */
const DEFERRED = [
  ["scheduled", "Scheduled", "Records whose delivery time has not come"],
  ["blockedKeys", "Blocked keys", "Keys with records that wait for an earlier one"],
];

/**
 * @param {Partition} partition
 * @param {Figure} figure
 */
const known = (partition, figure) => (partition.error || Number(partition[figure]) < 0 ? null : Number(partition[figure]));

/**
 * @param {Partition[]} partitions
 * @param {Figure} figure
 */
function total(partitions, figure) {
  const values = partitions.map((one) => known(one, figure)).filter((one) => one !== null);
  return values.length ? values.reduce((sum, one) => sum + one, 0) : null;
}

/** @param {Partition[]} partitions */
const figures = (partitions) => [...FIGURES, ...DEFERRED.filter(([figure]) => total(partitions, figure))];

/** @typedef {BlockedKey & {source: string}} BlockedRow */
/** @param {BlockedRow[]} rows */
const blockedTable = (rows) => table({
  caption: "Most blocked keys",
  state: {},
  draw: () => {},
  rows,
  key: (/** @type {BlockedRow} */ row) => row.source,
  empty: "No key is blocked.",
  columns: [
    { name: "Key", class: "mono long", show: (/** @type {BlockedRow} */ row) => (row.key === undefined ? muted("Needs Read on the topic") : content(row.key).text) },
    { name: "Waits for", class: "mono", show: (/** @type {BlockedRow} */ row) => row.source },
    { name: "Records", number: true, show: (/** @type {BlockedRow} */ row) => count(Number(row.blocked)) },
  ],
});

/**
 * @param {App} app
 * @param {Partition[]} rows
 * @param {object} state
 */
const partitionTable = (app, rows, state) => table({
  caption: "Partitions",
  state,
  draw: app.draw,
  rows,
  key: (/** @type {Partition} */ row) => `${row.topic}-${row.partition}`,
  empty: "The group has no partitions yet.",
  columns: [
    { name: "Topic", of: (/** @type {Partition} */ row) => row.topic, show: (/** @type {Partition} */ row) => link("topics", row.topic) },
    { name: "Partition", number: true, of: (/** @type {Partition} */ row) => row.partition, show: (/** @type {Partition} */ row) => row.partition },
    { name: "Start offset", number: true, show: (/** @type {Partition} */ row) => (known(row, "startOffset") === null ? "–" : row.startOffset) },
    ...figures(rows).map(([figure, name, title]) => ({
      name, title, number: true,
      of: (/** @type {Partition} */ row) => known(row, figure),
      show: (/** @type {Partition} */ row) => count(known(row, figure)),
    })),
  ],
});

/**
 * @param {App} app
 * @param {Member[]} rows
 * @param {object} state
 */
const memberTable = (app, rows, state) => table({
  caption: "Members",
  state,
  draw: app.draw,
  rows,
  key: (/** @type {Member} */ row) => row.memberId,
  empty: "The group has no members.",
  columns: [
    { name: "Member", class: "mono", show: (/** @type {Member} */ row) => row.memberId },
    { name: "Host", class: "mono", show: (/** @type {Member} */ row) => row.clientHost },
    { name: "Client", show: (/** @type {Member} */ row) => row.clientId },
    { name: "Topics", class: "mono long", show: (/** @type {Member} */ row) => row.topics.join(" ") },
  ],
});

/** @param {Letter[]} rows */
const letterTable = (rows) => table({
  caption: "Dead letters",
  state: {},
  draw: () => {},
  rows,
  key: (/** @type {Letter} */ row) => row.id,
  empty: "There are no dead letters that were not sent back.",
  columns: [
    { name: "Source", class: "mono", show: (/** @type {Letter} */ row) => `${row.topic}-${row.partition}@${row.offset}` },
    { name: "Time", show: (/** @type {Letter} */ row) => moment(Number(row.timestampMs)) },
    { name: "Deliveries", number: true, show: (/** @type {Letter} */ row) => h("abbr", { title: row.cause }, row.deliveryCount) },
    { name: "Key", class: "mono long", show: (/** @type {Letter} */ row) => content(row.key).text },
    { name: "Value", class: "mono long", show: (/** @type {Letter} */ row) => (row.problem ? muted(row.problem) : content(row.value).text) },
  ],
});

/**
 * Sends back the dead letters that existed when the page was read, in steps that fit a request.
 * @param {string} own
 * @param {Letters} page
 * @param {boolean} skipFailed
 */
async function redrive(own, page, skipFailed) {
  let sent = 0;
  let skipped = 0;
  for (let more = true; more;) {
    const step = await post(`${own}/redrive`, { endOffsets: page.ends, skipFailed });
    sent += step.sentCount;
    skipped += step.skipped.length;
    if (step.error) throw new Error(`Sent back ${plural(sent, "dead letter")}. ${step.error.message}`);
    more = step.more;
  }
  toast(`Sent back ${plural(sent, "dead letter")}${skipped ? `, and skipped ${count(skipped)}` : ""}.`);
}

/**
 * @param {App} app
 * @param {string} name
 */
async function inspect(app, name) {
  const own = path("groups", name);
  /** @type {Letters} */
  const page = await get(`${own}/dead-letters`);
  const canSend = page.letters.length > 0 && !app.about.readOnly;
  return ask({
    title: `Dead letters of ${name}`,
    wide: true,
    body: (values) => [
      letterTable(page.letters),
      page.more && h("p", {}, `These are the first ${count(page.letters.length)}. Long keys and values are shortened.`),
      canSend && h("p", {}, "Sending back produces each record to its source again. Every consumer of that topic sees it."),
      canSend && checkbox("skip", "Skip those that can never be sent back"),
      command(line(["dead-letters", canSend ? "--redrive" : "--list", "--group", name, ...(values.skip ? ["--skip-failed"] : [])], app.address())),
    ],
    button: canSend ? "Send all back" : undefined,
    act: (values) => redrive(own, page, Boolean(values.skip)),
  });
}

/**
 * @param {App} app
 * @param {string} name
 * @returns {Page}
 */
export default function shareGroup(app, name) {
  const call = `${path("groups", name)}/share`;
  const sorting = { by: "Backlog", down: true };
  const members = {};
  // It only reads until its dialog's button is pressed, so a read-only console has it too.
  const reader = { ...app, about: { ...app.about, readOnly: false } };
  return {
    title: name,
    calls: () => [call],
    view() {
      const about = app.body(call);
      /** @type {Partition[]} */
      const partitions = (about?.partitions ?? []).map((/** @type {{deferred?: object}} */ one) => ({ scheduled: "0", blockedKeys: "0", mostBlocked: [], ...one, ...one.deferred }));
      const blocked = partitions
        .flatMap((one) => one.mostBlocked.map((key) => ({ ...key, source: `${one.topic}-${one.partition}@${key.offset}` })))
        .sort((a, b) => Number(b.blocked) - Number(a.blocked))
        .slice(0, 10);
      const archiving = total(partitions, "archiving");
      const group = { name, topics: [...new Set(partitions.map((one) => one.topic))], share: true };
      return [
        header(name, {
          parent: "Groups",
          command: line(["groups", "--describe", "--group", name], app.address()),
          actions: about && [
            action(app, "Delete…", () => whenEmpty(about.members, () => remove(app, group)), "risky"),
            action(app, "Reset offsets…", () => whenEmpty(about.members, () => reset(app, group))),
            about.deadLetterTopic ? action(reader, "Dead letters…", () => inspect(app, name)) : null,
          ],
        }),
        refusal(app, call),
        problem(partitions.find((one) => one.error)?.error?.message),
        archiving ? warning(`${plural(archiving, "record")} cannot be finished until the dead-letter topic takes them.`) : null,
        about && [
          facts([
            ["State", stateBadge(about.summary)],
            ...figures(partitions).map(([figure, text]) => /** @type {[string, View]} */ ([text, count(total(partitions, figure))])),
            ["Dead-letter topic", about.deadLetterTopic ? link("topics", about.deadLetterTopic) : "None"],
          ]),
          partitionTable(app, partitions, sorting),
          blocked.length ? h("section", {}, h("h2", {}, "Most blocked keys"), blockedTable(blocked)) : null,
          h("section", {}, h("h2", {}, "Members"), memberTable(app, about.members, members)),
        ],
      ];
    },
  };
}

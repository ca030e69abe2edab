// Resets a group's offsets, after a preview, or deletes them with the group.
import { get, path, post } from "../api.js";
import { command, line } from "../command.js";
import { ask, field, fields, input, select } from "../dialog.js";
import { h } from "../dom.js";
import { count, plural } from "../format.js";
import { toast, warning } from "../ui.js";

/** @import {App, Values} from "../types.js" */
/** @typedef {{name: string, topics: string[], share: boolean}} Group with the topics that it consumes */
/** @typedef {{topic: string, partition: number, offset: string, error?: {message: string}}} Answer */
/** @typedef {{id: string, topic: string, partition: number, current: number | null, to: number, clamped: boolean}} Move */

const PREVIEW_ROWS_MAX = 500;

/** @type {Record<string, {name: string, input?: {label: string, type: string, min?: number}, option: (value: string) => string[]}>} */
const TARGETS = {
  earliest: { name: "Earliest offset", option: () => ["--to-earliest"] },
  latest: { name: "Latest offset", option: () => ["--to-latest"] },
  offset: { name: "An offset", input: { label: "Offset", type: "number", min: 0 }, option: (value) => ["--to-offset", value] },
  time: { name: "A time", input: { label: "Time", type: "datetime-local" }, option: (value) => ["--to-datetime", new Date(value).toISOString()] },
  shift: { name: "Shift by", input: { label: "Offsets (negative: back)", type: "number" }, option: (value) => ["--shift-by", value] },
};

/** @param {{topic: string, partition: number}} one */
const idOf = (one) => `${one.topic}-${one.partition}`;

/**
 * The offsets at a position, of the partitions that the form selects.
 * @param {Group} group
 * @param {Values} values
 * @param {string | number} position
 * @returns {Promise<Answer[]>}
 */
async function offsetsAt(group, { topic, partitions }, position) {
  // A share group has all partitions of its topics, and a consumer group may have only some.
  const all = group.share ? group.topics.map((name) => path("topics", name)) : [path("groups", group.name)];
  /** @type {{answers: Answer[]}[]} */
  const responses = await Promise.all((topic ? [path("topics", topic)] : all).map((own) => get(`${own}/offsets?position=${position}`)));
  const answers = responses.flatMap((response) => response.answers);
  const wanted = [...new Set(partitions?.split(/[\s,]+/).filter(Boolean))];
  const selected = !wanted.length ? answers : wanted.map((text) => {
    const answer = answers.find((one) => String(one.partition) === text);
    if (!answer) throw new Error(`${topic} has partitions 0 to ${answers.length - 1}, not '${text}'.`);
    return answer;
  });
  const failed = selected.find((one) => one.error);
  if (failed) throw new Error(`Cannot read the offsets of ${idOf(failed)}: ${failed.error?.message}`);
  if (!selected.length) throw new Error("The group has no offsets to reset.");
  return selected;
}

/**
 * Where the group is now.
 * @param {Group} group
 * @returns {Promise<Answer[]>}
 */
async function positions({ name, share }) {
  if (!share) return (await get(path("groups", name))).offsets;
  /** @type {{partitions: {topic: string, partition: number, startOffset: string, error?: object}[]}} */
  const { partitions } = await get(path("groups", name, "share"));
  return partitions
    .filter((one) => !one.error && Number(one.startOffset) >= 0)
    .map(({ topic, partition, startOffset }) => ({ topic, partition, offset: startOffset }));
}

/**
 * @param {Group} group
 * @param {Values} values
 * @returns {Promise<Move[]>}
 */
async function plan(group, values) {
  const { target, value } = values;
  const byId = (/** @type {Answer[]} */ answers) => new Map(answers.map((one) => [idOf(one), Number(one.offset)]));
  const committed = byId(await positions(group));
  const atTime = byId(target === "time" ? await offsetsAt(group, values, Math.max(0, Date.parse(value))) : []);
  const starts = byId(await offsetsAt(group, values, "earliest"));
  return (await offsetsAt(group, values, "latest")).map((answer) => {
    const id = idOf(answer);
    const [start, end, current] = [starts.get(id) ?? 0, Number(answer.offset), committed.get(id) ?? null];
    if (target === "shift" && current === null) throw new Error(`The group has no offset in ${id} to shift.`);
    // -1: no record is that recent.
    const found = atTime.get(id) ?? -1;
    const wanted = { earliest: start, offset: Number(value), time: found < 0 ? end : found, shift: Number(current) + Number(value) }[target] ?? end;
    const to = Math.min(end, Math.max(start, wanted));
    return { id, topic: answer.topic, partition: answer.partition, current, to, clamped: to !== wanted };
  });
}

/** What the consumers will notice. @param {Move} move */
function effect({ current, to }) {
  if (current === null || current === to) return "–";
  return to < current ? `${count(current - to)} replayed` : `${count(to - current)} skipped`;
}

/**
 * @param {App} app
 * @param {Group} group
 * @param {Values} values
 */
async function preview(app, group, values) {
  const moves = await plan(group, values);
  const route = path("groups", group.name, group.share ? "share-offsets" : "offsets");
  const offsets = moves.map(({ topic, partition, to }) => ({ topic, partition, [group.share ? "startOffset" : "offset"]: to }));
  await post(route, { offsets, validateOnly: true });
  const partitions = values.partitions?.trim() ? `:${moves.map((move) => move.partition)}` : "";
  const scope = values.topic ? ["--topic", values.topic + partitions] : ["--all-topics"];
  const clamped = moves.filter((move) => move.clamped).length;
  return ask({
    title: `Preview of the offset reset for ${group.name}`,
    body: [
      h("div", { class: "wide preview" }, h("table", {},
        h("thead", {}, h("tr", {}, ["Partition", "Current", "New", "Records"].map((text, i) => h("th", { scope: "col", class: i ? "n" : null }, text)))),
        h("tbody", {}, moves.slice(0, PREVIEW_ROWS_MAX).map((move) => h("tr", {},
          h("td", { class: "mono" }, move.id),
          h("td", { class: "n" }, move.current ?? "–"),
          h("td", { class: "n" }, h("b", {}, move.to)),
          h("td", { class: "n" }, effect(move))))))),
      moves.length > PREVIEW_ROWS_MAX && warning(`The reset changes ${count(moves.length)} partitions. The first ${PREVIEW_ROWS_MAX} are shown.`),
      clamped > 0 && warning(`In ${plural(clamped, "partition")} the offset is outside the log, so the log's start or end is used.`),
      group.share && warning("Every record from the new offset on is delivered again, also those that were finished."),
      command(line(["groups", "--reset-offsets", "--group", group.name, ...scope, ...TARGETS[values.target].option(values.value), "--execute"], app.address())),
    ],
    button: "Reset",
    danger: true,
    act: async () => {
      await post(route, { offsets });
      toast(`Reset the offsets of ${plural(moves.length, "partition")}.`);
    },
  });
}

/**
 * @param {App} app
 * @param {Group} group
 */
export function reset(app, group) {
  return ask({
    title: `Reset the offsets of ${group.name}`,
    body: (values) => {
      const { label, ...attributes } = TARGETS[values.target]?.input ?? { label: "", type: "" };
      return [
        fields("scope",
          field("Topic", select("topic", [["", "All topics"], ...group.topics.map((topic) => [topic, topic])])),
          values.topic ? field("Partitions", input("partitions", { placeholder: "all, or 0,1,2" })) : null),
        fields("target",
          field("Reset to", select("target", Object.entries(TARGETS).map(([id, { name }]) => [id, name]))),
          label ? field(label, input("value", { ...attributes, required: true, step: attributes.type === "number" ? 1 : "any" })) : null),
        h("p", { class: "muted" }, "Nothing changes yet: the next step shows a preview."),
      ];
    },
    button: "Preview",
    act: (values) => preview(app, group, values),
  });
}

/**
 * @param {App} app
 * @param {Group} group
 */
export function remove(app, { name, share }) {
  const loss = share
    ? "This permanently deletes its progress, with its delivery counts and backoffs. Its members will start where share.auto.offset.reset says."
    : "This permanently deletes its committed offsets. Its consumers will start where auto.offset.reset says.";
  return ask({
    title: `Delete the group ${name}?`,
    body: [h("p", {}, loss), command(line(["groups", "--delete", "--group", name], app.address()))],
    button: "Delete",
    danger: true,
    act: async () => {
      await post(path("groups", name, "delete"));
      toast(`Deleted the group ${name}.`);
      location.hash = "#/groups";
    },
  });
}

/**
 * Runs a change that needs a group without members.
 * @param {unknown[]} members
 * @param {() => ReturnType<typeof ask>} change
 */
export function whenEmpty(members, change) {
  if (!members.length) return change();
  return ask({ title: "Stop the group's consumers first", body: [h("p", {}, "The group has active members, which would commit their offsets again.")] });
}

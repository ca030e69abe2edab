// The status, tasks and topology of a streams group, on the group's page.
import { h } from "../dom.js";
import { link, warning } from "../ui.js";

/**
 * @typedef {{subtopology: string, partition: number}} Task
 * @typedef {{memberId: string, processId: string, endpoint: string, active: Task[], standby: Task[]}} Member
 * @typedef {{id: string, taskCount: number, sourceTopics: string[], repartitionTopics: string[], changelogTopics: string[]}} Subtopology
 * @typedef {{status: string, statusDetail: string, shutdownRequester: string, subtopologies: Subtopology[], members: Member[]}} Streams
 */

/** @param {Task[]} tasks */
const taskNames = (tasks) => tasks.map((task) => `${task.subtopology}_${task.partition}`).join(" ") || "none";

/** @param {string[]} names */
const topicLinks = (names) => names.map((name) => h("div", { key: name }, link("topics", name)));

/**
 * @param {string} title
 * @param {string[]} columns
 * @param {ReturnType<typeof h>[]} rows
 */
const section = (title, columns, rows) => rows.length > 0 && h("section", { key: title },
  h("h2", {}, title),
  h("div", { class: "wide" }, h("table", {},
    h("thead", {}, h("tr", {}, columns.map((text) => h("th", { scope: "col" }, text)))),
    h("tbody", {}, rows))));

/**
 * What keeps the application from running.
 * @param {Streams} streams
 */
export const streamsWarnings = (streams) => [
  streams.status ? warning(`The group has no tasks. ${streams.statusDetail || streams.status}`) : null,
  streams.shutdownRequester ? warning(`Member ${streams.shutdownRequester} has asked all instances to stop.`) : null,
];

/** @param {Streams} streams */
export const streamsTables = (streams) => [
  section("Tasks", ["Member", "Process", "Endpoint", "Active", "Standby"], streams.members.map((member) => h("tr", { key: member.memberId },
    h("td", { class: "mono" }, member.memberId),
    h("td", { class: "mono" }, member.processId),
    h("td", { class: "mono" }, member.endpoint || "–"),
    h("td", { class: "mono long" }, taskNames(member.active)),
    h("td", { class: "mono long" }, taskNames(member.standby))))),
  section("Topology", ["Subtopology", "Tasks", "Input topics", "Changelogs"], streams.subtopologies.map((one) => h("tr", { key: one.id },
    h("td", { class: "mono" }, one.id),
    h("td", {}, String(one.taskCount)),
    h("td", {}, topicLinks([...one.sourceTopics, ...one.repartitionTopics])),
    h("td", {}, topicLinks(one.changelogTopics))))),
];

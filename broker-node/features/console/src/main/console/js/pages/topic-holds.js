// @ts-check
// Who keeps a topic's records beyond their retention or compaction.
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { bytes } from "../format.js";

/**
 * A hold of DescribeHolds. Its 64-bit numbers arrive as text.
 * @typedef {object} Hold
 * @property {number} partition
 * @property {string} kind
 * @property {string} name
 * @property {string} [offset]
 * @property {boolean} compaction
 * @property {string} bytes
 * @property {string} release
 * @property {string} consequence
 */

const COLUMNS = ["Partition", "Holder", "Stops", "From offset", "Size"];

/** @param {Hold} hold */
function row(hold) {
  const offset = hold.offset === "-1" ? "unknown" : (hold.offset ?? "–");
  const stops = hold.compaction ? "compaction" : "retention";
  return h("tr", {},
    h("th", { scope: "row" }, hold.partition),
    h("td", {}, `${hold.kind.replaceAll("_", " ")} ${hold.name}`.trim()),
    h("td", {}, hold.kind === "unreported" ? "–" : stops),
    h("td", {}, offset),
    h("td", {}, bytes(Number(hold.bytes))));
}

/**
 * The section for one page of partitions; nothing if no record is held.
 * @param {Hold[]} holds
 * @param {string} address of this cluster, which the commands must name
 */
export function holdSection(holds, address) {
  if (!holds.length) return null;
  const addressOption = line([], address).slice("kq".length);
  const releases = new Map(holds.filter((hold) => hold.release).map((hold) => [hold.release, hold.consequence]));
  return h("section", {},
    h("h2", {}, "Held records"),
    h("div", { class: "wide" }, h("table", {},
      h("caption", { class: "unseen" }, "Holds by partition"),
      h("thead", {}, h("tr", {}, COLUMNS.map((text) => h("th", { scope: "col" }, text)))),
      h("tbody", {}, holds.map(row)))),
    releases.size > 0 && h("p", { class: "muted" }, "To give the records up, or to see why they are held:"),
    [...releases].map(([release, consequence]) => h("div", {},
      command(release + addressOption),
      consequence ? h("p", { class: "muted" }, consequence) : null)));
}

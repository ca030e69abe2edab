// @ts-check
// The sizes and the upload lag of a tiered topic's partitions.
import { h } from "../dom.js";
import { age, bytes, count } from "../format.js";

/**
 * A partition of DescribeTiers. Its 64-bit numbers arrive as text.
 * @typedef {object} Tier
 * @property {number} partition
 * @property {string} remoteBytes
 * @property {{startOffset: string, sizeBytes: string, lagRecords: string, lagMs: string, uploadError: string}} [local]
 */

const COLUMNS = ["Local size", "Remote size", "Local start offset", "Not uploaded", "Waiting for"];

/** @param {Tier} tier */
function cells({ remoteBytes, local }) {
  const remote = bytes(Number(remoteBytes));
  if (!local) return ["–", remote, "–", "–", "–"];
  const lag = Number(local.lagRecords);
  return [bytes(Number(local.sizeBytes)), remote, local.startOffset, count(lag), lag ? age(Number(local.lagMs)) : "–"];
}

/**
 * The section for one page of partitions; nothing for a topic that is not tiered.
 * @param {Tier[]} tiers
 */
export function tierSection(tiers) {
  if (!tiers.length) return null;
  const error = tiers.find((tier) => tier.local?.uploadError)?.local?.uploadError;
  return h("section", {},
    h("h2", {}, "Tiered storage"),
    error && h("p", { class: "refused" }, `Uploads fail: ${error}`),
    h("div", { class: "wide" }, h("table", {},
      h("caption", { class: "unseen" }, "Tiered storage by partition"),
      h("thead", {}, h("tr", {},
        h("th", { scope: "col" }, "Partition"),
        COLUMNS.map((text) => h("th", { scope: "col", class: "n" }, text)))),
      h("tbody", {}, tiers.map((tier) => h("tr", { key: tier.partition },
        h("th", { scope: "row" }, tier.partition),
        cells(tier).map((text) => h("td", { class: "n" }, text))))))));
}

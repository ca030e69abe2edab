// All consumer groups, and how far they are behind.
import { signedIn } from "../api.js";
import { line } from "../command.js";
import { h } from "../dom.js";
import { count } from "../format.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { badge, header, link, refusal } from "../ui.js";

const STATES = {
  GROUP_STATE_EMPTY: "No members",
  GROUP_STATE_RECONCILING: "Rebalancing",
  GROUP_STATE_STABLE: "Stable",
};

const stateOf = (summary) => (summary.stateName === "NotReady" ? "Not ready" : STATES[summary.state] ?? "Unknown");

export const stateBadge = (summary) => badge(stateOf(summary), { GROUP_STATE_STABLE: "good", GROUP_STATE_RECONCILING: "warn" }[summary.state]);

/**
 * The group's type, and the protocol type of a classic group whose members are not consumers.
 * @param {{type: string, protocolType?: string}} summary
 * @returns {string}
 */
export function typeOf(summary) {
  if (summary.type === "share") return "Share";
  if (summary.type === "streams") return "Streams";
  if (!summary.type || summary.type === "consumer") return "Consumer";
  if (summary.type !== "classic") return summary.type;
  return summary.protocolType && summary.protocolType !== "consumer" ? `Classic (${summary.protocolType})` : "Classic";
}

export default function groups(app) {
  const sorting = { by: "Group" };
  const list = listing(app, "groups", ["search"]);
  return {
    title: "Groups",
    calls: () => [list.call(), `history/${list.call()}`],
    view() {
      const answer = list.body();
      const { search } = list.filter;
      const lags = new Map((app.body(`history/${list.call()}`)?.lines ?? []).map((one) => [one.group, Number(one.values.at(-1))]));
      return [
        header("Groups", { command: line(["groups", "--list", "--state"], app.address()) }),
        h("div", { class: "row tools" }, list.search("search", "Search groups")),
        refusal(app, list.call()),
        answer && table({
          caption: "Consumer groups",
          state: sorting,
          draw: app.draw,
          rows: answer.groups,
          key: (one) => one.group,
          empty: search ? `No groups match '${search}'.`
            : signedIn() ? "There are no groups that you are authorized to view." : "There are no groups yet: kq consume --group NAME creates one.",
          columns: [
            { name: "Group", of: (one) => one.group, show: (one) => link("groups", one.group) },
            { name: "Type", of: typeOf, show: typeOf },
            { name: "State", of: stateOf, show: stateBadge },
            { name: "Members", number: true, of: (one) => one.memberCount, show: (one) => count(one.memberCount) },
            { name: "Lag", number: true, title: "Records after the committed offsets", of: (one) => lags.get(one.group), show: (one) => count(lags.get(one.group)) },
            { name: "Coordinator", number: true, of: (one) => one.coordinatorId, show: (one) => one.coordinatorId },
          ],
        }),
        list.pager(),
      ];
    },
  };
}

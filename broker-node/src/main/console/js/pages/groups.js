// All consumer groups, and how far they are behind.
import { path, query, signedIn } from "../api.js";
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { count } from "../format.js";
import { ROWS, table, tokenPager } from "../table.js";

const STATES = {
  GROUP_STATE_EMPTY: "No members",
  GROUP_STATE_RECONCILING: "Rebalancing",
  GROUP_STATE_STABLE: "Stable",
};

export const stateOf = (summary) => STATES[summary.state] ?? "Unknown";

/**
 * The group's type, and the protocol type of a classic group whose members are not consumers.
 * @param {{type: string, protocolType?: string}} summary
 * @returns {string}
 */
export function typeOf(summary) {
  if (summary.type !== "classic") return "Consumer";
  return summary.protocolType && summary.protocolType !== "consumer" ? `Classic (${summary.protocolType})` : "Classic";
}

export default function groups(app) {
  const sorting = { by: "Group" };
  let search = "";
  let tokens = [];
  let typing = 0;
  let answer;
  const listing = () => `groups${query({ search, pageSize: ROWS, pageToken: tokens.at(-1) })}`;
  return {
    title: "Groups",
    calls: () => [listing(), `history/${listing()}`],
    view() {
      answer = app.body(listing()) ?? answer;
      const lags = new Map((app.body(`history/${listing()}`)?.lines ?? []).map((one) => [one.group, Number(one.values.at(-1))]));
      return [
        h("h1", {}, "Groups"),
        command(line(["groups", "--list", "--state"], app.address())),
        h("div", { class: "row tools" }, h("input", {
          type: "search",
          "aria-label": "Search groups",
          placeholder: "Search (press /)",
          oninput: (event) => {
            clearTimeout(typing);
            typing = setTimeout(() => { search = event.target.value.trim(); tokens = []; app.watch(); }, 250);
          },
        })),
        app.refusal(listing()) && h("p", { class: "refused" }, app.refusal(listing())),
        answer && table({
          caption: "Consumer groups",
          state: sorting,
          draw: app.draw,
          rows: answer.groups,
          key: (one) => one.group,
          empty: search ? `No groups match '${search}'.`
            : signedIn() ? "There are no groups that you are authorized to view." : "There are no groups yet: kq consume --group NAME creates one.",
          columns: [
            { name: "Group", of: (one) => one.group, show: (one) => h("a", { class: "mono", href: `#/${path("groups", one.group)}` }, one.group) },
            { name: "Type", of: typeOf, show: typeOf },
            { name: "State", of: stateOf, show: stateOf },
            { name: "Members", number: true, of: (one) => one.memberCount, show: (one) => count(one.memberCount) },
            { name: "Lag", number: true, title: "Records after the committed offsets", of: (one) => lags.get(one.group), show: (one) => count(lags.get(one.group)) },
            { name: "Coordinator", number: true, of: (one) => one.coordinatorId, show: (one) => one.coordinatorId },
          ],
        }),
        tokenPager(tokens, answer?.nextPageToken, app.watch),
      ];
    },
  };
}

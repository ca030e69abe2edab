// The stored members of the groups that ACLs name: list, add and remove.
import { post, query } from "../api.js";
import { line } from "../command.js";
import { ask, field, input } from "../dialog.js";
import { h } from "../dom.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { action, header, refusal, toast } from "../ui.js";

/** @import {App, Page} from "../types.js" */
/** @typedef {{group: string, user: string}} Membership */

function add() {
  return ask({
    title: "Add a member",
    body: [
      field("Group", input("group", { required: true }), "Its principal in ACLs is Group:NAME."),
      field("User name", input("user", { required: true })),
    ],
    button: "Add",
    act: async ({ group, user }) => {
      const { warnings } = await post("memberships", { added: [{ group, user }] });
      toast([`Added ${user} to ${group}.`, ...warnings].join(" "));
    },
  });
}

/** @param {Membership} membership */
function remove({ group, user }) {
  return ask({
    title: `Remove ${user} from ${group}?`,
    body: [h("p", {}, "The group's ACLs stop applying to this user, unless the user's token lists the group.")],
    button: "Remove",
    danger: true,
    act: async () => {
      await post("memberships", { removed: [{ group, user }] });
      toast(`Removed ${user} from ${group}.`);
    },
  });
}

/**
 * @param {App} app
 * @returns {Page}
 */
export default function userGroups(app) {
  const list = listing(app, "memberships", []);
  const sorting = { by: "Group" };
  /** @type {{name: string, class?: string, of?: (one: Membership) => string, show: (one: Membership) => unknown}[]} */
  const columns = [
    { name: "Group", class: "mono long", of: (one) => one.group, show: (one) => one.group },
    { name: "User", class: "mono long", of: (one) => one.user, show: (one) => one.user },
    { name: "Access", show: (one) => h("a", { href: `#/acls${query({ principal: `Group:${one.group}` })}` }, "View ACLs") },
    { name: "", class: "end", show: (one) => action(app, "Remove…", () => remove(one), "quiet risky") },
  ];
  return {
    title: "User groups",
    calls: () => [list.call()],
    view: () => [
      header("User groups", { command: line(["users", "groups"], app.address()), actions: action(app, "Add member…", add, "main") }),
      refusal(app, list.call()),
      list.body() && table({
        caption: "Stored memberships", columns, rows: list.body().memberships, key: JSON.stringify,
        state: sorting, draw: app.draw, empty: "No memberships are stored. Groups that tokens claim are not listed here.",
      }),
      list.pager(),
    ],
  };
}

// SCRAM users: list, create, change a password and delete.
import { get, post, query, userName } from "../api.js";
import { line } from "../command.js";
import { ask, checkbox, field, input } from "../dialog.js";
import { h } from "../dom.js";
import { listing } from "../listing.js";
import { scramCredential } from "../scram.js";
import { table } from "../table.js";
import { action, badge, header, refusal, toast, warning } from "../ui.js";

/** @import {App, Page, Values} from "../types.js" */
/** @typedef {{user: string, mechanism: string, iterations: number}} Credential */
/** @typedef {{name: string, mechanisms: string[]}} User */

const MECHANISMS = ["SCRAM_MECHANISM_SHA_256", "SCRAM_MECHANISM_SHA_512"];

const bitsOf = (/** @type {string} */ mechanism) => Number(mechanism.slice(-3));
const nameOf = (/** @type {string} */ mechanism) => (MECHANISMS.includes(mechanism) ? `SCRAM-SHA-${bitsOf(mechanism)}` : "Unknown");

/**
 * @param {Credential[]} credentials
 * @returns {User[]}
 */
const usersOf = (credentials) => [...new Set(credentials.map((one) => one.user))]
  .map((name) => ({ name, mechanisms: credentials.filter((one) => one.user === name).map((one) => one.mechanism) }));

/** @param {string} name */
async function exists(name) {
  let pageToken = "";
  do {
    const page = await get(`users${query({ pageSize: 1000, pageToken })}`);
    if (page.credentials.some((/** @type {Credential} */ one) => one.user === name)) return true;
    pageToken = page.nextPageToken;
  } while (pageToken);
  return false;
}

const passwordFields = () => [
  field("Password", input("password", { type: "password", required: true, autocomplete: "new-password" }), "Only a salted hash leaves this browser."),
  field("Repeat the password", input("repeated", { type: "password", required: true, autocomplete: "new-password" })),
];

/**
 * @param {User} user
 * @param {Values} values
 */
async function setPassword({ name, mechanisms }, { password, repeated }) {
  if (password !== repeated) throw new Error("The passwords differ.");
  if (!mechanisms.every((one) => MECHANISMS.includes(one))) throw new Error("Changing this password needs the console of a newer node.");
  const changes = await Promise.all(mechanisms.map(async (mechanism) =>
    ({ mechanism, credential: await scramCredential(password, bitsOf(mechanism)) })));
  await post("users", { user: name, changes });
}

function create() {
  return ask({
    title: "Create a user",
    body: [
      field("User name", input("user", { required: true }), "Its principal in ACLs is User:NAME."),
      passwordFields(),
      h("fieldset", {}, h("legend", {}, "Mechanisms"), MECHANISMS.map((mechanism) => checkbox(mechanism, nameOf(mechanism), true))),
    ],
    button: "Create",
    act: async (values) => {
      const mechanisms = MECHANISMS.filter((mechanism) => values[mechanism]);
      if (!mechanisms.length) throw new Error("Select at least one mechanism.");
      if (await exists(values.user)) throw new Error(`The user '${values.user}' already exists. Change its password instead.`);
      await setPassword({ name: values.user, mechanisms }, values);
      toast(`Created the user ${values.user}.`);
    },
  });
}

/** @param {User} user */
const consequence = (user) =>
  warning(`Clients that use the current password are disconnected${user.name === userName() ? ", and you are signed out" : ""}.`);

/** @param {User} user */
function changePassword(user) {
  return ask({
    title: `Change the password of ${user.name}`,
    body: [passwordFields(), consequence(user)],
    button: "Change",
    danger: true,
    act: async (values) => {
      await setPassword(user, values);
      toast(`Changed the password of ${user.name}.`);
    },
  });
}

/** @param {User} user */
function remove(user) {
  return ask({
    title: `Delete the user ${user.name}?`,
    body: [h("p", {}, "Its ACLs, groups and quotas remain."), consequence(user)],
    button: "Delete",
    danger: true,
    act: async () => {
      await post("users", { user: user.name, changes: user.mechanisms.map((mechanism) => ({ mechanism })) });
      toast(`Deleted the user ${user.name}.`);
    },
  });
}

/**
 * @param {App} app
 * @returns {Page}
 */
export default function users(app) {
  const list = listing(app, "users", []);
  const sorting = { by: "User" };
  /** @type {{name: string, class?: string, of?: (user: User) => string, show: (user: User) => unknown}[]} */
  const columns = [
    { name: "User", class: "mono long", of: (user) => user.name, show: (user) => user.name },
    { name: "Mechanisms", show: (user) => user.mechanisms.map((mechanism) => badge(nameOf(mechanism))) },
    { name: "Access", show: (user) => h("a", { href: `#/acls${query({ principal: `User:${user.name}` })}` }, "View ACLs") },
    { name: "", class: "end", show: (user) => [
      action(app, "Change password…", () => changePassword(user), "quiet"),
      action(app, "Delete…", () => remove(user), "quiet risky"),
    ] },
  ];
  return {
    title: "Users",
    calls: () => [list.call()],
    view: () => [
      header("Users", { command: line(["users", "list"], app.address()), actions: action(app, "Create user…", create, "main") }),
      refusal(app, list.call()),
      list.body() && table({
        caption: "SCRAM users", columns, rows: usersOf(list.body().credentials), key: (/** @type {User} */ user) => user.name,
        state: sorting, draw: app.draw, empty: "There are no SCRAM users. Clients with a certificate or a token need none.",
      }),
      list.pager(),
    ],
  };
}

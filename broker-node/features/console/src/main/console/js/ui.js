// The parts that pages are made of.
import { path } from "./api.js";
import { command } from "./command.js";
import { h, render } from "./dom.js";

/** @import {App, View} from "./types.js" */

const TOAST_MS = 6000;

/**
 * The top of a page.
 * @param {string} title
 * @param {{parent?: string, actions?: View, command?: string}} parts parent: the page that lists this one, such as "Topics"
 */
export function header(title, { parent, actions, command: line }) {
  return h("div", { class: "head" },
    h("div", { class: "title" },
      parent && h("a", { class: "parent", href: `#/${parent.toLowerCase()}` }, parent),
      h("h1", {}, title)),
    h("div", { class: "row" }, actions),
    line && command(line));
}

/**
 * A button for a change; nothing on a read-only console.
 * @param {App} app
 * @param {string} label
 * @param {() => unknown} onclick a failure is shown as a toast
 * @param {"" | "main" | "quiet" | "risky" | "quiet risky"} [style]
 */
export function action(app, label, onclick, style = "") {
  const run = async () => {
    try {
      await onclick();
    } catch (failure) {
      toast(/** @type {Error} */ (failure).message);
    }
  };
  return !app.about.readOnly && h("button", { type: "button", class: style, onclick: run }, label);
}

/**
 * Why the node rejected a call, if it did.
 * @param {App} app
 * @param {string} call
 */
export const refusal = (app, call) => problem(app.refusal(call));

/** @param {string | undefined} message */
export const problem = (message) => (message ? h("p", { key: `problem ${message}`, class: "refused", role: "alert" }, message) : null);

/** @param {string} message */
export const warning = (message) => h("p", { key: `warning ${message}`, class: "warning" }, message);

/**
 * @param {View} text
 * @param {string} [level] "good", "warn" or "bad"
 */
export const badge = (text, level = "") => h("span", { class: `badge ${level}` }, text);

/** @param {View} text */
export const muted = (text) => h("span", { class: "muted" }, text);

/**
 * A link to a topic, group, subject or transaction.
 * @param {string} list such as "topics"
 * @param {string} name
 */
export const link = (list, name) => h("a", { class: "mono", href: `#/${path(list, name)}` }, name);

/** @param {[string, View][]} entries each a name and its value */
export const facts = (entries) =>
  h("dl", { class: "facts" }, entries.map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, value))));

/**
 * A search field that reports its text shortly after the typing stops.
 * @param {string} label
 * @param {string} initial
 * @param {(text: string) => void} changed
 */
export function searchBox(label, initial, changed) {
  let timer = 0;
  const oninput = (/** @type {Event} */ event) => {
    const box = /** @type {HTMLInputElement} */ (event.target);
    clearTimeout(timer);
    timer = window.setTimeout(() => box.isConnected && changed(box.value.trim()), 250);
  };
  return h("input", { type: "search", "aria-label": label, placeholder: label, spellcheck: "false", value: initial, oninput });
}

/**
 * "ACL_OPERATION_ALTER_CONFIGS" as "Alter configs".
 * @param {string | number} constant a number if it is of a later version than the node that serves the console
 * @param {string} prefix
 */
export function words(constant, prefix) {
  if (typeof constant === "number") return "Unknown";
  const text = constant.slice(prefix.length).replaceAll("_", " ");
  return text.charAt(0) + text.slice(1).toLowerCase();
}

/**
 * Reports the result of an action for a few seconds.
 * @param {string} message
 */
export function toast(message) {
  const element = document.createElement("p");
  render(element, message);
  document.getElementById("toasts")?.append(element);
  setTimeout(() => element.remove(), TOAST_MS);
}

// Modal forms and confirmations.
import { h, render } from "./dom.js";

/** @import {Values, View} from "./types.js" */

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {View[] | ((values: Values) => View)} body a function is rendered again after each input
 * @property {string} [button] without it, the dialog only informs
 * @property {(values: Values) => unknown} [act] the dialog stays open if it fails or yields false
 * @property {boolean} [danger] whether the action cannot be undone
 * @property {boolean} [wide]
 */

/** @param {HTMLFormElement | null} form */
export const valuesOf = (form) => /** @type {Values} */ (form ? Object.fromEntries(new FormData(form)) : {});

/**
 * Asks, then acts. Resolves when the dialog closes, with whether the action was carried out.
 * @param {Question} question
 * @returns {Promise<boolean>}
 */
export function ask({ title, body, button, act, danger, wide }) {
  const dialog = document.createElement("dialog");
  const values = () => valuesOf(dialog.querySelector("form"));
  let refused = "";
  let busy = false;
  let done = false;

  function draw() {
    render(dialog, h("form", { method: "dialog", onsubmit: submit, oninput: draw },
      h("h2", {}, title),
      h("div", { class: "stack" }, typeof body === "function" ? body(values()) : body),
      refused && h("p", { key: "refused", class: "refused", role: "alert" }, refused),
      h("div", { key: "buttons", class: "row end" },
        h("button", { type: "button", onclick: () => dialog.close() }, button ? "Cancel" : "Close"),
        button && h("button", { type: "submit", class: danger ? "danger" : "main", disabled: busy }, button))));
  }

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    busy = true;
    refused = "";
    draw();
    try {
      done = (await act?.(values())) !== false;
    } catch (failure) {
      refused = /** @type {Error} */ (failure).message;
    }
    busy = false;
    if (done) dialog.close();
    else draw();
  }

  dialog.className = wide ? "large" : "";
  dialog.setAttribute("aria-label", title);
  // The second time, the body sees its fields' initial values.
  draw();
  draw();
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(done);
    };
  });
}

export function closeDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
}

/**
 * A field with its label above it.
 * @param {string} label
 * @param {View} input
 * @param {View} [hint]
 */
export function field(label, input, hint) {
  return h("div", { key: label, class: "field" }, h("label", {}, h("span", {}, label), input), hint ? h("small", {}, hint) : null);
}

/**
 * Fields side by side.
 * @param {string} key
 * @param {View[]} children
 */
export const fields = (key, ...children) => h("div", { key, class: "row fields" }, children);

/**
 * An input for a name, or other text that is not prose.
 * @param {string} name
 * @param {object} [attributes]
 */
export const input = (name, attributes) => h("input", { name, class: "mono", autocomplete: "off", spellcheck: "false", ...attributes });

/**
 * @param {string} name
 * @param {object} [attributes]
 */
export const textarea = (name, attributes) => h("textarea", { name, class: "mono", rows: 3, spellcheck: "false", ...attributes });

/**
 * @param {string} name
 * @param {string[][]} options each a value and its text
 * @param {object} [attributes]
 */
export const select = (name, options, attributes) =>
  h("select", { name, ...attributes }, options.map(([value, text]) => h("option", { value }, text)));

/**
 * @param {string} name
 * @param {string} label
 * @param {boolean} [checked]
 */
export const checkbox = (name, label, checked) => h("label", { class: "check" }, h("input", { type: "checkbox", name, checked }), label);

/**
 * The name=value pairs of a text, one per line.
 * @param {string} text
 * @param {string} what starts the error message, for example "Header"
 * @returns {[string, string][]}
 */
export function pairs(text, what) {
  return text.split("\n").filter((one) => one.trim()).map((one) => {
    const at = one.indexOf("=");
    if (at < 0) throw new Error(`${what} line '${one}' has no '=': use name=value.`);
    return [one.slice(0, at), one.slice(at + 1)];
  });
}

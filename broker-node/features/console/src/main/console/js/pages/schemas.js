// The schema registry's subjects, and one subject with the differences between its versions.
import { query } from "../api.js";
import { line } from "../command.js";
import { h } from "../dom.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { action, badge, facts, header, link, refusal } from "../ui.js";
import { changeCompatibility, changesView, register, removeVersions } from "./schema-changes.js";

/** @import {App} from "../types.js" */
/** @import {Definition} from "./schema-changes.js" */
/** @typedef {{subject: string, version: number, id: number, type: string, state: string, definition: Definition}} Version */
/** @typedef {{target: {value: string}}} Input */

const PAGE = 1000;

/** @param {string | number} constant */
const word = (constant) => (typeof constant === "number" ? "UNKNOWN" : constant.replace(/^SCHEMA_[A-Z]+_/, ""));

/** @type {Record<string, string>} */
const STATES = { SCHEMA_VERSION_STATE_LIVE: "", SCHEMA_VERSION_STATE_SOFT_DELETED: " (deleted)" };

/** @param {App} app */
export function subjects(app) {
  const state = { by: "Subject" };
  const list = listing(app, "subjects", ["prefix"]);
  /** @type {(name: string, field: "version" | "id") => object} */
  const number = (name, field) => {
    const of = (/** @type {Version} */ one) => one[field];
    return { name, number: true, of, show: of };
  };
  return {
    title: "Schemas",
    calls: () => [list.call()],
    view: () => [
      header("Schemas", { command: line(["schemas", "list"], app.address()), actions: action(app, "Register schema…", () => register(), "main") }),
      h("div", { class: "row tools" }, list.search("prefix", "Subject starts with")),
      refusal(app, list.call()),
      list.body() && table({
        caption: "Subjects", state, draw: app.draw, rows: list.body().subjects, empty: "No subjects found.",
        key: (/** @type {Version} */ one) => one.subject,
        columns: [
          { name: "Subject", of: (/** @type {Version} */ one) => one.subject, show: (/** @type {Version} */ one) => link("schemas", one.subject) },
          { name: "Format", show: (/** @type {Version} */ one) => badge(word(one.type)) },
          number("Latest version", "version"),
          number("Id", "id"),
        ],
      }),
      list.pager(),
    ],
  };
}

/**
 * @param {App} app
 * @param {string} name
 */
export function subject(app, name) {
  /** The versions that the user chose; 0: the latest, and the one before the shown one. */
  const chosen = { shown: 0, base: 0 };
  const versionList = `subjects/versions${query({ subject: name, pageSize: PAGE })}`;
  const config = `subjects/config${query({ subject: name })}`;
  const schema = (/** @type {number} */ version) => `subjects/schema${query({ subject: name, version: version || "" })}`;
  /** @returns {Version[]} */
  const versions = () => app.body(versionList)?.versions ?? [];
  /** @returns {Version | undefined} */
  const shown = () => app.body(schema(chosen.shown))?.version;
  const base = () => chosen.base || versions().filter((one) => one.version < (shown()?.version ?? 0)).at(-1)?.version || shown()?.version;
  let watched = base();

  /** @type {(label: string, field: "shown" | "base", value?: number) => object} */
  const choice = (label, field, value) => h("label", { class: "field" }, h("span", {}, label),
    h("select", { value, onchange: (/** @type {Input} */ event) => { chosen[field] = Number(event.target.value); app.watch(); } },
      versions().map((one) => h("option", { value: one.version }, `${one.version}${STATES[one.state] ?? " (unknown state)"}`))));

  return {
    title: name,
    calls() {
      watched = base();
      return [versionList, config, schema(chosen.shown), ...(watched ? [schema(watched)] : [])];
    },
    take() {
      if (base() !== watched) app.watch();
    },
    view() {
      const [now, before] = [shown(), app.body(schema(base() ?? 0))?.version];
      const levels = app.body(config);
      return [
        header(name, {
          parent: "Schemas",
          command: line(["schemas", "get", "--subject", name, "--schema-version", now?.version ?? "latest", "--deleted"], app.address()),
          actions: now && [
            action(app, "Delete…", () => removeVersions(name, now.version), "risky"),
            levels && action(app, "Compatibility…", () => changeCompatibility(name, levels.own)),
            action(app, "New version…", () => register(name, now.definition), "main"),
          ],
        }),
        refusal(app, versionList),
        now && [
          facts([["Format", word(now.definition.type)], ["Id", now.id], ["Compatibility", word(levels?.effective.compatibility ?? "–")]]),
          h("div", { class: "row tools" }, choice("Version", "shown", now.version), choice("Compared with", "base", base())),
          changesView((before ?? now).definition, now.definition),
          now.definition.references.length > 0 && h("section", {}, h("h2", {}, "References"),
            now.definition.references.map((one) => h("p", {}, h("code", {}, one.name), ": ", link("schemas", one.subject), `, version ${one.version}`))),
        ],
      ];
    },
  };
}

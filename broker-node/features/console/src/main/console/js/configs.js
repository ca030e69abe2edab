// The configs of a topic, or the settings of brokers.
import { post } from "./api.js";
import { ask, field, input } from "./dialog.js";
import { h } from "./dom.js";
import { table } from "./table.js";
import { action, badge, muted, toast, warning } from "./ui.js";

/** @import {App} from "./types.js" */
/** @typedef {{name: string, value: string, source: string, readOnly: boolean, sensitive: boolean, documentation: string}} Entry */

/** @type {Record<string, string>} */
const SOURCES = {
  CONFIG_SOURCE_TOPIC: "Topic override",
  CONFIG_SOURCE_GROUP: "Group override",
  CONFIG_SOURCE_BROKER: "Broker override",
  CONFIG_SOURCE_ALL_BROKERS: "All brokers",
  CONFIG_SOURCE_NODE: "Start-up setting",
};

/** Changing one of these can delete records or offsets. */
const DESTRUCTIVE = /retention|cleanup\.policy|unclean\.leader/;

/**
 * @param {string} route
 * @param {Entry} entry
 */
function change(route, entry) {
  return ask({
    title: entry.name,
    body: [
      h("p", {}, entry.documentation),
      field("Value", input("value", { value: entry.value }), "Leave empty to remove the override."),
    ],
    button: "Change",
    act: async ({ value }) => {
      const changes = [value === "" ? { name: entry.name } : { name: entry.name, value }];
      const apply = async () => {
        await post(route, { changes });
        toast(`Changed ${entry.name}.`);
      };
      /** @type {{warnings: string[]}} */
      const { warnings } = await post(route, { changes, validateOnly: true });
      if (DESTRUCTIVE.test(entry.name)) warnings.push("Data that is deleted because of this change cannot be restored.");
      if (!warnings.length) return apply();
      return ask({
        title: `Change ${entry.name}?`,
        body: [h("p", { class: "mono" }, `${entry.value || "not set"} → ${value || "the default"}`), warnings.map(warning)],
        button: "Change anyway",
        danger: true,
        act: apply,
      });
    },
  });
}

/**
 * @param {App} app
 * @param {string} route where changes are posted
 * @param {Entry[]} entries
 * @param {{state: object, empty: string}} options state: keeps the sorting and the page
 */
export function configTable(app, route, entries, { state, empty }) {
  /** @type {{name: string, class?: string, of?: (entry: Entry) => string, show: (entry: Entry) => unknown}[]} */
  const columns = [
    { name: "Name", of: (entry) => entry.name, show: (entry) => h("span", { class: "mono", title: entry.documentation }, entry.name) },
    { name: "Value", class: "mono long", show: (entry) => (entry.sensitive ? muted("hidden") : entry.value || muted("–")) },
    { name: "Source", of: (entry) => entry.source, show: (entry) => (entry.source === "CONFIG_SOURCE_DEFAULT" ? muted("Default") : badge(SOURCES[entry.source] ?? "Unknown")) },
    { name: "", class: "end", show: (entry) => !entry.readOnly && action(app, "Change…", () => change(route, entry), "quiet") },
  ];
  return table({ caption: "Configs", columns, rows: entries, key: (/** @type {Entry} */ entry) => entry.name, state, draw: app.draw, empty });
}

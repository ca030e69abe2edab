// The settings of one broker, or those that apply to all brokers.
import { path } from "../api.js";
import { line } from "../command.js";
import { configTable } from "../configs.js";
import { select } from "../dialog.js";
import { h } from "../dom.js";
import { header, refusal, searchBox } from "../ui.js";

/** @import {App, Page} from "../types.js" */
/** @import {Entry} from "../configs.js" */

/**
 * @param {App} app
 * @param {string} broker its id; empty: all brokers
 * @returns {Page}
 */
export default function settings(app, broker) {
  const route = path("brokers", broker || "default", "configs");
  const state = { by: "Name" };
  let search = app.parameters().search ?? "";
  const box = searchBox("Search names and descriptions", search, (text) => {
    search = text;
    app.remember({ search });
    app.draw();
  });
  const matches = (/** @type {Entry} */ entry) => `${entry.name} ${entry.documentation}`.toLowerCase().includes(search.toLowerCase());
  const onchange = (/** @type {Event} */ event) => {
    const { value } = /** @type {HTMLSelectElement} */ (event.target);
    location.hash = value ? `#/settings/${value}` : "#/settings";
  };
  return {
    title: "Broker settings",
    calls: () => [route],
    view() {
      /** @type {{id: number}[]} */
      const brokers = app.body("cluster")?.cluster.brokers ?? [];
      const scopes = [["", "All brokers"], ...brokers.map(({ id }) => [String(id), `Broker ${id}`])];
      const entity = broker ? ["--entity-name", broker] : ["--entity-default"];
      return [
        header("Broker settings", { command: line(["configs", "--describe", "--entity-type", "brokers", ...entity, "--all"], app.address()) }),
        h("div", { class: "row tools" }, box, select("broker", scopes, { key: brokers.length, "aria-label": "Scope", value: broker, onchange })),
        h("p", { class: "muted" }, broker
          ? "Settings without a Change button need a restart. An override here takes precedence over the value for all brokers."
          : "The settings that can change without a restart. Select a broker to see all that it runs with."),
        refusal(app, route),
        app.body(route) && configTable(app, route, app.body(route).entries.filter(matches), { state, empty: "No settings match." }),
      ];
    },
  };
}

// Client quotas, one row for each user, client id, pair of them, or IP address.
import { post } from "../api.js";
import { line } from "../command.js";
import { ask, field, fields, input, select } from "../dialog.js";
import { h } from "../dom.js";
import { bytesPerSecond } from "../format.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { action, badge, header, muted, refusal, toast } from "../ui.js";

/** @import {App, Page, Values} from "../types.js" */
/** An absent name matches any client; "" is the default for those without their own. @typedef {{user?: string, clientId?: string, ip?: string}} Entity */
/** @typedef {{entity: Entity, values: Values}} Row */

/** @type {{id: string, name: string, unit: string, whole: boolean, format: (value: number) => string}[]} */
const QUOTAS = [
  { id: "producer_byte_rate", name: "Produce", unit: "bytes/s", whole: true, format: bytesPerSecond },
  { id: "consumer_byte_rate", name: "Consume", unit: "bytes/s", whole: true, format: bytesPerSecond },
  { id: "request_percentage", name: "Request time", unit: "% of a thread", whole: false, format: (value) => `${value}%` },
  { id: "controller_mutation_rate", name: "Partition changes", unit: "per second", whole: false, format: (value) => `${value}/s` },
  { id: "connection_creation_rate", name: "Connections", unit: "per second", whole: true, format: (value) => `${value}/s` },
];

const SCOPES = [["named", "With this name"], ["default", "Each without its own quota"], ["any", "Not considered"]];

/**
 * @param {{entity: Entity, name: string, value: string, decimalValue?: number}[]} quotas
 * @returns {Row[]}
 */
function rowsOf(quotas) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const { entity, name, value, decimalValue } of quotas) {
    const key = JSON.stringify(entity);
    rows.set(key, { entity, values: { ...rows.get(key)?.values, [name]: String(decimalValue ?? value) } });
  }
  return [...rows.values()];
}

/** @param {Entity} entity */
function describe({ user, clientId, ip }) {
  /** @type {(kind: string, name?: string) => string[]} */
  const part = (kind, name) => (name === undefined ? [] : [name ? `${kind} '${name}'` : `the default ${kind}`]);
  return [...part("user", user), ...part("client id", clientId), ...part("IP address", ip)].join(" with ");
}

/**
 * @param {Values} current
 * @param {boolean} [ofAddress]
 */
const quotaFields = (current, ofAddress) => (ofAddress ? [QUOTAS.slice(4)] : [QUOTAS.slice(0, 2), QUOTAS.slice(2, 4)]).map((pair) => fields(pair[0].id, pair.map(({ id, name, unit, whole }) =>
  field(`${name} (${unit})`, input(id, { type: "number", min: whole ? 1 : 0, step: whole ? 1 : "any", placeholder: "no limit", value: current[id] ?? "" })))));

/**
 * Sends only what differs: a row at the end of a page may lack some of its entity's quotas.
 * @param {Row} row
 * @param {Values} values
 */
async function save({ entity, values: current }, values) {
  const changes = QUOTAS.filter(({ id }) => (values[id] ?? "") !== (current[id] ?? "")).map(({ id }) => {
    if (!values[id]) return { name: id };
    return /^\d+$/.test(values[id]) ? { name: id, value: values[id] } : { name: id, decimalValue: Number(values[id]) };
  });
  if (!changes.length) throw new Error("Enter or change at least one quota.");
  await post("quotas", { entity, changes });
  toast(`Changed the quotas of ${describe(entity)}.`);
}

function add() {
  /** @type {(values: Values, name: string) => string | undefined} */
  const nameOf = (values, name) => ({ named: values[name], default: "" })[values[`${name}Scope`]];
  return ask({
    title: "Add quotas",
    body: (values) => [
      fields("user", field("Users", select("userScope", SCOPES)),
        values.userScope === "named" && field("User name", input("user", { required: true }))),
      fields("client", field("Client ids", select("clientIdScope", SCOPES, { value: "any" })),
        values.clientIdScope === "named" && field("Client id", input("clientId", { required: true }))),
      quotaFields({}),
      h("p", { key: "note", class: "muted" }, "Each node applies these limits to its own clients."),
    ],
    button: "Add",
    act: (values) => save({ entity: { user: nameOf(values, "user"), clientId: nameOf(values, "clientId") }, values: {} }, values),
  });
}

/** @param {Row} row */
const edit = (row) => ask({ title: `Quotas of ${describe(row.entity)}`, body: quotaFields(row.values, row.entity.ip !== undefined), button: "Save", act: (values) => save(row, values) });

/** @param {Row} row */
const remove = (row) => ask({
  title: `Delete the quotas of ${describe(row.entity)}?`,
  body: [h("p", {}, "Its clients get the next quota that matches them, or none.")],
  button: "Delete",
  danger: true,
  act: () => save(row, {}),
});

/** @param {string | undefined} name */
const nameView = (name) => (name === undefined ? muted("–") : name ? h("span", { class: "mono" }, name) : badge("Default"));

/**
 * @param {App} app
 * @returns {Page}
 */
export default function quotas(app) {
  const list = listing(app, "quotas", []);
  const sorting = {};
  /** @type {{name: string, class?: string, number?: boolean, title?: string, of?: (row: Row) => unknown, show: (row: Row) => unknown}[]} */
  const columns = [
    { name: "User", class: "long", of: (row) => row.entity.user ?? "", show: (row) => nameView(row.entity.user) },
    { name: "Client id", class: "long", of: (row) => row.entity.clientId ?? "", show: (row) => nameView(row.entity.clientId) },
    { name: "IP address", class: "long", of: (row) => row.entity.ip ?? "", show: (row) => nameView(row.entity.ip) },
    ...QUOTAS.map(({ id, name, format }) => ({
      name, number: true, title: id,
      of: (/** @type {Row} */ row) => Number(row.values[id] ?? 0),
      show: (/** @type {Row} */ row) => (row.values[id] ? format(Number(row.values[id])) : muted("–")),
    })),
    { name: "", class: "end", show: (row) => [action(app, "Edit…", () => edit(row), "quiet"), action(app, "Delete…", () => remove(row), "quiet risky")] },
  ];
  return {
    title: "Quotas",
    calls: () => [list.call()],
    view: () => [
      header("Quotas", {
        command: line(["configs", "--describe", "--entity-type", "users"], app.address()),
        actions: action(app, "Add quotas…", add, "main"),
      }),
      refusal(app, list.call()),
      list.body() && table({
        caption: "Quotas", columns, rows: rowsOf(list.body().quotas), key: (/** @type {Row} */ row) => JSON.stringify(row.entity),
        state: sorting, draw: app.draw, empty: "There are no quotas.",
      }),
      list.pager(),
    ],
  };
}

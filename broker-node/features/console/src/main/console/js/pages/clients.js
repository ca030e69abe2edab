// The clients of all nodes, with their software and topics.
import { line } from "../command.js";
import { select } from "../dialog.js";
import { h } from "../dom.js";
import { age, bytes, moment } from "../format.js";
import { listing } from "../listing.js";
import { table } from "../table.js";
import { header, muted, refusal } from "../ui.js";

/** @import {App, Page} from "../types.js" */
/**
 * @typedef {{principal: string, address: string, clientId: string, protocol: string, software: string, softwareVersion: string,
 *   connections: number, receivedBytes: string, sentBytes: string, lastActiveMs: string, producedTopics: string[],
 *   consumedTopics: string[], moreTopics: boolean}} Client
 */

const TOPICS_SHOWN = 3;

const software = (/** @type {Client} */ one) => [one.software, one.softwareVersion].filter(Boolean).join("/");

/** Lets a narrow column break after the principal's type. */
const principal = (/** @type {Client} */ one) => one.principal.split(/(?<=^\w+:)/).flatMap((part) => [part, h("wbr", {})]);

/**
 * @param {string} use
 * @param {string[]} names
 * @param {boolean} more
 */
function topics(use, names, more) {
  const shown = [...names.slice(0, TOPICS_SHOWN), ...(more || names.length > TOPICS_SHOWN ? ["…"] : [])];
  return names.length ? h("div", { title: names.join(", ") }, muted(`${use} `), shown.join(", ")) : null;
}

/** @type {{name: string, class?: string, number?: boolean, of?: (one: Client) => unknown, show: (one: Client) => unknown}[]} */
const COLUMNS = [
  { name: "Principal", class: "long", of: (one) => one.principal, show: principal },
  { name: "Address", of: (one) => one.address, show: (one) => one.address },
  { name: "Client id", class: "long", of: (one) => one.clientId, show: (one) => one.clientId || muted("–") },
  { name: "Software", class: "long", of: software, show: (one) => `${software(one) || "unknown"} (${one.protocol})` },
  { name: "Topics", class: "long", show: (one) => [topics("Produces", one.producedTopics, one.moreTopics), topics("Consumes", one.consumedTopics, one.moreTopics)] },
  { name: "Connections", number: true, of: (one) => one.connections, show: (one) => one.connections },
  { name: "In", number: true, of: (one) => Number(one.receivedBytes), show: (one) => bytes(Number(one.receivedBytes)) },
  { name: "Out", number: true, of: (one) => Number(one.sentBytes), show: (one) => bytes(Number(one.sentBytes)) },
  { name: "Idle", number: true, of: (one) => -Number(one.lastActiveMs), show: (one) => age(Math.max(0, Date.now() - Number(one.lastActiveMs))) },
];

/** @param {{truncated: boolean, incompleteNodeIds: number[], trackedSinceMs: string}} body */
const gaps = ({ truncated, incompleteNodeIds, trackedSinceMs }) => [
  truncated && "More clients match; narrow the search.",
  incompleteNodeIds.length && `Clients of the nodes ${incompleteNodeIds.join(", ")} may be missing.`,
  `Clients that disconnected before ${moment(Number(trackedSinceMs))} are not known.`,
].filter(Boolean).join(" ");

/**
 * @param {App} app
 * @returns {Page}
 */
export default function clients(app) {
  const list = listing(app, "clients", ["search", "topic", "connected"]);
  const sorting = { by: "Client id" };
  const onchange = (/** @type {Event} */ event) => list.set("connected", /** @type {HTMLSelectElement} */ (event.target).value);
  return {
    title: "Clients",
    calls: () => [list.call()],
    view: () => [
      header("Clients", { command: line(["cluster", "clients", "-o", "wide"], app.address()) }),
      h("div", { class: "row tools" }, list.search("search", "Principal, address, id or software"), list.search("topic", "Topic name"),
        select("connected", [["", "Last day"], ["true", "Connected now"]], { "aria-label": "Period", value: list.filter.connected, onchange })),
      refusal(app, list.call()),
      list.body() && h("p", { class: "muted" }, gaps(list.body())),
      list.body() && table({
        caption: "Clients", columns: COLUMNS, rows: list.body().clients,
        key: (/** @type {Client} */ one) => JSON.stringify([one.principal, one.address, one.clientId, one.protocol, software(one)]),
        state: sorting, draw: app.draw, empty: list.isFiltered() ? "No clients match." : "There are no clients.",
      }),
    ],
  };
}

// One topic: where its partitions are, how it is going, what is set.
import { path, post } from "../api.js";
import { chart } from "../chart.js";
import { command, line } from "../command.js";
import { configTable } from "../configs.js";
import { ask, field } from "../dialog.js";
import { h } from "../dom.js";
import { count, perSecond, plural, short } from "../format.js";
import { History } from "../history.js";
import { ROWS, paged } from "../table.js";
import { action, header, refusal } from "../ui.js";
import { holdSection } from "./topic-holds.js";
import { tierSection } from "./topic-tiers.js";
import { trouble } from "./topics.js";

/** With more brokers, a row lists its replicas in one cell. */
const COLUMNS_MAX = 16;

/** What a replica is; the letter and the name say it without its colour. */
const REPLICAS = {
  leader: ["L", "Leader"],
  synced: ["S", "In sync"],
  lagging: ["–", "Out of sync"],
  offline: ["×", "Offline"],
  adding: ["+", "Being added"],
};

function replica(partition, broker) {
  if (!partition.replicaIds.includes(broker)) return null;
  if (partition.leaderId === broker) return "leader";
  if (partition.offlineIds.includes(broker)) return "offline";
  if (partition.isrIds.includes(broker)) return "synced";
  return partition.addingIds.includes(broker) ? "adding" : "lagging";
}

const summary = (partitions) => ({
  offlineCount: partitions.filter((one) => one.leaderId < 0).length,
  underReplicatedCount: partitions.filter((one) => one.isrIds.length < one.replicaIds.length - one.addingIds.length).length,
  reassigningCount: partitions.filter((one) => one.addingIds.length + one.removingIds.length).length,
});

const mark = (kind) => h("span", { class: `replica ${kind}`, title: REPLICAS[kind][1] },
  h("span", { "aria-hidden": "true" }, REPLICAS[kind][0]), h("span", { class: "unseen" }, REPLICAS[kind][1]));

/**
 * The top of a topic's pages.
 * @param {string} name
 * @param {string} at the current tab
 * @param {{actions?: unknown, command?: string}} parts
 */
export function topicHeader(name, at, parts) {
  const tab = (text, ...more) => h("a", { href: `#/${path("topics", name, ...more)}`, "aria-current": text === at ? "page" : null }, text);
  return [
    header(name, { parent: "Topics", ...parts }),
    h("nav", { class: "tabs", "aria-label": "Topic" }, tab("Partitions"), tab("Messages", "messages"), tab("Groups", "groups")),
  ];
}

export default function topic(app, name) {
  const own = path("topics", name);
  const paging = { page: 0 };
  const offsets = (position) => `${own}/offsets?position=${position}&firstPartition=${paging.page * ROWS}&partitionCount=${ROWS}`;
  const tiers = () => `${own}/tiers?firstPartition=${paging.page * ROWS}&partitionCount=${ROWS}`;
  const holds = () => `${own}/holds?firstPartition=${paging.page * ROWS}&partitionCount=${ROWS}`;
  const calls = () => [own, offsets("earliest"), offsets("latest"), `${own}/configs`, `history/${own}`, tiers(), holds()];
  const history = new History();
  const configSorting = { by: "Name" };
  let all = false;

  /** The grid: a row for each partition, a column for each broker. */
  function map(every) {
    const [partitions, pages] = paged(every, paging, app.watch);
    const brokers = (app.body("cluster")?.cluster.brokers ?? []).filter((broker) => !broker.controllerOnly).map((broker) => broker.id);
    const grid = brokers.length <= COLUMNS_MAX;
    const starts = app.body(calls()[1])?.answers ?? [];
    const ends = app.body(calls()[2])?.answers ?? [];
    const offset = (answer) => (!answer || answer.error ? null : Number(answer.offset));
    const records = (i) => (offset(ends[i]) === null || offset(starts[i]) === null ? null : offset(ends[i]) - offset(starts[i]));
    return h("div", { class: "wide" }, h("table", { class: "map" },
      h("caption", { class: "unseen" }, "Partitions by broker"),
      h("thead", {},
        h("tr", {},
          h("th", { scope: "col", rowspan: 2 }, "Partition"),
          h("th", { scope: "colgroup", class: "cell", colspan: (grid && brokers.length) || 1 }, "Broker"),
          ["Start offset", "End offset", "Offsets"].map((text) => h("th", { scope: "col", class: "n", rowspan: 2 }, text))),
        h("tr", {}, grid && brokers.map((id) => h("th", { scope: "col", class: "cell" }, id)))),
      h("tbody", {}, partitions.map((partition, i) => h("tr", { key: partition.index },
        h("th", { scope: "row" }, partition.index),
        grid ? brokers.map((id) => h("td", { class: "cell" }, replica(partition, id) ? mark(replica(partition, id)) : ""))
          : h("td", {}, partition.replicaIds.map((id) => h("span", {}, mark(replica(partition, id)), ` ${id} `))),
        [offset(starts[i]), offset(ends[i]), records(i)].map((value, column) => h("td", { class: "n" }, column < 2 ? value ?? "–" : count(value))))))), pages);
  }

  function legend(partitions) {
    const kinds = new Set(partitions.flatMap((one) => one.replicaIds.map((id) => replica(one, id))));
    return h("p", { class: "legend" }, Object.keys(REPLICAS).filter((kind) => kinds.has(kind)).map((kind) =>
      h("span", {}, mark(kind), ` ${REPLICAS[kind][1]}`)));
  }

  function configs() {
    const entries = app.body(calls()[3])?.entries;
    const refused = app.refusal(calls()[3]);
    if (refused) return h("section", {}, h("h2", {}, "Configs"), h("p", { class: "refused" }, refused));
    if (!entries) return null;
    const set = entries.filter((entry) => entry.source === "CONFIG_SOURCE_TOPIC");
    const shown = all ? entries : set;
    return h("section", {},
      h("div", { class: "row" }, h("h2", { class: "grow" }, "Configs"),
        h("button", { type: "button", onclick: () => { all = !all; app.draw(); } }, all ? "Show overrides only" : "Show all configs")),
      configTable(app, `${own}/configs`, shown, { state: configSorting, empty: "This topic has no overrides: it uses the broker defaults." }),
      command(line(["configs", "--describe", "--entity-type", "topics", "--entity-name", name, ...(all ? ["--all"] : [])], app.address())));
  }

  function grow(partitions) {
    ask({
      title: `Add partitions to ${name}`,
      body: [
        h("p", {}, "Keys may map to different partitions afterwards, and records are ordered only within a partition."
          + " This cannot be undone."),
        field("New partition count", h("input", { name: "count", type: "number", required: true, min: partitions.length + 1, max: 10000, value: partitions.length + 1 })),
      ],
      button: "Add",
      act: (values) => post(`${own}/partitions`, { partitionCount: Number(values.count) }),
    });
  }

  function remove() {
    ask({
      title: `Delete ${name}?`,
      body: [
        h("p", {}, "This permanently deletes all its records on all brokers. It can be restored only if the cluster keeps a copy in the object store."),
        field("Type the topic name to confirm", h("input", { name: "typed", required: true, autocomplete: "off", spellcheck: "false" })),
      ],
      button: "Delete permanently",
      danger: true,
      act: async ({ typed }) => {
        if (typed !== name) throw new Error("The name does not match.");
        await post(`${own}/delete`);
        location.hash = "#/topics";
      },
    });
  }

  return {
    title: name,
    calls,
    take(call, body) {
      if (call === calls()[4]) history.add(body);
    },
    view() {
      const partitions = app.body(own)?.topic.partitions;
      const values = history.values((one) => one.measure === "MEASURE_RECORDS_IN");
      return [
        topicHeader(name, "Partitions", {
          command: line(["topics", "--describe", "--topic", name], app.address()),
          actions: partitions && [action(app, "Delete…", remove, "risky"), action(app, "Add partitions…", () => grow(partitions))],
        }),
        refusal(app, own),
        partitions && [
          h("p", { class: "lead" }, plural(partitions.length, "partition"), " ", trouble(summary(partitions))),
          map(partitions),
          legend(partitions),
          holdSection(app.body(holds())?.holds ?? [], app.address()),
          tierSection(app.body(tiers())?.partitions ?? []),
          h("section", { class: "card" },
            h("h2", {}, "Records produced"),
            h("p", { class: "figures" }, h("span", {}, h("b", {}, perSecond(History.last(values))), " now")),
            chart({ key: "rate", title: `Records produced to ${name} in the last hour`, times: history.times(), format: perSecond, axis: short,
              lines: [{ label: "produced", values, color: "--accent", width: 2 }] })),
          configs(),
        ],
      ];
    },
  };
}

// One topic: where its partitions are, how it is going, what is set.
import { path, post } from "../api.js";
import { chart } from "../chart.js";
import { command, line } from "../command.js";
import { ask, field } from "../dialog.js";
import { h } from "../dom.js";
import { count, perSecond, plural, short } from "../format.js";
import { History } from "../history.js";
import { ROWS, paged } from "../table.js";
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

export function tabs(name, at) {
  const tab = (text, ...more) => h("a", { href: `#/${path("topics", name, ...more)}`, "aria-current": text === at ? "page" : null }, text);
  return h("nav", { class: "tabs", "aria-label": "Topic" }, tab("Partitions"), tab("Messages", "messages"));
}

export default function topic(app, name) {
  const own = path("topics", name);
  const paging = { page: 0 };
  const offsets = (position) => `${own}/offsets?position=${position}&firstPartition=${paging.page * ROWS}&partitionCount=${ROWS}`;
  const calls = () => [own, offsets("earliest"), offsets("latest"), `${own}/configs`, `history/${own}`];
  const history = new History();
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
        [offset(starts[i]), offset(ends[i]), records(i)].map((value) => h("td", { class: "n" }, count(value))))))), pages);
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
      h("h2", {}, "Configs"),
      command(line(["configs", "--describe", "--entity-type", "topics", "--entity-name", name, ...(all ? ["--all"] : [])], app.address())),
      shown.length
        ? h("div", { class: "wide" }, h("table", {},
          h("thead", {}, h("tr", {}, ["Name", "Value", "Source", ""].map((text) => h("th", { scope: "col" }, text)))),
          h("tbody", {}, shown.map((entry) => h("tr", { key: entry.name, title: entry.documentation },
            h("td", { class: "mono" }, entry.name),
            h("td", { class: "mono" }, entry.value),
            h("td", {}, { CONFIG_SOURCE_TOPIC: "Topic override", CONFIG_SOURCE_NODE: "Broker setting" }[entry.source] ?? "Default"),
            h("td", { class: "end" }, !app.about.readOnly && !entry.readOnly
              && h("button", { type: "button", class: "quiet", onclick: () => change(entry) }, "Change…")))))))
        : h("p", { class: "empty" }, "This topic has no overrides: it uses the broker defaults."),
      h("button", { type: "button", class: "quiet", onclick: () => { all = !all; app.draw(); } }, all ? "Show overrides only" : "Show all configs"));
  }

  function change(entry) {
    ask({
      title: entry.name,
      body: [
        h("p", {}, entry.documentation),
        field("Value", h("input", { name: "value", class: "mono", value: entry.value, autocomplete: "off", spellcheck: "false" }), "Leave empty to restore the default."),
      ],
      button: "Change",
      act: ({ value }) => post(`${own}/configs`, { changes: [value === "" ? { name: entry.name } : { name: entry.name, value }] }),
    });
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
        h("p", {}, "This permanently deletes all its records on all brokers."),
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
        h("h1", { class: "mono" }, name),
        tabs(name, "Partitions"),
        command(line(["topics", "--describe", "--topic", name], app.address())),
        app.refusal(own) && h("p", { class: "refused" }, app.refusal(own)),
        partitions && [
          h("div", { class: "row tools" },
            h("span", { class: "lead" }, plural(partitions.length, "partition"), " ", trouble(summary(partitions))),
            !app.about.readOnly && h("button", { type: "button", class: "quiet", onclick: () => grow(partitions) }, "Add partitions…"),
            !app.about.readOnly && h("button", { type: "button", class: "quiet", onclick: remove }, "Delete…")),
          map(partitions),
          legend(partitions),
          h("section", {},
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

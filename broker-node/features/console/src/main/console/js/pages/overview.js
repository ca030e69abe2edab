// How the cluster is, and what it does.
import { chart } from "../chart.js";
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { bytes, bytesPerSecond, count, perSecond, short } from "../format.js";
import { details, headline } from "../health.js";
import { History } from "../history.js";
import { stateOf } from "./brokers.js";

const BROKERS_MAX = 20;

export default function overview(app) {
  const history = new History();

  function rates(title, key, format, axis, lines) {
    const shown = lines.map((one) => ({ width: 1.5, ...one, values: history.values((l) => l.measure === one.measure) }));
    return h("section", { key, class: "card" },
      h("h2", {}, title),
      h("p", { class: "figures" }, shown.map((one) => h("span", {}, h("b", {}, format(History.last(one.values))), ` ${one.label}`))),
      // The first one last: it is drawn over the others.
      chart({ key, title: `${title} in the last hour`, times: history.times(), lines: shown.reverse(), format, axis, height: 110 }));
  }

  return {
    title: "Overview",
    calls: () => ["brokers", "history/cluster"],
    take(call, body) {
      if (call === "history/cluster") history.add(body);
    },
    view() {
      const health = app.body("health");
      const brokers = app.body("brokers")?.brokers ?? [];
      const hosts = brokers.filter((one) => !one.broker.controllerOnly);
      const up = (one) => one.broker.state === "BROKER_STATE_UP";
      const shown = brokers.length > BROKERS_MAX ? [...brokers].sort((a, b) => up(a) - up(b)).slice(0, BROKERS_MAX) : brokers;
      const state = headline(health, app.refusal("health"));
      return [
        h("div", { class: "head" },
          h("h1", { class: `title state ${state.level}` }, state.text),
          command(line(["cluster", "status"], app.address()))),
        details(state),
        health && h("dl", { class: "facts" },
          fact("Brokers", `${hosts.filter((one) => up(one) || one.broker.state === "BROKER_STATE_DRAINING").length} of ${hosts.length} up`),
          fact("Partitions", count(health.partitionCount)),
          fact("Under-replicated", count(health.underReplicatedPartitionCount), health.underReplicatedPartitionCount > 0),
          fact("Offline", count(health.offlinePartitionCount), health.offlinePartitionCount > 0)),
        !app.refusal("history/cluster") && h("div", { class: "charts" },
          rates("Records", "records", perSecond, short, [
            { measure: "MEASURE_RECORDS_IN", label: "produced", color: "--accent", width: 2 },
            { measure: "MEASURE_RECORDS_OUT", label: "consumed", color: "--muted" },
          ]),
          rates("Bytes", "bytes", bytesPerSecond, bytes, [
            { measure: "MEASURE_BYTES_IN", label: "produced", color: "--accent", width: 2 },
            { measure: "MEASURE_BYTES_OUT", label: "consumed", color: "--muted" },
          ]),
          rates("Total consumer lag", "lag", count, short, [
            { measure: "MEASURE_LAG", label: "records behind", color: "--accent", width: 2 },
          ])),
        brokers.length > 0 && h("section", {},
          h("h2", {}, h("a", { href: "#/brokers" }, shown === brokers ? "Brokers" : `Brokers (${BROKERS_MAX} of ${brokers.length})`)),
          h("div", { class: "wide" }, h("table", {},
            h("thead", {}, h("tr", {}, ["Id", "State", "Leaders", "Replicas", "Disk used"].map((name, i) =>
              h("th", { scope: "col", class: i < 2 ? null : "n" }, name)))),
            h("tbody", {}, shown.map((one) => h("tr", { key: one.broker.id },
              h("td", {}, one.broker.id),
              h("td", {}, stateOf(one.broker)),
              h("td", { class: "n" }, count(one.leaderCount)),
              h("td", { class: "n" }, count(one.replicaCount)),
              h("td", { class: "n" }, bytes(Number(one.diskUsedBytes))))))))),
      ];
    },
  };
}

function fact(name, value, wrong) {
  return h("div", {}, h("dt", {}, name), h("dd", { class: wrong ? "wrong" : null }, value));
}

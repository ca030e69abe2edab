// The nodes: what they hold, how full their disks are, and taking work off one.
import { post } from "../api.js";
import { command, line } from "../command.js";
import { ask } from "../dialog.js";
import { h } from "../dom.js";
import { age, bytes, count, plural } from "../format.js";
import { table } from "../table.js";
import { badge, header, refusal } from "../ui.js";

const STATES = {
  BROKER_STATE_UP: ["Up", "good"],
  BROKER_STATE_FENCED: ["Down", "bad"],
  BROKER_STATE_DRAINING: ["Drained", "warn"],
};

/** A broker's state as a word, and since when if it is not up. */
export function stateOf(broker) {
  const [word, level] = STATES[broker.state] ?? ["Unknown", "warn"];
  const since = Number(broker.stateSinceMs);
  return badge([word, level !== "good" && since > 0 ? ` for ${age(Date.now() - since)}` : "",
    broker.controllerOnly ? " (controller-only)" : ""], level);
}

const DIRECTORIES = {
  DATA_DIRECTORY_STATE_WRITABLE: "",
  DATA_DIRECTORY_STATE_FULL: "Full",
  DATA_DIRECTORY_STATE_FAILED: "Failed",
  DATA_DIRECTORY_STATE_OFFLINE: "Offline",
};

export default function brokers(app) {
  const sorting = { by: "Id" };

  function drain({ broker, leaderCount }) {
    ask({
      title: `Drain broker ${broker.id}?`,
      body: [
        h("p", {}, `Leadership of ${plural(leaderCount, "partition")} moves to other brokers. Until it is resumed, this broker`
          + " gets no leaderships and its replicas stay out of the ISR. No data is removed."),
        command(line(["node", "drain", broker.id], app.address())),
      ],
      button: "Drain",
      act: () => post(`brokers/${broker.id}/drain`),
    });
  }

  function actions(row) {
    if (app.about.readOnly || row.broker.state === "BROKER_STATE_FENCED") return "";
    if (row.broker.controllerOnly && row.broker.state === "BROKER_STATE_UP") return "";
    return row.broker.state === "BROKER_STATE_DRAINING"
      ? h("button", { type: "button", class: "quiet", onclick: () => resume(row.broker) }, "Resume")
      : h("button", { type: "button", class: "quiet", onclick: () => drain(row) }, "Drain…");
  }

  function resume(broker) {
    ask({
      title: `Resume broker ${broker.id}?`,
      body: [h("p", {}, "Its replicas rejoin the ISR and can become leaders again."), command(line(["node", "undrain", broker.id], app.address()))],
      button: "Resume",
      act: () => post(`brokers/${broker.id}/resume`),
    });
  }

  function directories(row) {
    return row.directories.map((one) => {
      const total = Number(one.totalBytes);
      const free = Number(one.freeBytes);
      const problem = (DIRECTORIES[one.state] ?? "Unknown") || (one.quarantinedCount ? `${one.quarantinedCount} damaged` : "");
      return h("div", { class: "disk", title: one.path },
        total > 0 && h("span", { class: "bar", "aria-hidden": "true" }, h("i", { "width%": 100 * (1 - free / total) })),
        h("span", {}, total > 0 ? `${bytes(free)} free of ${bytes(total)}` : one.path),
        problem && h("span", { class: "is bad" }, problem));
    });
  }

  return {
    title: "Brokers",
    calls: () => ["brokers"],
    view() {
      const rows = app.body("brokers")?.brokers;
      return [
        header("Brokers", {
          command: line(["cluster", "brokers", "-o", "wide"], app.address()),
          actions: h("a", { class: "button", href: "#/brokers/balance" }, "Balance"),
        }),
        refusal(app, "brokers"),
        rows && table({
          caption: "Brokers of the cluster",
          state: sorting,
          draw: app.draw,
          rows,
          key: (row) => row.broker.id,
          empty: "No broker has registered yet.",
          columns: [
            { name: "Id", of: (row) => row.broker.id, show: (row) => h("a", { href: `#/settings/${row.broker.id}`, title: "Its settings" }, row.broker.id) },
            { name: "State", of: (row) => row.broker.state, show: (row) => stateOf(row.broker) },
            { name: "Leaders", number: true, of: (row) => row.leaderCount, show: (row) => count(row.leaderCount) },
            { name: "Replicas", number: true, of: (row) => row.replicaCount, show: (row) => count(row.replicaCount) },
            { name: "Under-replicated", number: true, of: (row) => row.underReplicatedCount, show: (row) => count(row.underReplicatedCount) },
            { name: "Log size", number: true, title: "Disk space used by its replicas",
              of: (row) => Number(row.diskUsedBytes), show: (row) => bytes(Number(row.diskUsedBytes)) },
            { name: "Disks", show: directories },
            { name: "Address", class: "mono", show: (row) => address(row.broker) },
            { name: "Rack", of: (row) => row.broker.rack, show: (row) => row.broker.rack || "–" },
            { name: "Version", of: (row) => row.broker.version, show: (row) => row.broker.version },
            { name: "", class: "end", show: actions },
          ],
        }),
      ];
    },
  };
}

function address(broker) {
  const endpoint = broker.endpoints[0];
  return endpoint ? `${endpoint.host}:${endpoint.port}` : "–";
}

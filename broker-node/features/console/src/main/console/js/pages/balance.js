// The balancer's plan and progress, and its controls.
import { post } from "../api.js";
import { line } from "../command.js";
import { ask } from "../dialog.js";
import { h } from "../dom.js";
import { table } from "../table.js";
import { header, refusal } from "../ui.js";

/** @typedef {{partition: {topic: string, partition: number}, beforeIds: number[], afterIds: number[], explanation: string}} Move */
/** @typedef {{running: boolean, completedMoves: string, remainingMoves: string}} Progress */
/** @typedef {{summary: string, notes: string[], automatic: boolean, moves: Move[], progress: Progress}} Status */

/** @param {Move} move */
const partitionOf = (move) => `${move.partition.topic}-${move.partition.partition}`;

const COLUMNS = [
  { name: "Partition", show: partitionOf },
  { name: "Move", show: (/** @type {Move} */ move) => `${move.beforeIds} → ${move.afterIds}` },
  { name: "Reason", show: (/** @type {Move} */ move) => move.explanation },
];

/** @param {any} app */
export default function balance(app) {
  const state = {};

  /**
   * @param {string} label
   * @param {string} action
   */
  function control(label, action) {
    const confirm = () => ask({
      title: `${label} balancing?`,
      body: [],
      button: label,
      danger: false,
      act: () => post("balance", { action: `BALANCE_ACTION_${action}` }),
    });
    return h("button", { type: "button", onclick: confirm }, label);
  }

  /** @param {Status} status */
  function plan({ summary, notes, automatic, moves, progress }) {
    const completed = Number(progress.completedMoves);
    return [
      h("p", {}, [summary, ...notes].join(" ")),
      progress.running && h("progress", { value: completed, max: completed + Number(progress.remainingMoves) }),
      !app.about.readOnly && h("p", { class: "row" },
        control("Run", "RUN"),
        control("Pause", "PAUSE"),
        control("Resume", "RESUME"),
        control("Cancel", "CANCEL"),
        automatic ? control("Disable automatic", "DISABLE_AUTOMATIC") : control("Enable automatic", "ENABLE_AUTOMATIC")),
      table({ caption: "Planned moves", columns: COLUMNS, rows: moves, key: partitionOf, empty: "No moves.", state, draw: app.draw }),
    ];
  }

  return {
    title: "Balance",
    calls: () => ["balance"],
    view() {
      const status = app.body("balance");
      return [
        header("Balance", { parent: "Brokers", command: line(["cluster", "balance"], app.address()) }),
        refusal(app, "balance"),
        status && plan(status),
      ];
    },
  };
}

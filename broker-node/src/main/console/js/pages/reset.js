// Setting a group back or forth: first what it would come to, then doing it.
import { get, path, post } from "../api.js";
import { command, line } from "../command.js";
import { ask, field } from "../dialog.js";
import { h } from "../dom.js";
import { count } from "../format.js";

const TARGETS = {
  earliest: { name: "Earliest offset", option: () => ["--to-earliest"] },
  latest: { name: "Latest offset", option: () => ["--to-latest"] },
  time: { name: "A point in time", type: "datetime-local", option: (value) => ["--to-datetime", new Date(value).toISOString()] },
  shift: { name: "Shift by a number of records (negative: back)", type: "number", option: (value) => ["--shift-by", value] },
};

/** Where each partition would go: between where its log begins and where it ends. */
async function plan(own, rows, target, value) {
  const at = async (position) => new Map((await get(`${own}/offsets?position=${position}`)).answers
    .map((one) => [`${one.topic}-${one.partition}`, one.error ? null : Number(one.offset)]));
  const [starts, ends] = await Promise.all([at("earliest"), at("latest")]);
  const found = target === "time" ? await at(new Date(value).getTime()) : new Map();
  return rows.filter((row) => ends.get(row.id) !== null && starts.get(row.id) !== null).map((row) => {
    const start = starts.get(row.id);
    const end = ends.get(row.id);
    const moved = (row.current ?? end) + Number(value);
    const to = { earliest: start, latest: end, time: found.get(row.id) ?? -1, shift: Math.min(end, Math.max(start, moved)) }[target];
    return { ...row, to: to < 0 ? end : to };
  });
}

export function reset(app, name, about, rows) {
  if (about.members.length) {
    ask({
      title: "Stop the group's consumers first",
      body: h("p", {}, "The group has active members, which would overwrite the new offsets."),
      button: "OK",
      act: async () => {},
    });
    return;
  }
  const own = path("groups", name);
  ask({
    title: `Reset the offsets of ${name}`,
    body: [
      Object.entries(TARGETS).map(([target, { name: text, type }], i) => h("div", { class: "choice" },
        h("label", {}, h("input", { type: "radio", name: "target", value: target, checked: i === 0 }), ` ${text}`),
        type && h("input", { type, name: target, step: type === "number" ? 1 : "any", "aria-label": text }))),
      h("p", {}, "Nothing changes yet: the next step shows a preview."),
    ],
    button: "Preview",
    act: async (values) => {
      const { target } = values;
      if (TARGETS[target].type && !values[target]) throw new Error("Enter a value.");
      const planned = await plan(own, rows, target, values[target]);
      const offsets = planned.map((row) => ({ topic: row.topic, partition: row.partition, offset: row.to }));
      await post(`${own}/offsets`, { offsets, validateOnly: true });
      confirm(app, name, planned, offsets, TARGETS[target].option(values[target]));
    },
  });
}

/** What the members will notice. */
function effect({ current, to }) {
  if (current === null || current === to) return "–";
  return to < current ? `${count(current - to)} replayed` : `${count(to - current)} skipped`;
}

function confirm(app, name, planned, offsets, option) {
  ask({
    title: `Preview of the offset reset for ${name}`,
    body: [
      h("div", { class: "wide preview" }, h("table", {},
        h("thead", {}, h("tr", {}, ["Partition", "Current", "New", "Records"].map((text, i) => h("th", { scope: "col", class: i ? "n" : null }, text)))),
        h("tbody", {}, planned.map((row) => h("tr", {},
          h("td", { class: "mono" }, row.id),
          h("td", { class: "n" }, count(row.current)),
          h("td", { class: "n" }, h("b", {}, count(row.to))),
          h("td", { class: "n" }, effect(row))))))),
      command(line(["groups", "--reset-offsets", "--group", name, "--all-topics", ...option, "--execute"], app.address())),
    ],
    button: "Reset",
    danger: true,
    act: () => post(`${path("groups", name)}/offsets`, { offsets }),
  });
}

// One consumer group: how far it is behind over time and now, who is in it, and setting it back.
import { path } from "../api.js";
import { chart } from "../chart.js";
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { count, short } from "../format.js";
import { History } from "../history.js";
import { table } from "../table.js";
import { action, facts, header, link, refusal } from "../ui.js";
import { stateBadge, typeOf } from "./groups.js";
import { remove, reset, whenEmpty } from "./reset.js";
import { streamsTables, streamsWarnings } from "./streams-group.js";

const LINES_MAX = 40;

const nameOf = (one) => `${one.topic}-${one.partition}`;

const numberOf = (text) => (text === undefined ? null : Number(text));

/** The lag of the partitions whose lag is known; null if there are none. */
export function totalLag(partitions) {
  const known = partitions.filter((one) => one.lag !== undefined && one.lag !== null);
  return known.length ? known.reduce((sum, one) => sum + Number(one.lag), 0) : null;
}

/** The lag, and why it is less than the difference of the two offsets beside it. */
function lagView({ lag, current, end }) {
  const explained = lag !== null && lag < end - current;
  return h(explained ? "abbr" : "b", { title: explained ? "Without deleted records and trailing transaction markers" : null }, count(lag));
}

export default function group(app, name) {
  const own = path("groups", name);
  const sorting = { by: "Lag", down: true };
  let span = "hour";
  let history = new History(span);
  let chosen = null;

  const calls = () => [own, `${own}/lag`, `history/${own}?span=${span}`];

  /** A row for each partition that somebody has or that has an offset, as `kq groups --describe` shows them. */
  function partitions(about) {
    const owners = new Map(about.members.flatMap((member) => member.assigned.map((one) => [nameOf(one), member])));
    return (app.body(calls()[1])?.partitions ?? []).map((one) => ({
      id: nameOf(one), topic: one.topic, partition: one.partition, member: owners.get(nameOf(one)),
      current: numberOf(one.committedOffset), end: numberOf(one.endOffset), lag: numberOf(one.lag),
    }));
  }

  function lagOverTime(rows) {
    const worst = [...rows].sort((a, b) => (b.lag ?? 0) - (a.lag ?? 0));
    const marked = worst.some((row) => row.id === chosen) ? chosen : worst[0]?.id;
    // The marked one last: it is drawn over the others.
    const lines = worst.slice(0, LINES_MAX).filter((row) => row.id !== marked).concat(worst.filter((row) => row.id === marked))
      .map((row) => ({
        label: row.id,
        values: history.values((one) => one.topic === row.topic && one.partition === row.partition),
        color: row.id === marked ? "--accent" : "--faint",
        width: row.id === marked ? 2 : 1,
      }));
    const choice = (text, wanted) => h("button", {
      type: "button", class: "quiet", "aria-pressed": String(span === wanted),
      onclick: () => { span = wanted; history = new History(span); app.watch(); app.draw(); },
    }, text);
    return h("section", { class: "card" },
      h("div", { class: "row" }, h("h2", { class: "grow" }, "Lag over time"), choice("Hour", "hour"), choice("Day", "day")),
      marked && h("p", { class: "figures" }, h("span", {}, h("b", { class: "mono" }, marked), " is highlighted; select another partition in the table.")),
      chart({ key: `lag-${span}`, title: `Lag of ${name} by partition`, times: history.times(), lines, format: count, axis: short, height: 200 }));
  }

  function members(about) {
    if (!about.members.length) return null;
    return h("section", {},
      h("h2", {}, "Members"),
      command(line(["groups", "--describe", "--group", name, "--members", "--verbose"], app.address())),
      h("div", { class: "wide" }, h("table", {},
        h("thead", {}, h("tr", {}, ["Member", "Host", "Client", "Partitions"].map((text) => h("th", { scope: "col" }, text)))),
        h("tbody", {}, about.members.map((member) => h("tr", { key: member.memberId },
          h("td", { class: "mono" }, member.memberId),
          h("td", { class: "mono" }, member.clientHost),
          h("td", {}, member.clientId),
          h("td", { class: "mono long" }, member.assigned.map(nameOf).join(" ") || "none")))))));
  }

  return {
    title: name,
    calls,
    take(call, body) {
      if (call === calls()[2]) history.add(body);
      if (call === own && body.summary.type === "share") location.replace(`#/${own}/share`);
    },
    view() {
      const about = app.body(own);
      const rows = about ? partitions(about) : [];
      const told = app.body(calls()[1]);
      const partial = rows.some((row) => row.current !== null && row.lag === null) && totalLag(rows) !== null;
      const topics = [...new Set(rows.map((row) => row.topic))];
      return [
        header(name, {
          parent: "Groups",
          command: line(["groups", "--describe", "--group", name], app.address()),
          actions: about && told && [
            action(app, "Delete…", () => whenEmpty(about.members, () => remove(app, { name, topics, share: false })), "risky"),
            action(app, "Reset offsets…", () => whenEmpty(about.members, () => reset(app, { name, topics, share: false }))),
          ],
        }),
        refusal(app, own) ?? refusal(app, calls()[1]),
        about && [
          facts([
            ["State", stateBadge(about.summary)],
            ["Lag", [partial && "at least ", h("span", { class: "lag" }, count(totalLag(rows)))]],
            ["Members", count(about.members.length)],
            ["Type", typeOf(about.summary)],
            ["Coordinator", `node ${about.summary.coordinatorId}`],
          ]),
          about.streams && streamsWarnings(about.streams),
          lagOverTime(rows),
          told && table({
            caption: "Partitions",
            state: sorting,
            draw: app.draw,
            rows,
            key: (row) => row.id,
            empty: "The group has no committed offsets.",
            columns: [
              { name: "Topic", of: (row) => row.topic, show: (row) => link("topics", row.topic) },
              { name: "Partition", number: true, of: (row) => row.partition, show: (row) => h("button", {
                type: "button", class: "quiet", title: "Highlight in the chart", "aria-pressed": String(row.id === chosen),
                onclick: () => { chosen = row.id; app.draw(); } }, row.partition) },
              { name: "Committed", number: true, of: (row) => row.current, show: (row) => row.current ?? "–" },
              { name: "End", number: true, of: (row) => row.end, show: (row) => row.end ?? "–" },
              { name: "Lag", number: true, of: (row) => row.lag, show: lagView },
              { name: "Member", class: "mono", of: (row) => row.member?.memberId ?? "", show: (row) => row.member?.clientId || row.member?.memberId || "–" },
            ],
          }),
          members(about),
          about.streams && streamsTables(about.streams),
        ],
      ];
    },
  };
}

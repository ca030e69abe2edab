// One consumer group: how far it is behind over time and now, who is in it, and setting it back.
import { path } from "../api.js";
import { chart } from "../chart.js";
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { count, plural, short } from "../format.js";
import { History } from "../history.js";
import { table } from "../table.js";
import { reset } from "./reset.js";
import { stateOf, typeOf } from "./groups.js";

const LINES_MAX = 40;

const nameOf = (one) => `${one.topic}-${one.partition}`;

export default function group(app, name) {
  const own = path("groups", name);
  const sorting = { by: "Lag", down: true };
  let span = "hour";
  let history = new History(span);
  let chosen = null;

  const calls = () => [own, `${own}/offsets?position=earliest`, `${own}/offsets?position=latest`, `history/${own}?span=${span}`,
    `${own}/offsets?position=records_end`];

  /** A row for each partition that somebody has or that has an offset, as `kq groups --describe` shows them. */
  function partitions(about) {
    const starts = new Map((app.body(calls()[1])?.answers ?? []).map((one) => [nameOf(one), one]));
    // Transaction markers at the end of a partition take offsets, but are no lag.
    const recordEnds = new Map((app.body(calls()[4])?.answers ?? []).filter((one) => !one.error).map((one) => [nameOf(one), Number(one.offset)]));
    const committed = new Map(about.offsets.map((one) => [nameOf(one), Number(one.offset)]));
    const owners = new Map(about.members.flatMap((member) => member.assigned.map((one) => [nameOf(one), member])));
    return (app.body(calls()[2])?.answers ?? []).map((answer) => {
      const id = nameOf(answer);
      const start = starts.get(id);
      const current = committed.get(id) ?? null;
      const end = answer.error ? null : Number(answer.offset);
      const lag = current === null || end === null ? null : Math.max(0, (recordEnds.get(id) ?? end) - Math.max(current, Number(start?.offset ?? 0)));
      return { id, topic: answer.topic, partition: answer.partition, current, end, lag, member: owners.get(id) };
    });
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
    return h("section", {},
      h("div", { class: "row tools" }, h("h2", {}, "Lag over time"), choice("Hour", "hour"), choice("Day", "day")),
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
          h("td", { class: "mono" }, member.assigned.map(nameOf).join(" ") || "none")))))));
  }

  return {
    title: name,
    calls,
    take(call, body) {
      if (call === calls()[3]) history.add(body);
    },
    view() {
      const about = app.body(own);
      const rows = about ? partitions(about) : [];
      const told = app.body(calls()[2]) || app.refusal(calls()[2]);
      const read = rows.filter((row) => row.current !== null);
      const known = read.filter((row) => row.lag !== null);
      const lag = told && (known.length || !read.length) ? known.reduce((sum, row) => sum + row.lag, 0) : null;
      return [
        h("h1", { class: "mono" }, name),
        command(line(["groups", "--describe", "--group", name], app.address())),
        app.refusal(own) && h("p", { class: "refused" }, app.refusal(own)),
        about && [
          h("div", { class: "row tools" },
            h("span", { class: "lead" }, stateOf(about.summary), about.members.length > 0 && `, ${plural(about.members.length, "member")}`, ", ",
              lag !== null && known.length < read.length && "at least ", h("b", {}, count(lag)), " records behind"),
            about.summary.type === "classic" && h("span", { title: "Group type" }, typeOf(about.summary)),
            !app.about.readOnly && h("button", { type: "button", class: "quiet", onclick: () => reset(app, name, about, rows) }, "Reset offsets…")),
          lagOverTime(rows),
          told && table({
            caption: "Partitions",
            state: sorting,
            draw: app.draw,
            rows,
            key: (row) => row.id,
            empty: "The group has no committed offsets.",
            columns: [
              { name: "Topic", of: (row) => row.topic, show: (row) => h("a", { class: "mono", href: `#/${path("topics", row.topic)}` }, row.topic) },
              { name: "Partition", number: true, of: (row) => row.partition, show: (row) => h("button", {
                type: "button", class: "quiet", title: "Highlight in the chart", "aria-pressed": String(row.id === chosen),
                onclick: () => { chosen = row.id; app.draw(); } }, row.partition) },
              { name: "Committed", number: true, of: (row) => row.current, show: (row) => count(row.current) },
              { name: "End", number: true, of: (row) => row.end, show: (row) => count(row.end) },
              { name: "Lag", number: true, of: (row) => row.lag, show: (row) => h("b", {}, count(row.lag)) },
              { name: "Member", class: "mono", of: (row) => row.member?.memberId ?? "", show: (row) => row.member?.clientId || row.member?.memberId || "–" },
            ],
          }),
          members(about),
        ],
      ];
    },
  };
}

// Who agrees on the metadata.
import { command, line } from "../command.js";
import { h } from "../dom.js";
import { count, plural } from "../format.js";
import { table } from "../table.js";

export default function quorum(app) {
  const sorting = { by: "Id" };
  return {
    title: "Metadata quorum",
    calls: () => ["quorum"],
    view() {
      const now = app.body("quorum")?.quorum;
      const refused = app.refusal("quorum");
      return [
        h("h1", {}, "Metadata quorum"),
        command(line(["cluster", "quorum"], app.address())),
        refused && h("p", { class: "refused" }, refused),
        now && h("p", { class: "lead" }, sentence(now)),
        now && h("dl", { class: "facts" },
          [["Leader", now.leaderId < 0 ? "none" : `node ${now.leaderId}`], ["Term", count(now.term)], ["Commit index", count(now.committedIndex)]]
            .map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, value)))),
        now && table({
          caption: "Voters",
          state: sorting,
          draw: app.draw,
          rows: now.voters,
          key: (voter) => voter.id,
          empty: "No voters are known.",
          columns: [
            { name: "Id", of: (voter) => voter.id, show: (voter) => voter.id },
            { name: "Address", class: "mono", show: (voter) => voter.address },
            { name: "State", of: (voter) => voter.up, show: (voter) =>
              h("span", { class: `is ${voter.up ? "" : "bad"}` }, voter.id === now.leaderId ? "Leader" : voter.up ? "Follower" : "Down") },
            { name: "Entries behind", number: true, of: (voter) => Number(voter.lag), show: (voter) => (Number(voter.lag) < 0 ? "–" : count(voter.lag)) },
            { name: "Directory id", class: "mono", title: "Changes when the voter's disk is replaced", show: (voter) => voter.directoryId },
          ],
        }),
      ];
    },
  };
}

/** How many more can stop. */
function sentence({ voters }) {
  const up = voters.filter((voter) => voter.up).length;
  const spare = up - (Math.floor(voters.length / 2) + 1);
  if (spare < 0) return "There is no majority: no leader can be elected and metadata cannot change until a voter returns.";
  if (spare === 0) return `${up} of ${plural(voters.length, "voter")} up: if one more stops, metadata cannot change.`;
  return `${up} of ${plural(voters.length, "voter")} up: ${spare === 1 ? "one" : count(spare)} more can stop.`;
}

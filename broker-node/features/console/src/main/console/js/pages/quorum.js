// Who agrees on the metadata.
import { line } from "../command.js";
import { h } from "../dom.js";
import { count, plural } from "../format.js";
import { table } from "../table.js";
import { badge, facts, header, refusal } from "../ui.js";

export default function quorum(app) {
  const sorting = { by: "Id" };
  return {
    title: "Metadata quorum",
    calls: () => ["quorum"],
    view() {
      const now = app.body("quorum")?.quorum;
      return [
        header("Metadata quorum", { command: line(["cluster", "quorum"], app.address()) }),
        refusal(app, "quorum"),
        now && h("p", { class: "lead" }, sentence(now)),
        now && facts([["Leader", now.leaderId < 0 ? "none" : `node ${now.leaderId}`], ["Term", count(now.term)], ["Commit index", count(now.committedIndex)]]),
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
              badge(voter.id === now.leaderId ? "Leader" : voter.up ? "Follower" : "Down", voter.up ? "good" : "bad") },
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

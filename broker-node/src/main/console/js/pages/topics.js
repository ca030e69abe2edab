// All topics: how large and how fast, and making another one.
import { path, post, query, signedIn } from "../api.js";
import { command, line } from "../command.js";
import { ask, field } from "../dialog.js";
import { h } from "../dom.js";
import { bytes, count, duration, perSecond, plural } from "../format.js";
import { ROWS, table, tokenPager } from "../table.js";

/** What is wrong with a topic's partitions, or nothing. */
export function trouble({ offlineCount, underReplicatedCount, reassigningCount }) {
  if (offlineCount) return h("span", { class: "is bad" }, `${plural(offlineCount, "partition")} offline`);
  if (underReplicatedCount) return h("span", { class: "is warn" }, `${count(underReplicatedCount)} under-replicated`);
  return reassigningCount ? h("span", { class: "is" }, "Reassigning") : "";
}

export default function topics(app) {
  const sorting = { by: "Topic" };
  let search = "";
  let typing = 0;
  let answer;
  let tokens = [];

  const listing = () => `topics${query({ search, pageSize: ROWS, pageToken: tokens.at(-1), excludePartitions: true })}`;

  function typed(event) {
    clearTimeout(typing);
    const text = event.target.value.trim();
    typing = setTimeout(() => {
      search = text;
      tokens = [];
      app.watch();
    }, 250);
  }

  /** A number of now, by topic. */
  function now(measure) {
    const lines = app.body(`history/${listing()}`)?.lines ?? [];
    return new Map(lines.filter((one) => one.measure === measure).map((one) => [one.topic, Number(one.values.at(-1))]));
  }

  function create() {
    ask({
      title: "Create a topic",
      body: [
        field("Name", h("input", { name: "name", required: true, maxlength: 249, pattern: "[a-zA-Z0-9._\\-]+", autocomplete: "off", spellcheck: "false" }),
          "Letters, digits, '.', '_' and '-'."),
        h("div", { class: "row" },
          field("Partitions", h("input", { name: "partitions", type: "number", min: 1, max: 10000, placeholder: "default" })),
          field("Replicas", h("input", { name: "replicas", type: "number", min: 1, max: 100, placeholder: "default" }))),
        field("Configs", h("textarea", { name: "configs", rows: 3, class: "mono", spellcheck: "false", placeholder: "retention.ms=86400000" }),
          "One name=value per line; other configs use the broker defaults."),
      ],
      button: "Create",
      act: async (values) => {
        const configs = Object.fromEntries(values.configs.split("\n").filter((one) => one.trim()).map((one) => {
          const at = one.indexOf("=");
          if (at < 1) throw new Error(`Config line '${one}' must have the form name=value.`);
          return [one.slice(0, at).trim(), one.slice(at + 1).trim()];
        }));
        await post("topics", {
          name: values.name,
          partitionCount: Number(values.partitions),
          replicationFactor: Number(values.replicas),
          configs,
        });
        location.hash = `#/${path("topics", values.name)}`;
      },
    });
  }

  return {
    title: "Topics",
    calls: () => [listing(), `history/${listing()}`],
    view() {
      answer = app.body(listing()) ?? answer;
      const rates = now("MEASURE_RECORDS_IN");
      const sizes = now("MEASURE_SIZE");
      return [
        h("h1", {}, "Topics"),
        command(line(["topics", "--list", "-o", "wide"], app.address())),
        h("div", { class: "row tools" },
          h("input", { type: "search", "aria-label": "Search topics", placeholder: "Search (press /)", oninput: typed }),
          !app.about.readOnly && h("button", { type: "button", class: "main", onclick: create }, "Create topic")),
        app.refusal(listing()) && h("p", { class: "refused" }, app.refusal(listing())),
        answer && table({
          caption: "Topics",
          state: sorting,
          draw: app.draw,
          rows: answer.topics,
          key: (topic) => topic.name,
          empty: search ? `No topics match '${search}'.`
            : signedIn() ? "There are no topics that you are authorized to view." : "There are no topics yet.",
          columns: [
            { name: "Topic", of: (topic) => topic.name, show: (topic) => h("a", { class: "mono", href: `#/${path("topics", topic.name)}` }, topic.name) },
            { name: "Partitions", number: true, of: (topic) => topic.partitionSummary.partitionCount, show: (topic) => count(topic.partitionSummary.partitionCount) },
            { name: "Replicas", number: true, of: (topic) => topic.replicationFactor, show: (topic) => count(topic.replicationFactor) },
            { name: "Produced", number: true, of: (topic) => rates.get(topic.name), show: (topic) => perSecond(rates.get(topic.name)) },
            { name: "Size", number: true, title: "Size of one replica of each partition", of: (topic) => sizes.get(topic.name), show: (topic) => bytes(sizes.get(topic.name)) },
            { name: "Retention", title: "From the topic's overrides", show: (topic) => kept(topic.configs) },
            { name: "State", show: (topic) => trouble(topic.partitionSummary) || h("span", { class: "muted" }, "in sync") },
          ],
        }),
        tokenPager(tokens, answer?.nextPageToken, app.watch),
      ];
    },
  };
}

/** What a topic's own settings say about how long records stay. */
function kept(configs) {
  const ways = [];
  if (configs["cleanup.policy"]?.includes("compact")) ways.push("compacted");
  if (configs["retention.ms"]) ways.push(duration(Number(configs["retention.ms"])));
  if (Number(configs["retention.bytes"]) >= 0) ways.push(`${bytes(Number(configs["retention.bytes"]))} per partition`);
  return ways.join(", ") || h("span", { class: "muted" }, "broker default");
}

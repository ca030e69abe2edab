// Pages show values of a later version as unknown. In JSON, an enum value that the serving node does not know is a number.
// A view is plain data, so this needs neither a browser nor a cluster: node system-tests/console/newer-nodes.mjs
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { test } from "node:test";

const NEW = 999;

// Node.js loads .js files as modules only below a package.json that says so.
const scripts = mkdtempSync(`${tmpdir()}/kq-console-`);
process.on("exit", () => rmSync(scripts, { recursive: true }));
cpSync(new URL("../../broker-node/features/console/src/main/console/js", import.meta.url), scripts, { recursive: true });
writeFileSync(`${scripts}/package.json`, JSON.stringify({ type: "module" }));
globalThis.location = new URL("http://localhost/");

const load = (name) => import(`${scripts}/${name}.js`);
const texts = (view) => [view].flat(Infinity).filter(Boolean).flatMap((node) => (node.tag ? texts(node.children) : String(node)));
const text = (view) => texts(view).join("|");

/** An application whose every call has this response. */
const app = (response) => ({
  about: { readOnly: true }, body: () => response, refusal: () => undefined, parameters: () => ({}), address: () => "localhost:9092",
});

async function page(name, response, view = "default") {
  return text((await load(`pages/${name}`))[view](app(response), "name").view());
}

test("a finding of an unknown severity is a warning", async () => {
  const { headline } = await load("health");
  assert.equal(headline({ findings: [{ severity: NEW, problem: "what" }] }).level, "warn");
  assert.equal(headline({ findings: [{ severity: "HEALTH_SEVERITY_NOTE", problem: "what" }] }).level, "good");
});

test("an unknown permission is not Allow", async () => {
  const acl = { principal: "User:a", permission: NEW, operation: NEW, resourceType: NEW, resourceName: "r", patternType: NEW };
  assert.match(await page("acls", { acls: [acl] }), /User:a\|Unknown\|Unknown\|Unknown\|r\|Unknown/);
});

test("an unknown config source is not the default", async () => {
  const { configTable } = await load("configs");
  const shown = (source) => text(configTable(app({}), "", [{ name: "n", value: "v", source }], { state: {}, empty: "" }));
  assert.match(shown(NEW), /Unknown/);
  assert.match(shown("CONFIG_SOURCE_DEFAULT"), /Default/);
});

test("a client of an unknown protocol is listed, with its id as text", async () => {
  const client = {
    principal: "User:a", address: "10.0.0.7", clientId: "<b>", protocol: "later", software: "lib", softwareVersion: "1", connections: 1,
    receivedBytes: "0", sentBytes: "0", lastActiveMs: "0", producedTopics: ["t"], consumedTopics: [], moreTopics: false,
  };
  const shown = await page("clients", { clients: [client], truncated: false, incompleteNodeIds: [2], trackedSinceMs: "0" });
  assert.match(shown, /nodes 2 may be missing.*User:\|a\|10.0.0.7\|<b>\|lib\/1 \(later\)\|Produces \|t\|/);
});

test("an unknown directory state is a problem", async () => {
  const row = { broker: { id: 0, state: NEW, endpoints: [] }, directories: [{ path: "/data", state: NEW }] };
  assert.match(await page("brokers", { brokers: [row], moves: [], notes: [], progress: {} }), /Unknown.*\/data\|Unknown/);
});

test("a group of an unknown type is not a consumer group", async () => {
  const { typeOf } = await load("pages/groups");
  assert.deepEqual(["future", "streams", "consumer", ""].map((type) => typeOf({ type })), ["future", "Streams", "Consumer", "Consumer"]);
});

test("a streams group of an unknown status shows it beside its tasks", async () => {
  const { streamsTables, streamsWarnings } = await load("pages/streams-group");
  const member = { memberId: "m", processId: "p", endpoint: "", active: [{ subtopology: "0", partition: 1 }], standby: [] };
  const subtopology = { id: "0", taskCount: 2, sourceTopics: ["in"], repartitionTopics: [], changelogTopics: ["log"] };
  const streams = { status: "NEW_NAME", statusDetail: "", shutdownRequester: "", subtopologies: [subtopology], members: [member] };
  assert.match(text([streamsWarnings(streams), streamsTables(streams)]), /NEW_NAME.*m\|p\|–\|0_1\|none.*0\|2\|in\|log/);
});

test("users, transactions and mirrors are listed", async () => {
  assert.match(await page("users", { credentials: [{ user: "a", mechanism: NEW }] }), /a\|Unknown/);
  assert.match(await page("transactions", { transactions: [{ transactionalId: "t", state: NEW, startedAtMs: "-1" }] }, "transactions"), /t\|Unknown/);
  assert.match(await page("mirrors", { mirrors: [{ name: "m", state: "NEW_NAME", partitions: [], problems: [] }] }), /New name/);
});

test("schemas are shown", async () => {
  assert.match(await page("schemas", { subjects: [{ subject: "s", type: NEW }] }, "subjects"), /s\|UNKNOWN/);
  const version = { version: 1, state: NEW, definition: { type: NEW, text: "new syntax", references: [] } };
  const shown = await page("schemas", { version, versions: [version], effective: { compatibility: NEW } }, "subject");
  assert.match(shown, /Format\|UNKNOWN.*Compatibility\|UNKNOWN.*new syntax/);
});

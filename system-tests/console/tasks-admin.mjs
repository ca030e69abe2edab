// Groups, schemas, transactions, ACLs, quotas and broker settings.
import { claim, same, until } from "./claims.mjs";
import { HOSTILE } from "./cluster.mjs";
import { api, openTransaction, PAYMENT } from "./shop.mjs";

const committed = async (topic) => (await api("groups/billing")).offsets.filter((one) => one.topic === topic).map((one) => Number(one.offset));

async function reset(user, choices) {
  await user.open("Reset offsets…");
  await user.fill(choices);
  await user.open("Preview");
}

export async function groups(user) {
  await claim("a topic lists its groups with their lag in it", async () => {
    await user.visit("topics/payments/groups", "Examined 3 groups.");
    await user.shoot("topic-groups");
    return same((await user.rows()).map((row) => [row[0], row[3]]), [["billing", "3"], ["..", "1"]]);
  });
  await claim("offsets are reset by topic, partition, offset and time", async () => {
    await user.visit("groups/billing", "Committed");
    await reset(user, { topic: "log", partitions: "0, 2", target: "offset", value: "77" });
    await user.shoot("reset");
    await user.noteCommand();
    await user.confirm("Reset");
    const byOffset = await committed("log");
    await reset(user, { topic: "log", target: "time", value: "2023-11-14T22:14:20" });
    await user.confirm("Reset");
    return same([byOffset, await committed("log"), await committed("payments")], [[77, 10, 77], [20, 20, 20], [10, 10, 10]]);
  });
  await claim("a group is deleted, whatever its name", async () => {
    await user.visit("groups/--old", "Committed");
    await user.noteCommand();
    await user.visit("groups/..", "payments");
    await user.open("Delete…");
    await user.confirm("Delete");
    return same((await api("groups")).groups.map((one) => one.group), ["--old", "billing"]);
  });
}

export async function schemas(user) {
  const withField = (field) => JSON.stringify({ ...PAYMENT, fields: [...PAYMENT.fields, field] });
  await claim("a schema is registered only after a compatibility check", async () => {
    await user.visit("schemas/payments-value", "BACKWARD");
    await user.open("New version…");
    await user.fill({ text: withField({ name: "tip", type: "int" }) });
    await user.isRefused("Check compatibility", /not compatible[^]*tip/);
    await user.shoot("schema-incompatible");
    await user.fill({ text: withField({ name: "tip", type: "int", default: 0 }) });
    await user.open("Check compatibility");
    await user.confirm("Register");
    await user.content.locator(".diff ins", { hasText: "tip" }).waitFor();
    await user.shoot("subject");
  });
  await claim("a subject is created, configured and deleted", async () => {
    await user.visit("schemas", "Subject");
    await user.open("Register schema…");
    await user.fill({ subject: "a/b?c", type: "SCHEMA_FORMAT_JSON", text: '{"type":"object"}' });
    await user.open("Check compatibility");
    await user.confirm("Register");
    await user.open("Compatibility…");
    await user.fill({ level: "SCHEMA_COMPATIBILITY_FULL" });
    await user.confirm("Change");
    await user.sees("FULL");
    await user.open("Delete…");
    await user.fill({ scope: "all" });
    await user.confirm("Delete");
    return same((await api("subjects")).subjects.map((one) => one.subject), ["payments-value"]);
  });
}

export async function transactions(user) {
  await claim("an open transaction is shown and aborted", async () => {
    await openTransaction("enricher-1");
    await user.visit("transactions?open=true", "enricher-1");
    await user.noteCommand();
    await user.shoot("transactions");
    await user.visit("transactions/enricher-1", "Groupsenricher");
    await user.shoot("transaction");
    await user.open("Abort…");
    await user.confirm("Abort");
    await user.sees("Complete abort");
  });
}

async function addAcls(user, values) {
  await user.open("Add ACLs…");
  await user.fill(values);
}

export async function acls(user) {
  await claim("ACLs are added, filtered and deleted one by one", async () => {
    await user.visit("acls", "There are no ACLs.");
    await user.noteCommand();
    await addAcls(user, { principal: "bob", resourceName: "pay", patternType: "ACL_PATTERN_TYPE_PREFIXED", ACL_OPERATION_DESCRIBE: true, ACL_OPERATION_DESCRIBE_CONFIGS: true });
    await user.shoot("acl-dialog");
    await user.confirm("Add");
    for (const [type, resourceName] of [["GROUP", "billing"], ["SUBJECT", "payments-value"], ["TRANSACTIONAL_ID", "enricher-2"]]) {
      const operation = type === "SUBJECT" ? "ACL_OPERATION_READ" : "ACL_OPERATION_DESCRIBE";
      await addAcls(user, { principal: "User:bob", resourceType: `ACL_RESOURCE_TYPE_${type}`, resourceName, [operation]: true });
      await user.confirm("Add");
    }
    for (const host of ["10.0.0.7", ""]) {
      await addAcls(user, { principal: "User:carol", permission: "ACL_PERMISSION_DENY", resourceName: "*", host, ACL_OPERATION_WRITE: true });
      await user.confirm("Add");
    }
    await until("all are shown", async () => (await user.rows()).length === 7);
    await user.shoot("acls");
    await user.visit("acls?principal=User%3Acarol&resource=log", "10.0.0.7");
    await until("they are filtered", async () => (await user.rows()).length === 2);
    await user.open("Delete…", "Any");
    await user.confirm("Delete");
    return same((await api("acls?principal=User:carol")).acls.map((acl) => acl.host), ["10.0.0.7"]);
  });
}

export async function quotas(user) {
  await claim("quotas are added, changed and deleted", async () => {
    await user.visit("quotas", "There are no quotas.");
    await user.noteCommand();
    await user.open("Add quotas…");
    await user.fill({ userScope: "default", clientIdScope: "named", clientId: HOSTILE, producer_byte_rate: "1048576", request_percentage: "12.5" });
    await user.shoot("quota-dialog");
    await user.confirm("Add");
    await user.open("Edit…", "12.5%");
    await user.fill({ producer_byte_rate: "", controller_mutation_rate: "3" });
    await user.confirm("Save");
    await user.sees("3/s");
    await user.shoot("quotas");
    const [row] = await user.rows();
    await user.open("Delete…", "12.5%");
    await user.confirm("Delete");
    await user.sees("There are no quotas.");
    return same(row.slice(0, 7), ["Default", HOSTILE, "–", "–", "–", "12.5%", "3/s"]);
  });
}

export async function settings(user) {
  await claim("the balancer is paused", async () => {
    await user.visit("brokers", "Leaders");
    await user.page.getByRole("link", { name: "Balance", exact: true }).click();
    await user.open("Pause");
    await user.confirm("Pause");
    await user.sees(/Paused/);
  });
  const retention = async () => (await api("brokers/default/configs")).entries.find((entry) => entry.name === "log.retention").source;
  await claim("a broker setting that can delete records changes only after a confirmation", async () => {
    await user.visit("settings", "log.retention");
    await user.noteCommand();
    await user.open("Change…", /^log\.retention(?!\.)/);
    await user.fill({ value: "5000d" });
    await user.open("Change");
    const before = await retention();
    await user.confirm("Change anyway");
    await user.visit("settings/0?search=retention", "Broker settings");
    await user.content.locator(".badge", { hasText: "All brokers" }).first().waitFor();
    await user.shoot("settings");
    return same([before, await retention()], ["CONFIG_SOURCE_DEFAULT", "CONFIG_SOURCE_ALL_BROKERS"]);
  });
}

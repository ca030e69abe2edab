// The pages of a streams group and of the connected clients, in a browser, while a Kafka Streams application runs.
// check.sh runs it against its cluster.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { claim, failures, launch, same, until, WIDTHS } from "./claims.mjs";
import { HOSTILE, json, kq } from "./cluster.mjs";

const { ADMIN, CLASSES, KQ_BOOTSTRAP_SERVER, KQ_JAVA_HOME, SHOTS, STATE } = process.env;
const START_MILLIS = 90_000;

await kq(["topics", "--create", "--topic", "visits", "--partitions", "3"]);
await kq(["topics", "--create", "--topic", "counter-output"]);
await kq(["configs", "--alter", "--entity-type", "groups", "--entity-name", "counter", "--add-config", "streams.num.standby.replicas=1"]);
await kq(["produce", "--topic", "visits", "--producer-property", `client.id=${HOSTILE}`], "home\ncart\ncheckout\n");
const application = spawn(KQ_JAVA_HOME ? `${KQ_JAVA_HOME}/bin/java` : "java",
  ["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", CLASSES, "io.kq.system.harness.StreamsCounterMain", KQ_BOOTSTRAP_SERVER, "counter", "visits", STATE],
  { stdio: ["pipe", "ignore", "ignore"] });
const ended = once(application, "exit");

const browser = await launch();
const page = await browser.newPage({ viewport: WIDTHS.wide });
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));

const cellsOf = async (rows) => Promise.all((await rows.all()).map((row) => row.locator("td").allTextContents()));
const section = (title) => cellsOf(page.locator("section", { has: page.getByRole("heading", { name: title }) }).locator("tbody tr"));
const clients = () => cellsOf(page.getByRole("table", { name: "Clients" }).locator("tbody tr"));

/** Takes screenshots at both widths, and says whether the narrow page scrolls sideways. */
async function overflowsWhenNarrow(name) {
  await page.screenshot({ path: `${SHOTS}/${name}.png`, fullPage: true });
  await page.setViewportSize(WIDTHS.narrow);
  await page.screenshot({ path: `${SHOTS}/${name}-narrow.png`, fullPage: true });
  const overflows = await page.evaluate("document.documentElement.scrollWidth > innerWidth");
  await page.setViewportSize(WIDTHS.wide);
  return overflows;
}

await claim("a streams group's page has the tasks and the topology of kq groups --describe", async () => {
  await page.goto(`${ADMIN}/#/groups`);
  await page.locator("tr", { hasText: "Streams" }).getByRole("link", { name: "counter", exact: true }).click({ timeout: START_MILLIS });
  const tasks = async (column) => (await section("Tasks")).flatMap((row) => row[column].match(/\d+_\d+/g) ?? []).length;
  await until("six tasks and three standbys", async () => await tasks(3) === 6 && await tasks(4) === 3 &&
    (await section("Tasks")).every((row) => row[3].split(" ").length === 3), START_MILLIS);
  const { members, subtopologies } = (await json("groups", "--describe", "--group", "counter")).groups[0].streams;
  return same([await section("Tasks"), await section("Topology"), await overflowsWhenNarrow("streams-group")], [
    members.map((one) => [one.memberId, one.processId, "–", one.active.join(" "), one.standby.join(" ") || "none"]),
    subtopologies.map((one) => [one.id, String(one.taskCount), [...one.sourceTopics, ...one.repartitionTopics].join(""), one.changelogTopics.join("")]),
    false,
  ]);
});

await claim("a topic's clients are those of kq cluster clients, with their ids as text", async () => {
  await page.getByRole("link", { name: "Clients", exact: true }).click();
  await until("the application is listed", async () => (await clients()).some((row) => row[3].startsWith("apache-kafka-java/")));
  const isCutOff = await page.getByRole("table", { name: "Clients" }).evaluate((table) => table.offsetWidth > table.parentElement.clientWidth);
  const overflows = await overflowsWhenNarrow("clients");
  await page.getByPlaceholder("Topic name").fill("visits");
  let difference;
  await until("the page agrees", async () => {
    const listed = (await json("cluster", "clients", "--topic", "visits")).clients.map((one) => [one.principal, one.address, one.clientId]);
    difference = same((await clients()).map((row) => row.slice(0, 3)).sort(), listed.sort());
    return !difference;
  }).catch(() => { throw new Error(difference); });
  const rows = await clients();
  return same([rows.some((row) => row[2] === HOSTILE && row[4] === "Produces visits"), rows.some((row) => /Consumes .*visits/.test(row[4])), await page.locator("img").count(), isCutOff, overflows],
    [true, true, 0, false, false]);
});

await claim("a client that has ended is not among those connected now", async () => {
  await page.getByLabel("Period").selectOption("true");
  await until("only the application is left", async () => {
    const rows = await clients();
    return rows.length > 0 && rows.every((row) => row[2].startsWith("counter-"));
  });
  return same(errors, []);
});

await browser.close();
application.stdin.end();
await ended;
process.exit(failures() ? 1 : 0);

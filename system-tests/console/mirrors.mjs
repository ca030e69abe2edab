// The page of mirrors, the metrics of their alerts, and verify's progress. It starts two nodes, which end with this process.
import { spawn } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { claim, failures, launch, same, until, WIDTHS } from "./claims.mjs";
import { kq } from "./cluster.mjs";

const { DATA, KQ, PORT, SHOTS } = process.env;

async function startNode(name, port) {
  const address = (offset) => `127.0.0.1:${port + offset}`;
  writeFileSync(`${DATA}/${name}.conf`, `
node.id=0
data.dirs=${DATA}/${name}
listeners=${address(0)}
metadata.listener=${address(1)}
node.listener=${address(2)}
admin.listener=${address(3)}
coordination.shards=1
mirror.config.dir=${DATA}
mirror.sync.interval=500ms
`);
  const env = { ...process.env, KQ_LOG_DIR: `${DATA}/${name}-logs`, KQ_JVM_OPTS: "-XX:TieredStopAtLevel=1" };
  const child = spawn(KQ, ["server", "start", "--config", `${DATA}/${name}.conf`], { env, stdio: ["ignore", "pipe", "inherit"] });
  process.on("exit", () => child.kill("SIGKILL"));
  let output = "";
  child.stdout.on("data", (text) => { output += text; });
  await until(`the ${name} is ready`, () => output.includes(" ready "), 90_000);
  return { client: address(0), admin: `http://${address(3)}`, kq: (line, input) => kq(["-b", address(0), ...line.split(" ")], input) };
}

rmSync(DATA, { recursive: true, force: true });
mkdirSync(DATA, { recursive: true });
const [source, target, browser] = await Promise.all([startNode("source", Number(PORT)), startNode("target", Number(PORT) + 4), launch()]);
writeFileSync(`${DATA}/old.properties`, `bootstrap.servers=${source.client}\n`);
const page = await browser.newPage({ viewport: WIDTHS.wide });
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const row = (topic) => page.getByRole("table", { name: "Partitions of old" }).getByRole("row", { name: new RegExp(`^${topic} 0`) });

/** Waits for the state, end offset and lag of a topic's partition, or for the first of them. */
function shows(topic, ...wanted) {
  const difference = async () => same((await row(topic).locator("th, td").allTextContents()).slice(2, 2 + wanted.length), wanted);
  return until("they agree", async () => !(await difference()), 30_000).then(() => "", difference);
}

await claim("a new mirror appears with its offsets and lag", async () => {
  await page.goto(`${target.admin}/#/mirrors`);
  await page.getByText("There are no mirrors.").waitFor();
  await source.kq("produce orders --auto-create --partition 0", "a\nb\nc\n");
  await source.kq("produce payments --auto-create --partition 0", "a\n");
  await target.kq("mirror create old");
  return (await shows("orders", "Copying", "3", "0")) || shows("payments", "Copying", "1", "0");
});

await claim("a topic that the source has deleted stops alone, and says why", async () => {
  await source.kq("topics delete payments");
  const wrong = (await shows("payments", "Stopped")) || (await shows("orders", "Copying"));
  await page.screenshot({ path: `${SHOTS}/mirrors.png` });
  await row("payments").getByText("The source no longer has the partition.").waitFor();
  return wrong;
});

await claim("the metrics of both mirror alerts rise", async () => {
  for (const series of [/^kq_mirror_lag_seconds\{.*mirror="old".*\} [1-9]/m, /^kq_health_findings\{.*finding="mirror_stopped".*\} 1/m]) {
    await until(String(series), async () => series.test(await (await fetch(`${target.admin}/metrics`)).text()), 30_000);
  }
});

await claim("the page of mirrors fits a phone, and had no error", async () => {
  await page.setViewportSize(WIDTHS.narrow);
  await page.screenshot({ path: `${SHOTS}/mirrors-narrow.png` });
  return same([await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), errors], [false, []]);
});

await claim("kq mirror verify draws a progress bar on a terminal", async () => {
  await source.kq("produce orders --partition 0 --producer-property compression.type=none", `${"x".repeat(100_000)}\n`.repeat(200));
  const wrong = await shows("orders", "Copying", "203", "0");
  // Without a quota, the comparison would be over before the bar is drawn.
  await source.kq("configs --alter --entity-type clients --entity-name kq-mirror --add-config consumer_byte_rate=500000");
  const terminal = spawn("script", ["-qfc", `"$KQ" -b ${target.client} mirror verify old --topic orders`, "/dev/null"]);
  process.on("exit", () => terminal.kill());
  let shown = "";
  terminal.stdout.on("data", (text) => { shown += text; });
  return until("a partly filled bar", () => /\[#+ +\] \d+ of 203 offsets/.test(shown), 30_000).then(() => wrong, () => `it shows: ${shown}`);
});

await browser.close();
process.exit(failures() ? 1 : 0);

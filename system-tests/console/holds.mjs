// The held records on a topic's page, in a browser. check.sh runs it against a cluster that checks retention every second.
import { claim, failures, launch, same, until, WIDTHS } from "./claims.mjs";
import { json, kq, typed } from "./cluster.mjs";

const GROUP = "<img src=x> it's";
const holds = async () => (await json("topics", "--describe", "--topic", "reminders")).topics[0].partitions[0].holds ?? [];

await kq(["topics", "--create", "--topic", "reminders", "--partitions", "1", "--config", "retention.ms=100"]);
await kq(["produce", "--topic", "reminders", "--delay", "1h"], "call back\n");

const browser = await launch();
const page = await browser.newPage({ viewport: WIDTHS.wide });
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const row = page.getByRole("table", { name: "Holds by partition" }).locator("tbody tr");
const shownCommand = () => page.locator("section", { hasText: "Held records" }).locator(".command code").textContent();
const ADDRESS = ` -b ${process.env.KQ_BOOTSTRAP_SERVER}`;

/** What differs from `kq topics --describe`, once the page shows this holder. */
async function difference(holder) {
  await row.filter({ hasText: holder }).waitFor();
  const [{ offset, bytes, release }] = await holds();
  return same([...await row.locator("td").allTextContents(), await shownCommand()], [holder, "retention", String(offset), `${bytes} B`, release + ADDRESS]);
}

await claim("an unclaimed job's hold is that of kq topics --describe", async () => {
  await page.goto(`${process.env.ADMIN}/#/topics/reminders`);
  return difference("unclaimed jobs");
});

await claim("a holding group's name is shown as text, also on a narrow page", async () => {
  await kq(["configs", "--alter", "--entity-type", "groups", "--entity-name", GROUP, "--add-config", "share.delivery.delay.ms=0"]);
  await kq(["groups", "--reset-offsets", "--share", "--group", GROUP, "--topic", "reminders", "--to-earliest", "--execute"]);
  const wrong = await difference(`share group ${GROUP}`);
  await page.screenshot({ path: `${process.env.SHOTS}/holds.png`, fullPage: true });
  await page.setViewportSize(WIDTHS.narrow);
  const tooWide = await page.evaluate("document.documentElement.scrollWidth > innerWidth");
  return wrong || same([await page.locator("img").count(), tooWide], [0, false]);
});

await claim("the command that the page shows releases the hold", async () => {
  const line = await shownCommand();
  if (!line.endsWith(ADDRESS)) return `it names no cluster: ${line}`;
  const exitCode = await typed(line);
  await row.waitFor({ state: "detached" });
  await until("no hold is left", async () => (await holds()).length === 0);
  return same([exitCode, errors], [0, []]);
});

await browser.close();
process.exit(failures() ? 1 : 0);

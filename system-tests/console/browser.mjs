// Opens every page of the console and holds it to what the command line says. Started by check.sh.
import { mkdirSync } from "node:fs";
import { WIDTHS, claim, failures, launch, same, until } from "./claims.mjs";
import { HOSTILE, fill, json, kill, kq, tell, typed, write } from "./cluster.mjs";

const { ADMIN, SHOTS, STORY } = process.env;
mkdirSync(SHOTS, { recursive: true });
const PAGES = {
  overview: "#/",
  topics: "#/topics",
  topic: "#/topics/orders",
  messages: "#/topics/orders/messages",
  groups: "#/groups",
  group: "#/groups/billing",
  brokers: "#/brokers",
  quorum: "#/quorum",
};

/** Beside charts there are others, folded up. */
const TABLE = "#content table:not(details table)";

const problems = [];

async function open(browser, width, colorScheme) {
  const context = await browser.newContext({ viewport: WIDTHS[width], colorScheme, locale: "en-US" });
  const page = await context.newPage();
  page.setDefaultTimeout(15_000);
  page.on("console", (message) => { if (message.type() === "error") problems.push(`${page.url()}: ${message.text()}`); });
  page.on("pageerror", (error) => problems.push(`${page.url()}: ${error.stack}`));
  page.on("request", (request) => { if (!request.url().startsWith(`${ADMIN}/`)) problems.push(`asked ${request.url()}`); });
  await page.goto(ADMIN);
  return page;
}

const go = async (page, name) => {
  await page.goto(`${ADMIN}/${PAGES[name]}`);
  await page.waitForSelector(TABLE);
};

/** The texts of the first table's cells in the named columns. */
const cells = (page, ...columns) => page.$eval(TABLE, (table, wanted) => {
  const names = [...table.querySelectorAll("thead th")].map((th) => th.textContent.replace(/ [↑↓]$/, ""));
  return [...table.querySelectorAll("tbody tr")].map((row) => wanted.map((name) => row.children[names.indexOf(name)].textContent));
}, columns);

const number = (text) => Number(text.replaceAll(",", ""));

async function tables(page) {
  await claim("the topics are those of kq topics --list", async () => {
    await go(page, "topics");
    const { topics } = await json("topics", "--list");
    return same(await cells(page, "Topic", "Partitions", "Replicas"),
      topics.map((one) => [one.name, String(one.partitionCount), String(one.replicationFactor)]));
  });
  await claim("the map of a topic is that of kq topics --describe", async () => {
    await go(page, "topic");
    const [topic] = (await json("topics", "--describe", "--topic", "orders")).topics;
    const letter = (partition, id) => (partition.leader === id ? "L" : partition.isr.includes(id) ? "S" : "?");
    const map = await page.$$eval(".map tbody tr", (rows) => rows.map((row) =>
      [...row.querySelectorAll(".cell")].map((cell) => cell.querySelector("[aria-hidden]")?.textContent ?? "")));
    return same(map, topic.partitions.map((one) => [0, 1, 2].map((id) => letter(one, id))));
  });
  await claim("a group's lag is that of kq groups --describe", async () => {
    await go(page, "group");
    const [group] = (await json("groups", "--describe", "--group", "billing")).groups;
    const wanted = group.partitions.map((one) => [one.partition, one.currentOffset, one.logEndOffset, one.lag]);
    await until("offsets are there", async () => (await cells(page, "Lag")).every(([lag]) => lag !== "–"));
    const seen = (await cells(page, "Partition", "Committed", "End", "Lag")).map((row) => row.map(number));
    return same(seen.sort((a, b) => a[0] - b[0]), wanted);
  });
}

async function records(page) {
  await claim("a record is found by its key", async () => {
    await go(page, "messages");
    await page.getByLabel("Search").fill("customer-42");
    await page.getByRole("button", { name: "Show" }).click();
    await until("only those are shown", async () => (await page.locator(".status").textContent()).includes("21 matches"));
    const rows = await cells(page, "Key", "Value");
    return rows.length === 21 && rows.every(([key, value]) => key === "customer-42" && JSON.parse(value).order % 97 === 42) ? "" : `found ${rows.length}`;
  });
  await claim("what is opened is laid out as JSON", async () => {
    await page.locator(".records button").first().click();
    await page.screenshot({ path: `${SHOTS}/record.png` });
    return (await page.locator(".opened pre").last().textContent()).startsWith('{\n  "order": ') ? "" : "it is not";
  });
  await claim("values of strangers are text, and nothing else", async () => {
    await page.goto(`${ADMIN}/#/topics/payments/messages`);
    await page.locator(".records tbody tr", { hasText: "plain text" }).waitFor();
    const values = (await cells(page, "Value")).flat();
    return values.includes(HOSTILE) && !(await page.$("#content img")) ? "" : `seen ${values}`;
  });
  await claim("a header line without '=' is rejected, not dropped", async () => {
    await page.getByRole("button", { name: "Produce…" }).click();
    await page.locator("[name=key]").fill("by hand");
    await page.locator("[name=value]").fill("hello");
    await page.locator("[name=headers]").fill("trace-id: 42");
    await page.getByRole("button", { name: "Produce", exact: true }).click();
    await page.locator("dialog .refused", { hasText: "Header line 'trace-id: 42' has no '='" }).waitFor();
  });
  await claim("typed text survives an update of the page", async () => same(await page.locator("[name=key]").inputValue(), "by hand"));
  await claim("a record that is written by hand is there", async () => {
    await page.locator("[name=headers]").fill("");
    await page.getByRole("button", { name: "Produce", exact: true }).click();
    await page.locator(".records tbody tr", { hasText: "by hand" }).waitFor();
  });
}

/** Of the canvas: how many pixels have anything on them, and all of them. */
const picture = (page) => page.$eval(".plot canvas", (canvas) => {
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  let painted = 0;
  for (let i = 3; i < data.length; i += 4) painted += data[i] > 0 ? 1 : 0;
  return { painted, all: canvas.toDataURL() };
});

async function changes(page) {
  await claim("lag over time is drawn, and goes on", async () => {
    await go(page, "group");
    await until("something is drawn", async () => (await page.$(".plot canvas")) && (await picture(page)).painted > 500);
    const lag = () => page.$eval(".facts .lag", (element) => Number(element.textContent.replaceAll(",", "")));
    const [before, drawn] = [await lag(), await picture(page)];
    await write(3000);
    await until("the number grows", async () => (await lag()) === before + 3000);
    await until("the line grows", async () => (await picture(page)).all !== drawn.all);
  });
  await claim("a group is set back, after it was shown what that does", async () => {
    await page.getByRole("button", { name: "Reset offsets…" }).click();
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("button", { name: "Reset", exact: true }).waitFor();
    const [before] = (await json("groups", "--describe", "--group", "billing")).groups;
    if (before.partitions.every((one) => one.currentOffset === 0)) return "it was done before it was asked for";
    const line = await page.locator("dialog .command code").last().textContent();
    await page.getByRole("button", { name: "Reset", exact: true }).click();
    await page.locator("dialog").first().waitFor({ state: "detached" });
    const [after] = (await json("groups", "--describe", "--group", "billing")).groups;
    if (!after.partitions.every((one) => one.currentOffset === 0)) return "it was not done";
    return same(await typed(line), 0);
  });
  await claim("a topic is made by the keyboard alone", async () => {
    await page.keyboard.press("g");
    await page.keyboard.press("t");
    await page.getByRole("button", { name: "Create topic" }).focus();
    await page.keyboard.press("Enter");
    await page.keyboard.type("typed.topic");
    await page.keyboard.press("Enter");
    await page.waitForURL(/#\/topics\/typed\.topic$/);
    await page.waitForSelector(".map tbody tr");
  });
}

async function commands(page) {
  await claim("each page's command works as it stands there", async () => {
    const lines = new Set();
    for (const name of Object.keys(PAGES)) {
      await go(page, name);
      for (const line of await page.$$eval(".command code", (all) => all.map((one) => one.textContent))) lines.add(line);
    }
    const wrong = [];
    for (const line of lines) {
      const code = await typed(line);
      if (code !== 0) wrong.push(`${line}: ${code}`);
    }
    return wrong.join("\n") || (lines.size < 8 ? `only ${lines.size}` : "");
  });
}

async function pictures(browser) {
  for (const width of Object.keys(WIDTHS)) {
    for (const scheme of ["light", "dark"]) {
      const page = await open(browser, width, scheme);
      await claim(`all pages fit, ${width} and ${scheme}`, async () => {
        const wrong = [];
        for (const name of Object.keys(PAGES)) {
          await go(page, name);
          await page.waitForTimeout(300);
          const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
          if (over > 0) wrong.push(`${name} is ${over} px too wide`);
          await page.screenshot({ path: `${SHOTS}/${name}-${width}-${scheme}.png`, fullPage: true });
        }
        return wrong.join("\n");
      });
      await page.context().close();
    }
  }
}

/** What is asked before something is changed. */
async function dialogs(browser) {
  const page = await open(browser, "narrow", "dark");
  await claim("questions fit a telephone", async () => {
    await go(page, "topics");
    await page.getByRole("button", { name: "Create topic" }).click();
    await page.screenshot({ path: `${SHOTS}/dialog-create.png` });
    await go(page, "group");
    await page.reload();
    await page.getByRole("button", { name: "Reset offsets…" }).click();
    await page.screenshot({ path: `${SHOTS}/dialog-reset.png` });
    await page.getByLabel("Reset to").selectOption("latest");
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("button", { name: "Reset", exact: true }).waitFor();
    await page.screenshot({ path: `${SHOTS}/dialog-preview.png` });
    const over = await page.$$eval("dialog", (all) => Math.max(...all.map((one) => one.scrollWidth - one.clientWidth)));
    return over > 0 ? `${over} px too wide` : "";
  });
  await claim("a long name leaves room for other columns on a telephone", async () => {
    const name = "n".repeat(200);
    await kq(["topics", "--create", "--topic", name]);
    try {
      await go(page, "topics");
      await page.reload();
      await page.getByRole("link", { name }).waitFor();
      const box = await page.getByRole("columnheader", { name: "Partitions" }).boundingBox();
      return box && box.x + box.width <= WIDTHS.narrow.width ? "" : `the second column starts at ${box?.x} px`;
    } finally {
      await kq(["topics", "--delete", "--topic", name]);
    }
  });
  await page.context().close();
}

async function death(page) {
  await claim("a node that dies is told of within ten seconds, on every page", async () => {
    await go(page, "topics");
    const calm = await page.locator("#banner").textContent();
    if (calm) return `there was a banner already: ${calm}`;
    kill(2);
    const took = await until("there is a banner", async () => (await page.locator("#banner").textContent()).includes("Broker 2 is down."), 10_000);
    console.log(`     after ${took} ms`);
    await go(page, "overview");
    // Until the elections are over, a partition or shard without a leader is the worse finding.
    await until("it is the headline", async () => (await page.locator("h1").textContent()) === "Broker 2 is down.");
    await page.screenshot({ path: `${SHOTS}/overview-down.png`, fullPage: true });
  });
}

/** The pictures of docs/operate/console.md. */
async function story(browser) {
  const end = await tell();
  for (const [name, scheme, height] of [["overview", "light", 680], ["group", "dark", 800]]) {
    const page = await open(browser, "wide", scheme);
    await page.setViewportSize({ width: 1280, height });
    await go(page, name);
    await until("something is drawn", async () => (await page.$(".plot canvas")) && (await picture(page)).painted > 500);
    await page.screenshot({ path: `${SHOTS}/docs-${name}.png` });
    await page.context().close();
  }
  end();
}

const browser = await launch();
try {
  await fill();
  if (STORY) {
    await story(browser);
    process.exit(0);
  }
  const page = await open(browser, "wide", "light");
  await tables(page);
  await records(page);
  await changes(page);
  await commands(page);
  await pictures(browser);
  await dialogs(browser);
  await death(page);
  await claim("no page had an error or asked anybody else", () => problems.slice(0, 10).join("\n"));
} finally {
  await browser.close();
}
process.exit(failures() ? 1 : 0);

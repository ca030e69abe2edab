// The console's schema pages and decoded records, in a browser. check.sh runs it against its cluster.
import { claim, failures, launch, same, until, WIDTHS } from "./claims.mjs";
import { HOSTILE, kq, typed } from "./cluster.mjs";

const SUBJECT = "parcels-value";
const fields = [{ name: "id", type: "long" }, { name: "note", type: "string" }];
const register = (all) => kq(["schemas", "register", "--subject", SUBJECT, "--type", "avro", "--file", "-"],
  JSON.stringify({ type: "record", name: "Parcel", doc: HOSTILE, fields: all }));

await kq(["topics", "--create", "--topic", "parcels", "--partitions", "1"]);
await register(fields);
await kq(["produce", "--topic", "parcels", "--value-subject", SUBJECT], `${JSON.stringify({ id: 7, note: HOSTILE })}\n`);
await register([...fields, { name: "weight", type: "int", default: 0 }]);

const browser = await launch();
const page = await browser.newPage({ viewport: WIDTHS.wide });
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const added = async () => (await page.locator(".diff ins").allTextContents()).join("\n");

await claim("the schemas page lists a subject with its latest version", async () => {
  await page.goto(`${process.env.ADMIN}/#/schemas`);
  await page.getByRole("link", { name: SUBJECT }).waitFor();
  await page.screenshot({ path: `${process.env.SHOTS}/schemas.png` });
  return same(await page.locator("tbody tr", { hasText: SUBJECT }).locator("td").allTextContents(), [SUBJECT, "AVRO", "2", "2"]);
});

await claim("a subject shows what its latest version added", async () => {
  await page.getByRole("link", { name: SUBJECT }).click();
  await until("the added field", async () => (await added()).includes('"weight"'));
  await page.screenshot({ path: `${process.env.SHOTS}/schema-diff.png` });
  return (await added()).includes('"note"') && "an unchanged field is shown as added";
});

await claim("the subject's command works as shown", async () => same(await typed(await page.locator(".command code").textContent()), 0));

await claim("a new version appears without a reload", async () => {
  await register([...fields, { name: "express", type: "boolean", default: false }]);
  await until("the next added field", async () => (await added()).includes('"express"'));
});

await claim("the first version has no differences", async () => {
  await page.locator("select").first().selectOption("1");
  await until("a plain schema", async () => (await page.locator(".diff span").count()) > 0 && (await added()) === "");
});

await claim("a record is decoded with the schema that it was written with", async () => {
  await page.goto(`${process.env.ADMIN}/#/topics/parcels/messages`);
  await page.locator("tr.record").waitFor();
  await page.screenshot({ path: `${process.env.SHOTS}/schema-decoded.png` });
  return same(JSON.parse(await page.locator("tr.record td").last().textContent()), { id: 7, note: HOSTILE });
});

await claim("schemas and decoded records are shown as text, without errors", async () =>
  same([await page.locator("main img").count(), errors], [0, []]));

await browser.close();
process.exit(failures() ? 1 : 0);

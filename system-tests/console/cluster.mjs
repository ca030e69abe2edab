// The cluster that the browser looks at, by the command line.
import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";

const run = promisify(execFile);

/** What `kq` prints; `input` is its standard input. */
export async function kq(args, input = "") {
  const process = run(globalThis.process.env.KQ, args, { maxBuffer: 1 << 26 });
  process.child.stdin.end(input);
  return (await process).stdout;
}

export const json = async (...args) => JSON.parse(await kq([...args, "-o", "json"]));

/** A line as the console shows it, typed into a shell; its exit code. */
export async function typed(line) {
  const env = { ...process.env };
  delete env.KQ_BOOTSTRAP_SERVER;
  try {
    await run("bash", ["-c", 'kq() { "$KQ" "$@"; }; eval "$0"', line], { env, maxBuffer: 1 << 26 });
    return 0;
  } catch (failure) {
    return `${failure.code}: ${failure.stderr}`;
  }
}

/** What must be shown as it is, wherever it comes from. */
export const HOSTILE = `<img src=x onerror="document.title='owned'">`;

/** Topics, records and groups as a small shop has them. */
export async function fill() {
  await Promise.all([
    kq(["topics", "--create", "--topic", "orders", "--partitions", "6"]),
    kq(["topics", "--create", "--topic", "payments", "--partitions", "3", "--config", "retention.ms=86400000"]),
    kq(["topics", "--create", "--topic", "customers", "--partitions", "3", "--config", "cleanup.policy=compact"]),
  ]);
  const orders = Array.from({ length: 2000 }, (_, i) =>
    `customer-${i % 97}:${JSON.stringify({ order: i, items: [{ sku: `A-${i % 13}`, count: 1 + (i % 4) }], total: 9.5 + (i % 50) })}`);
  await kq(["produce", "--topic", "orders", "--key-separator", ":"], `${orders.join("\n")}\n`);
  await kq(["produce", "--topic", "payments"], `${HOSTILE}\nplain text\n`);
  await kq(["consume", "--topic", "orders", "--group", "billing", "--from-beginning", "--max-messages", "1200"]);
  await kq(["consume", "--topic", "payments", "--group", "ledger", "--from-beginning", "--until-end"]);
}

/** More orders, which nobody reads. */
export const write = (count) =>
  kq(["produce", "--topic", "orders", "--key-separator", ":"], `${Array.from({ length: count }, (_, i) => `late-${i}:{}`).join("\n")}\n`);

/** Three minutes in which orders come, and billing stalls for a part of them: something to draw. */
export async function tell() {
  const wait = (seconds) => new Promise((resolve) => { setTimeout(resolve, seconds * 1000); });
  const start = (...args) => spawn(process.env.KQ, args, { stdio: "ignore" });
  const bill = () => start("consume", "--topic", "orders", "--group", "billing");
  const orders = start("perf", "produce", "--topic", "orders", "--num-records", "2000000", "--record-size", "300", "--throughput", "5000");
  let billing = bill();
  await wait(70);
  billing.kill();
  await wait(45);
  billing = bill();
  await wait(40);
  return () => [orders, billing].forEach((one) => one.kill());
}

/** Takes a node away as roughly as it goes. */
export function kill(node) {
  const state = readFileSync(`${process.env.DATA}/dev.properties`, "utf8");
  process.kill(Number(state.match(new RegExp(`^node\\.${node}\\.pid=(\\d+)$`, "m"))[1]), "SIGKILL");
}

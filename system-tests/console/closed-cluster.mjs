// A node as docs/deploy/security.md closes it, with its console off loopback: TLS, tokens, ACLs.
import { spawn } from "node:child_process";
import { createPrivateKey, sign } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "playwright-core";
import { until } from "./claims.mjs";
import { kq } from "./cluster.mjs";

const home = process.env.DATA;
export const certs = `${home}/kq-certs`;
export const port = Number(process.env.PORT);

/** Certificates count for localhost. */
export const ADMIN = `https://localhost:${port + 3}`;

const SETTINGS = {
  "node.id": 0,
  "data.dirs": `${home}/data`,
  listeners: `127.0.0.1:${port}`,
  "metadata.listener": `127.0.0.1:${port + 1}`,
  "node.listener": `127.0.0.1:${port + 2}`,
  "admin.listener": `0.0.0.0:${port + 3}`,
  "tls.ca": `${certs}/ca.pem`,
  "tls.cert": `${certs}/node-0.pem`,
  "tls.key": `${certs}/node-0.key`,
  "tls.client.auth": "requested",
  "authorization.enabled": true,
  "super.users": "User:admin",
};

const TOKENS = { "auth.jwks.file": `${certs}/jwks.json`, "auth.jwt.issuer": "kq-test-authority", "auth.jwt.audience": "kq" };

/** Starts a node with further settings. `credentials` are options of kq certs dev. It ends with this process. */
export async function startNode(settings, credentials) {
  rmSync(home, { recursive: true, force: true });
  mkdirSync(home, { recursive: true });
  await kq(["certs", "dev", "--dir", certs, "--nodes", "1", ...credentials]);
  writeFileSync(`${home}/kq.properties`, Object.entries({ ...SETTINGS, ...settings }).map(([key, value]) => `${key}=${value}\n`).join(""));
  const node = spawn(process.env.KQ, ["server", "start", "--config", `${home}/kq.properties`],
    { env: { ...process.env, KQ_LOG_DIR: `${home}/logs` }, stdio: ["ignore", "pipe", "inherit"] });
  process.on("exit", () => node.kill("SIGKILL"));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
  let said = "";
  node.stdout.on("data", (text) => { said += text; });
  await until("the node is ready", () => said.includes(" ready "), 60_000);
  Object.assign(process.env, { KQ_BOOTSTRAP_SERVER: `127.0.0.1:${port}`, KQ_TLS_CA: `${certs}/ca.pem` });
}

/** Starts one that accepts tokens, with two topics of which bob may read one. */
export async function start() {
  await startNode(TOKENS, ["--token", "admin", "--token", "bob"]);
  process.env.KQ_TOKEN_FILE = `${certs}/token-admin.jwt`;
  await Promise.all([
    kq(["acls", "--add", "--allow-principal", "User:bob", "--consumer", "--topic", "orders", "--group", "billing"]),
    fill(),
  ]);
}

/** By the console's API: a command takes a second of its own. */
async function fill() {
  const api = await request.newContext({
    ignoreHTTPSErrors: true,
    extraHTTPHeaders: { Authorization: `Bearer ${token("admin").trim()}` },
  });
  const post = async (target, data) => {
    const answer = await api.post(`${ADMIN}/api/v1/${target}`, { data });
    if (!answer.ok()) throw new Error(`${target}: ${await answer.text()}`);
  };
  await post("topics", { name: "payroll" });
  await post("topics", { name: "orders" });
  await post("topics/orders/records", { records: [{ value: Buffer.from("first order").toString("base64") }] });
  await api.dispose();
}

/** Of somebody whom `kq certs dev` gave one. */
export const token = (name) => readFileSync(`${certs}/token-${name}.jwt`, "utf8");

const text = (part) => Buffer.from(part).toString("base64url");

/** The same with other claims: signed by the same key, or with the signature that it had. */
export function changed(name, claims, signed) {
  const [header, body, signature] = token(name).trim().split(".");
  const said = `${header}.${text(JSON.stringify({ ...JSON.parse(Buffer.from(body, "base64url")), ...claims }))}`;
  if (!signed) return `${said}.${signature}`;
  const key = createPrivateKey({ key: Buffer.from(readFileSync(`${certs}/jwks.key`, "utf8"), "base64"), format: "der", type: "pkcs8" });
  return `${said}.${text(sign("sha256", Buffer.from(said), { key, dsaEncoding: "ieee-p1363" }))}`;
}

// Asks the node. All answers are the messages of kq's .proto files in protobuf's JSON.
import { toBase64 } from "./format.js";

/** The path under which a proxy serves the console; usually empty. Another prefix may lead to another cluster. */
const PREFIX = location.pathname.replace(/\/[^/]*$/, "");
const ROOT = "api/v1/";

/** Why the node refused, or did not answer. */
export class Refusal extends Error {
  constructor(status, error) {
    super(error.message || `the node returned HTTP ${status}`);
    this.status = status;
    this.reason = error.reason ?? "";
  }
}

/** Where this tab keeps its token or session, which is gone with the tab. A password is never stored. */
const CREDENTIALS = `kq-authorization${PREFIX}`;
const USER = `kq-user${PREFIX}`;
/** Of a single sign-on: its refresh token, and when to use it. */
const RENEWAL = `kq-renewal${PREFIX}`;
const WARNING = `kq-warning${PREFIX}`;
const RENEWED_EVENT = "kq-renewed";

const credentials = () => sessionStorage.getItem(CREDENTIALS);
export const signedIn = () => credentials() !== null;
export const userName = () => sessionStorage.getItem(USER);
export const signInWarning = () => sessionStorage.getItem(WARNING);

/** Has the node end the session, which revokes its copies. The tab forgets it even if the node cannot be reached. */
function endSession() {
  if (renewal()) oidc("revoke", { refreshToken: renewal().refreshToken }).catch(() => {});
  if (!credentials()?.startsWith("Session ")) return;
  ask("session/delete", { method: "POST", headers: headers({ "Content-Type": "application/json" }), keepalive: true }).catch(() => {});
}

/** @returns {Promise<string>} why copies of a single sign-on's ID token stay valid; otherwise empty */
export async function signOut() {
  const authorization = credentials();
  endSession();
  forgetCredentials();
  if (!authorization?.startsWith("Oidc ")) return "";
  return oidc("sign-out", { authorization }).then(() => "", (failure) => (failure.status === 401 ? "" : failure.message));
}

export function forgetCredentials() {
  sessionStorage.removeItem(CREDENTIALS);
  sessionStorage.removeItem(USER);
  sessionStorage.removeItem(WARNING);
  sessionStorage.removeItem(RENEWAL);
}

/** One step of a single sign-on. */
export function oidc(step, message) {
  return ask(`oidc/${step}`, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(message), keepalive: true });
}

export function keepOidcSession({ authorization, user, expiresInSeconds, refreshToken, warning = "" }) {
  sessionStorage.setItem(WARNING, warning);
  sessionStorage.setItem(CREDENTIALS, authorization);
  sessionStorage.setItem(USER, user);
  if (refreshToken) scheduleRenewal(refreshToken, expiresInSeconds * 1000 * 0.75);
}

const renewal = () => JSON.parse(sessionStorage.getItem(RENEWAL));
const scheduleRenewal = (refreshToken, delayMs) =>
  sessionStorage.setItem(RENEWAL, JSON.stringify({ refreshToken, dueAt: Date.now() + Math.max(delayMs, 1000) }));

/** Requests share one renewal, because a provider may end the session when a refresh token is used twice. */
let renewing = null;

/** Renews a single sign-on whose ID token expires soon. Never fails: without a renewal, the token expires. */
export async function renewIfDue() {
  const due = renewal();
  if (due && due.dueAt <= Date.now()) await (renewing ??= renew(due.refreshToken).finally(() => { renewing = null; }));
}

async function renew(refreshToken) {
  const result = await oidc("refresh", { refreshToken }).catch((failure) => failure);
  if (renewal()?.refreshToken !== refreshToken) return; // signed out meanwhile
  if (result.authorization) {
    keepOidcSession({ ...result, refreshToken: result.refreshToken || refreshToken });
    document.dispatchEvent(new Event(RENEWED_EVENT));
  } else if (result.status === 401) {
    sessionStorage.removeItem(RENEWAL);
  } else {
    scheduleRenewal(refreshToken, RETRY_MAX_MS);
  }
}

/** Has the node look at a token as it was pasted, and keeps it if it holds. */
export async function signInWithToken(pasted) {
  const token = pasted.replace(/^\s*Bearer\s/i, "").replace(/\s/g, "");
  if (!/^[\w.~+/=-]+$/.test(token)) throw new Error("This is not a valid token: it contains invalid characters.");
  const authorization = `Bearer ${token}`;
  await ask("cluster", { headers: { Authorization: authorization } });
  signOut();
  sessionStorage.setItem(CREDENTIALS, authorization);
}

/** Exchanges the password for a session. */
export async function signInWithPassword(user, password) {
  if (user.includes(":")) throw new Error("A user name with ':' cannot sign in over HTTP.");
  const { authorization } = await ask("session", {
    method: "POST",
    headers: { "Content-Type": "application/json", Authorization: `Basic ${toBase64(`${user}:${password}`)}` },
  });
  signOut();
  sessionStorage.setItem(CREDENTIALS, authorization);
  sessionStorage.setItem(USER, user);
}

/** Exchanges a Kerberos ticket, which the browser adds when the node asks for one, for a session. */
export async function signInWithTicket() {
  const { authorization } = await ask("session", { method: "POST", headers: { "Content-Type": "application/json" } });
  signOut();
  sessionStorage.setItem(CREDENTIALS, authorization);
}

function headers(more) {
  return signedIn() ? { ...more, Authorization: credentials() } : more;
}

/** A path of parts, each of which may hold anything. */
export function path(...parts) {
  return parts.map(encodeURIComponent).join("/");
}

/** Parameters that have a value. */
export function query(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== "" && value !== undefined && value !== null);
  return given.length ? `?${new URLSearchParams(given)}` : "";
}

async function answer(response) {
  const body = await response.json().catch((failure) => {
    if (response.ok) throw failure;
    return {};
  });
  if (!response.ok) throw new Refusal(response.status, body.error ?? {});
  return body;
}

/** A browser removes the names "." and ".." from a path, so they travel as a parameter. */
function url(target) {
  const dots = target.match(/^(\w+)\/(\.\.?)(\/[^?]*)?(?:\?(.*))?$/);
  return ROOT + (dots ? `${dots[1]}/-${dots[3] ?? ""}?name=${dots[2]}&${dots[4] ?? ""}` : target);
}

async function ask(target, options) {
  let response;
  try {
    // Shows the node that this is its own page, also where a proxy replaces Host.
    response = await fetch(url(target), { ...options, headers: { ...options.headers, "Kq-Console": "1" } });
  } catch {
    options.signal?.throwIfAborted();
    throw new Refusal(0, { message: "the node is not responding" });
  }
  return answer(response);
}

/**
 * @param {string} target
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>}
 */
export async function get(target, signal) {
  await renewIfDue();
  return ask(target, { headers: headers({}), signal });
}

/**
 * @param {string} target
 * @param {object} [message]
 * @returns {Promise<any>}
 */
export async function post(target, message) {
  await renewIfDue();
  return ask(target, {
    method: "POST",
    headers: headers({ "Content-Type": "application/json" }),
    body: JSON.stringify(message ?? {}),
  });
}

const RETRY_FIRST_MS = 500;
const RETRY_MAX_MS = 8000;

/**
 * Has the node answer the same calls whenever their answers change.
 *
 * onAnswer(index, status, body) for each; onLink(refusal) when the connection is lost, onLink(null) when it is there.
 * Returns what ends it. Nobody is watched for while the page is hidden: a browser has few connections to one node.
 */
export function watch(calls, onAnswer, onLink) {
  let current = null;
  let ended = false;
  let retry = RETRY_FIRST_MS;
  let timer = 0;

  async function run(control) {
    const target = `${ROOT}watch?${calls.map((call) => `call=${encodeURIComponent(call)}`).join("&")}`;
    try {
      await renewIfDue();
      const response = await fetch(target, { headers: headers({}), signal: control.signal });
      if (!response.ok) await answer(response);
      onLink(null);
      retry = RETRY_FIRST_MS;
      await read(response.body.getReader(), control);
      throw new Refusal(0, { message: "the node closed the connection" });
    } catch (failure) {
      if (control.signal.aborted) return;
      onLink(failure instanceof Refusal ? failure : new Refusal(0, { message: "the node is not responding" }));
      // Too many watch: who comes later still sees how things are, only not at once when they change.
      if (failure.status === 503) calls.forEach(askOnce);
      timer = setTimeout(start, retry);
      retry = Math.min(RETRY_MAX_MS, retry * 2);
    }
  }

  async function askOnce(call, index) {
    const [status, body] = await get(call).then((found) => [200, found], (refusal) => [refusal.status, { error: refusal }]);
    if (status && !ended) onAnswer(index, status, body);
  }

  async function read(reader, control) {
    const decoder = new TextDecoder();
    let rest = "";
    for (;;) {
      const { done, value } = await reader.read();
      // After the computer has slept, the stream may report an expiry that a renewal repairs.
      await renewIfDue();
      if (done || control.signal.aborted) return;
      rest += decoder.decode(value, { stream: true });
      const events = rest.split("\n\n");
      rest = events.pop();
      for (const event of events) {
        if (event.startsWith("data: ")) {
          const { call, status, body } = JSON.parse(event.slice(6));
          onAnswer(call, status, body);
        }
      }
    }
  }

  function start() {
    stop();
    if (ended || document.hidden) return;
    current = new AbortController();
    run(current);
  }

  function stop() {
    clearTimeout(timer);
    if (current) current.abort();
    current = null;
  }

  document.addEventListener("visibilitychange", start);
  document.addEventListener(RENEWED_EVENT, start);
  start();
  return () => {
    ended = true;
    document.removeEventListener("visibilitychange", start);
    document.removeEventListener(RENEWED_EVENT, start);
    stop();
  };
}

// Opens the page of the URL, keeps its data up to date, and asks the user to sign in when the node demands it.
import { forgetCredentials, get, query, renewIfDue, signInWarning, signOut, signedIn, watch } from "./api.js";
import { closeDialogs } from "./dialog.js";
import { h, render } from "./dom.js";
import { clock } from "./format.js";
import { banner, headline } from "./health.js";
import { askForCredentialsNextTime, completeSingleSignOn } from "./oidc.js";
import { currentLocation, pageAt } from "./routes.js";
import { PLACES, sidebar } from "./sidebar.js";
import { needsCertificate, signIn } from "./signin.js";

/** @import {App, Page} from "./types.js" */
/** @import {Refusal} from "./api.js" */

const FORBIDDEN = 403;
const EVERYWHERE = ["cluster", "health"];
const RETRY_MS = 2000;
const REDRAW_MS = 5000;
const UNAUTHENTICATED = 401;

/** @type {Page} */
const SIGNED_OUT = {
  title: "Sign in",
  calls: () => [],
  view: () => h("div", { class: "signed-out" },
    h("h1", {}, "You are not signed in"),
    h("button", { type: "button", class: "main", onclick: () => askToSignIn("") }, "Sign in…")),
};

/** @type {Map<string, {status: number, body: any}>} */
const responses = new Map();
/** @type {Page} */
let page = { title: "Loading", calls: () => [], view: () => [] };
/** @type {Refusal | null} */
let disconnected = null;
let place = "";
let unwatch = () => {};
let frame = 0;
let updatedAt = Date.now();

/** @type {App} */
const app = {
  about: {
    version: "", readOnly: false, acceptsPasswords: false, acceptsTokens: false, clientCertificates: "none", certificateSubject: "",
    singleSignOn: false, acceptsTickets: false, aclResourceTypes: [], aclOperations: [],
  },
  body(call) {
    const response = responses.get(call);
    return response?.status === 200 ? response.body : undefined;
  },
  refusal(call) {
    const response = responses.get(call);
    return response && response.status !== 200 ? response.body.error.message : undefined;
  },
  address() {
    const cluster = app.body("cluster");
    const self = cluster?.cluster.brokers.find((/** @type {{id: number}} */ broker) => broker.id === cluster.nodeId);
    const endpoint = self?.endpoints[0];
    return endpoint ? `${endpoint.host}:${endpoint.port}` : "";
  },
  draw() {
    frame ||= requestAnimationFrame(draw);
  },
  watch() {
    unwatch();
    const calls = [...EVERYWHERE, ...page.calls()];
    unwatch = watch(calls, (/** @type {number} */ index, /** @type {number} */ status, /** @type {any} */ body) => {
      updatedAt = Date.now();
      if (status === UNAUTHENTICATED) {
        requireSignIn(body.error.message);
        return;
      }
      // A user who may not describe the cluster would start on an empty overview.
      if (status === FORBIDDEN && calls[index] === "health" && !location.hash) location.replace("#/topics");
      responses.set(calls[index], { status, body });
      if (status === 200) page.take?.(calls[index], body);
      app.draw();
    }, (/** @type {Refusal | null} */ refusal) => {
      disconnected = refusal;
      if (refusal?.status === UNAUTHENTICATED) requireSignIn(refusal.message);
      app.draw();
    });
  },
  parameters: () => currentLocation().parameters,
  remember: (parameters) => history.replaceState(null, "", `#/${currentLocation().route}${query(parameters)}`),
};

/** @param {() => Page} create */
function show(create) {
  unwatch();
  page.leave?.();
  closeDialogs();
  for (const call of responses.keys()) {
    if (!EVERYWHERE.includes(call)) responses.delete(call);
  }
  render(document.getElementById("content"));
  page = create();
  draw();
  scrollTo(0, 0);
}

function open() {
  const { parts } = currentLocation();
  place = parts[0];
  if (needsCertificate(app.about) && !app.about.singleSignOn) {
    requireSignIn("");
    return;
  }
  show(() => pageAt(app, parts));
  app.watch();
}

/**
 * Removes everything that was shown, and sends no request until the user has signed in or opens another page.
 * @param {string} reason
 */
function requireSignIn(reason) {
  if (page === SIGNED_OUT && document.querySelector("dialog[open]")) return;
  const hadCredentials = signedIn();
  forgetCredentials();
  responses.clear();
  disconnected = null;
  show(() => SIGNED_OUT);
  askToSignIn(hadCredentials ? reason : "");
}

/** @param {string} reason */
function askToSignIn(reason) {
  signIn(app.about, reason, reopen);
}

/** For another user. It also ends the requests of the previous one, whose rejection would sign this one out. */
function reopen() {
  responses.clear();
  open();
}

const session = {
  signIn: () => askToSignIn(""),
  signOut() {
    signOut().then((problem) => {
      if (!problem || signedIn()) return;
      show(() => SIGNED_OUT);
      askToSignIn(`This tab is signed out, but its token stays valid until it expires: ${problem}`);
    });
    if (app.about.singleSignOn) askForCredentialsNextTime();
    reopen();
  },
};

function draw() {
  frame = 0;
  document.title = `${page.title} · kq`;
  render(document.getElementById("top"), sidebar(app, place, session));
  render(document.getElementById("banner"), disconnected
    ? h("p", { class: "bad" }, `${disconnected.status ? "No updates from this node" : "Connection lost"}: ${disconnected.message}. `,
      `Showing data from ${clock(updatedAt)}.`)
    : place !== "" && banner(headline(app.body("health"), undefined)),
  signInWarning() ? h("p", { class: "warn" }, signInWarning()) : null);
  render(document.getElementById("content"), page.view());
}

let previousKey = "";

/** @param {KeyboardEvent} event */
function shortcut(event) {
  const typing = /** @type {Element} */ (event.target).closest("input, textarea, select, dialog");
  if (typing || event.ctrlKey || event.metaKey || event.altKey) return;
  const search = /** @type {HTMLInputElement | null} */ (document.querySelector("input[type=search]"));
  const target = previousKey === "g" && PLACES.find((one) => one.letter === event.key);
  if (target) {
    location.hash = `#/${target.at}`;
  } else if (event.key === "/" && search) {
    event.preventDefault();
    search.focus();
  }
  previousKey = target ? "" : event.key;
}

/** The pages depend on how the node is configured. */
async function start() {
  try {
    app.about = await get("console");
  } catch (failure) {
    disconnected = /** @type {Refusal} */ (failure);
    draw();
    setTimeout(start, RETRY_MS);
    return;
  }
  const failure = app.about.singleSignOn ? await completeSingleSignOn() : "";
  addEventListener("keydown", shortcut);
  addEventListener("hashchange", open);
  // Ages, such as a transaction's, change without news from the node.
  setInterval(app.draw, REDRAW_MS);
  setInterval(() => document.hidden || renewIfDue(), RETRY_MS);
  if (failure && !signedIn()) {
    show(() => SIGNED_OUT);
    askToSignIn(failure);
  } else {
    open();
  }
}

// Following this link would replace the page's URL, which has its filter.
document.querySelector(".skip")?.addEventListener("click", (event) => {
  event.preventDefault();
  document.getElementById("content")?.focus();
});
start();

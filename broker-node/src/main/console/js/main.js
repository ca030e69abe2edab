// Which page is shown, and what all pages have: the bar above, what is wrong, and news from the node.
import { get, signIn, signOut, signedIn, watch } from "./api.js";
import { ask, field } from "./dialog.js";
import { h, render } from "./dom.js";
import { clock } from "./format.js";
import { banner, headline } from "./health.js";
import balance from "./pages/balance.js";
import brokers from "./pages/brokers.js";
import group from "./pages/group.js";
import groups from "./pages/groups.js";
import messages from "./pages/messages.js";
import overview from "./pages/overview.js";
import quorum from "./pages/quorum.js";
import { subject, subjects } from "./pages/schemas.js";
import topic from "./pages/topic.js";
import topics from "./pages/topics.js";

const PLACES = [
  { name: "Overview", at: "", letter: "o" },
  { name: "Topics", at: "topics", letter: "t" },
  { name: "Groups", at: "groups", letter: "g" },
  { name: "Schemas", at: "schemas", letter: "s" },
  { name: "Brokers", at: "brokers", letter: "b" },
  { name: "Quorum", at: "quorum", letter: "q" },
];
const PAGES = { "": overview, topics, "topics/*": topic, "topics/*/messages": messages, groups, "groups/*": group, brokers, quorum,
  schemas: subjects, "schemas/*": subject, "brokers/balance": balance };
const EVERYWHERE = ["cluster", "health"];

const app = {
  about: { readOnly: false, version: "" },
  answers: new Map(),
  /** What the node answered last to one of the calls of the page, or undefined. */
  body(call) {
    const answer = app.answers.get(call);
    return answer?.status === 200 ? answer.body : undefined;
  },
  /** Why it refused the call, or undefined. */
  refusal(call) {
    const answer = app.answers.get(call);
    return answer && answer.status !== 200 ? answer.body.error.message : undefined;
  },
  /** Where clients reach the node that answers. */
  address() {
    const cluster = app.body("cluster");
    const self = cluster?.cluster.brokers.find((broker) => broker.id === cluster.nodeId);
    const endpoint = self?.endpoints.find((one) => one.listener === "CLIENT");
    return endpoint ? `${endpoint.host}:${endpoint.port}` : "";
  },
  draw() {
    if (!drawing) drawing = requestAnimationFrame(draw);
  },
  /** Has the page's calls answered from now on; when they changed. */
  watch() {
    unwatch();
    const calls = [...EVERYWHERE, ...page.calls()];
    unwatch = watch(calls, (index, status, body) => {
      heard = Date.now();
      stranger = status === 401;
      if (stranger) {
        askWho(body.error.message);
        return;
      }
      app.answers.set(calls[index], { status, body });
      if (status === 200) page.take?.(calls[index], body);
      app.draw();
    }, (refusal) => {
      lost = refusal;
      app.draw();
    });
  },
};

let page = { calls: () => [], view: () => [] };
let place = "";
let unwatch = () => {};
let drawing = 0;
let lost = null;
let heard = Date.now();
let stranger = false;
let asking = false;

/** The page and its parameters for what stands behind the # in the address. */
function found(parts) {
  for (const [pattern, make] of Object.entries(PAGES)) {
    const wanted = pattern.split("/");
    if (wanted.length === parts.length && wanted.every((part, i) => part === "*" || part === parts[i])) {
      return make(app, ...parts.filter((part, i) => wanted[i] === "*"));
    }
  }
  return null;
}

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function open() {
  // "#content" leads past the bar above, and nowhere else.
  if (location.hash && !location.hash.startsWith("#/")) return;
  const parts = location.hash.slice(2).split("/").map(decoded);
  place = parts[0];
  page = found(parts) ?? {
    title: "Page not found",
    calls: () => [],
    view: () => h("p", {}, "Page not found. ", h("a", { href: "#/" }, "Go to the overview")),
  };
  for (const call of app.answers.keys()) {
    if (!EVERYWHERE.includes(call)) app.answers.delete(call);
  }
  render(document.getElementById("content"));
  app.watch();
  draw();
  scrollTo(0, 0);
}

function draw() {
  drawing = 0;
  document.title = `${page.title} · kq`;
  const cluster = app.body("cluster");
  const health = app.body("health");
  const state = headline(health);
  render(document.getElementById("top"),
    h("a", { class: "mark", href: "#/", "aria-label": "kq, overview" }, "kq"),
    h("nav", { "aria-label": "Pages" }, PLACES.map((one) =>
      h("a", { href: `#/${one.at}`, title: `g ${one.letter}`, "aria-current": one.at === place ? "page" : null }, one.name))),
    h("span", { class: "where", title: cluster && `Cluster ${cluster.cluster.clusterId}, kq ${app.about.version}` },
      cluster ? `node ${cluster.nodeId}` : "", app.about.readOnly && " · read-only"),
    signedIn() && h("button", { type: "button", class: "quiet leave", title: "Sign out", "aria-label": "Sign out", onclick: leave },
      h("span", {}, "Sign out"),
      h("svg", { viewBox: "0 0 16 16" }, h("path", { d: "M6 2H2v12h4M6 8h8m-3-3 3 3-3 3" }))));
  render(document.getElementById("banner"),
    lost
      ? h("p", { class: "bad" }, `${lost.status ? "No updates from this node" : "Connection lost"}: ${lost.message}. `,
        `Showing data from ${clock(heard)}.`)
      : place !== "" && banner(state));
  render(document.getElementById("content"), stranger
    ? [h("h1", {}, "You are not signed in"), h("button", { type: "button", class: "main", onclick: () => askWho("") }, "Sign in…")]
    : page.view());
}

/** The node wants to know who asks. Until it does nothing is shown, and it is not asked any more. */
function askWho(why) {
  unwatch();
  if (asking) return;
  asking = true;
  stranger = true;
  app.answers.clear();
  const refused = signedIn() && why;
  signOut();
  const dialog = ask({
    title: "Sign in",
    body: [
      refused && h("p", { class: "refused" }, refused),
      h("p", {}, "This cluster requires authentication. Paste a token (JWT) from your identity provider."),
      field("Token", h("input", { name: "token", type: "password", required: true, autocomplete: "off", class: "mono" }),
        "It is kept in this tab only, until you sign out or close the tab."),
    ],
    button: "Sign in",
    act: async ({ token }) => {
      await signIn(token);
      stranger = false;
      open();
    },
  });
  // Who does not want to say it now is asked again on the next page.
  dialog.addEventListener("close", () => {
    asking = false;
  });
  app.draw();
}

function leave() {
  signOut();
  askWho("");
}

let before = "";
addEventListener("keydown", (event) => {
  if (event.target.closest("input, textarea, select, dialog") || event.ctrlKey || event.metaKey || event.altKey) return;
  const search = document.querySelector("input[type=search]");
  const to = before === "g" && PLACES.find((one) => one.letter === event.key);
  if (to) {
    location.hash = `#/${to.at}`;
  } else if (event.key === "/" && search) {
    event.preventDefault();
    search.focus();
  }
  before = event.key;
});
addEventListener("hashchange", open);
get("console").then((about) => {
  app.about = about;
  app.draw();
}, () => {});
open();

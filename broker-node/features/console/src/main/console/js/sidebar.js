// The navigation, and who is signed in.
import { signedIn, userName } from "./api.js";
import { h } from "./dom.js";
import { canSignIn } from "./signin.js";

/** @import {App} from "./types.js" */

/** `letter` follows "g" in the keyboard shortcut, and `icon` is an SVG path in a square of 16. */
export const PLACES = [
  { name: "Overview", at: "", letter: "o", icon: "M1.5 8.5h3l2-5 3 9 2-4h3" },
  { name: "Topics", at: "topics", letter: "t", icon: "M2 3h12v4H2zM2 9h12v4H2zM5 3v4M8 3v4M5 9v4" },
  { name: "Groups", at: "groups", letter: "g", icon: "M2 8h4m0-4v8m0-8h4M6 12h4M10 2h4v4h-4zM10 10h4v4h-4z" },
  { name: "Schemas", at: "schemas", letter: "s", icon: "M6 2H4.5v4.5L2.5 8l2 1.5V14H6M10 2h1.5v4.5l2 1.5-2 1.5V14H10" },
  { name: "Transactions", at: "transactions", letter: "x", icon: "M2 5h11m-3-3 3 3-3 3M14 11H3m3-3-3 3 3 3" },
  { section: "Security", name: "ACLs", at: "acls", letter: "a", icon: "M8 1.5l5.5 2V8c0 3-2.5 5.5-5.5 6.5C5 13.5 2.5 11 2.5 8V3.5z" },
  { name: "Users", at: "users", letter: "u", icon: "M8 8a3 3 0 1 0 0-6 3 3 0 0 0 0 6zM2.5 14c.5-2.5 2.5-3.5 5.5-3.5s5 1 5.5 3.5" },
  { name: "User groups", at: "user-groups", letter: "r", icon: "M6 8a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5zM1.5 13.5c1-4 8-4 9 0M11 3c2.5 1 2.5 4 0 5m1 2.5 2.5 3" },
  { name: "Quotas", at: "quotas", letter: "l", icon: "M3 13a6.5 6.5 0 1 1 10 0M8 9l3-3" },
  { section: "Cluster", name: "Brokers", at: "brokers", letter: "b", icon: "M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.75h1M4.5 11.25h1" },
  { name: "Clients", at: "clients", letter: "n", icon: "M2 3h12v8H2zM5.5 14h5M8 11v3" },
  { name: "Settings", at: "settings", letter: "c", icon: "M2 4.5h12M2 11.5h12M5.5 2.5v4M10.5 9.5v4" },
  { name: "Quorum", at: "quorum", letter: "q", icon: "M6 2h4v4H6zM1.5 10h4v4h-4zM10.5 10h4v4h-4zM7 6l-3 4M9 6l3 4M5.5 12h5" },
  { name: "Mirrors", at: "mirrors", letter: "m", icon: "M8 1.5v13M5.5 4v8h-4zM10.5 4v8h4z" },
];

/**
 * @param {App} app
 * @param {string} place the first part of the page's path
 * @param {{signIn: () => void, signOut: () => void}} session
 */
export function sidebar(app, place, session) {
  const { about } = app;
  const cluster = app.body("cluster");
  const user = signedIn() ? userName() : about.certificateSubject;
  return [
    h("a", { class: "mark", href: "#/", "aria-label": "kq, overview" }, "kq"),
    h("nav", { "aria-label": "Pages" }, PLACES.map((one) => [
      one.section && h("span", { class: "section" }, one.section),
      h("a", { href: `#/${one.at}`, title: `g ${one.letter}`, "aria-current": one.at === place ? "page" : null },
        h("svg", { viewBox: "0 0 16 16", "aria-hidden": "true" }, h("path", { d: one.icon })), one.name),
    ])),
    h("div", { class: "account" },
      user ? h("b", { title: user }, user) : null,
      cluster && h("span", { title: `Cluster ${cluster.cluster.clusterId}` },
        `node ${cluster.nodeId} · kq ${about.version}`, about.readOnly && " · read-only"),
      signedIn()
        ? h("button", { type: "button", onclick: session.signOut }, "Sign out")
        : canSignIn(about) && h("button", { type: "button", onclick: session.signIn }, user ? "Switch user…" : "Sign in…")),
  ];
}

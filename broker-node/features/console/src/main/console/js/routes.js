// Which page a URL shows.
import { h } from "./dom.js";
import acls from "./pages/acls.js";
import balance from "./pages/balance.js";
import brokers from "./pages/brokers.js";
import clients from "./pages/clients.js";
import group from "./pages/group.js";
import groups from "./pages/groups.js";
import messages from "./pages/messages.js";
import mirrors from "./pages/mirrors.js";
import overview from "./pages/overview.js";
import quorum from "./pages/quorum.js";
import quotas from "./pages/quotas.js";
import { subject, subjects } from "./pages/schemas.js";
import settings from "./pages/settings.js";
import shareGroup from "./pages/share-group.js";
import topicGroups from "./pages/topic-groups.js";
import topic from "./pages/topic.js";
import topics from "./pages/topics.js";
import { transaction, transactions } from "./pages/transactions.js";
import userGroups from "./pages/user-groups.js";
import users from "./pages/users.js";

/** @import {App, Page} from "./types.js" */

/** @type {Record<string, (app: App, name: string) => Page>} */
const PAGES = {
  "": overview,
  topics,
  "topics/*": topic,
  "topics/*/messages": messages,
  "topics/*/groups": topicGroups,
  groups,
  "groups/*": group,
  "groups/*/share": shareGroup,
  schemas: subjects,
  "schemas/*": subject,
  transactions,
  "transactions/*": transaction,
  acls,
  users,
  "user-groups": userGroups,
  quotas,
  clients,
  brokers,
  "brokers/balance": balance,
  settings,
  "settings/*": settings,
  quorum,
  mirrors,
};

/** @type {Page} */
const NOT_FOUND = {
  title: "Page not found",
  calls: () => [],
  view: () => h("p", {}, "Page not found. ", h("a", { href: "#/" }, "Go to the overview")),
};

/** @param {string} part */
function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The URL's fragment, `#/topics/orders?a=b`, as its path and its parameters. */
export function currentLocation() {
  const [route, ...rest] = location.hash.slice(2).split("?");
  return { route, parts: route.split("/").map(decoded), parameters: Object.fromEntries(new URLSearchParams(rest.join("?"))) };
}

/**
 * @param {App} app
 * @param {string[]} parts
 */
export function pageAt(app, parts) {
  for (const [pattern, create] of Object.entries(PAGES)) {
    const wanted = pattern.split("/");
    if (wanted.length === parts.length && wanted.every((part, i) => part === "*" || part === parts[i])) {
      return create(app, parts[wanted.indexOf("*")] ?? "");
    }
  }
  return NOT_FOUND;
}

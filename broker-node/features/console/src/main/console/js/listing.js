// A list that the node filters and pages, with its filter in the URL.
import { query } from "./api.js";
import { ROWS, tokenPager } from "./table.js";
import { searchBox } from "./ui.js";

/** @import {App} from "./types.js" */

/**
 * @param {App} app
 * @param {string} route
 * @param {string[]} filters the names of the route's parameters that the page's URL may set
 * @param {object} [fixed] further parameters
 */
export function listing(app, route, filters, fixed) {
  const initial = app.parameters();
  const filter = Object.fromEntries(filters.map((name) => [name, initial[name] ?? ""]));
  /** @type {string[]} */
  const tokens = [];
  const call = () => `${route}${query({ ...filter, ...fixed, pageSize: ROWS, pageToken: tokens.at(-1) })}`;
  /** @type {any} */
  let latest;

  /**
   * @param {string} name
   * @param {string} value
   */
  function set(name, value) {
    filter[name] = value;
    tokens.length = 0;
    app.remember(filter);
    app.watch();
  }

  /** The previous response stays until the next arrives, so that the table does not flicker. */
  function body() {
    latest = app.refusal(call()) ? undefined : app.body(call()) ?? latest;
    return latest;
  }

  /** @type {Map<string, unknown>} */
  const boxes = new Map();

  return {
    filter,
    call,
    body,
    set,
    isFiltered: () => Object.values(filter).some(Boolean),
    pager: () => tokenPager(tokens, body()?.nextPageToken, app.watch),
    /**
     * @param {string} name
     * @param {string} label
     */
    search(name, label) {
      if (!boxes.has(name)) boxes.set(name, searchBox(label, filter[name], (text) => set(name, text)));
      return boxes.get(name);
    },
  };
}

// Tables that are sorted by a click on a heading, or by the keyboard.
import { h } from "./dom.js";
import { count } from "./format.js";

export const ROWS = 100;

/** Previous and Next, if there is more than one page. turn: called with -1 or 1. */
function pager(text, first, last, turn) {
  const button = (name, step, disabled) => h("button", { type: "button", class: "quiet", disabled, onclick: () => turn(step) }, name);
  return first && last ? null : h("p", { class: "row" }, button("Previous", -1, first), h("span", {}, text), button("Next", 1, last));
}

/** The rows on page state.page, and their pager. */
export function paged(rows, state, draw) {
  const page = Math.max(0, Math.min(state.page ?? 0, Math.ceil(rows.length / ROWS) - 1));
  const end = Math.min(rows.length, (page + 1) * ROWS);
  return [rows.slice(page * ROWS, end), pager(`${count(page * ROWS + 1)}–${count(end)} of ${count(rows.length)}`, !page, end === rows.length, (step) => {
    state.page = page + step;
    draw();
  })];
}

/** The pager of a list that the node pages. tokens: of the pages after the first, up to the one shown. */
export const tokenPager = (tokens, next, watch) => pager(`Page ${tokens.length + 1}`, !tokens.length, !next, (step) => {
  if (step < 0) tokens.pop();
  else if (tokens.at(-1) !== next) tokens.push(next);
  watch();
});

/**
 * A table.
 *
 * columns: [{name, title, of: row => value to sort by, show: row => what is seen, number}]; state keeps {by, down} between
 * drawings; key: row => what makes it the same row.
 */
export function table({ columns, rows, state, key, draw, empty, caption }) {
  if (!rows.length) return h("p", { class: "empty" }, empty);
  const by = columns.find((column) => column.name === state.by);
  const sorted = by?.of ? [...rows].sort((a, b) => compare(by.of(a), by.of(b)) * (state.down ? -1 : 1)) : rows;
  const [shown, pages] = paged(sorted, state, draw);
  return h("div", { class: "wide", key: caption }, h("table", {},
    caption && h("caption", { class: "unseen" }, caption),
    h("thead", {}, h("tr", {}, columns.map((column) => head(column, state, draw)))),
    h("tbody", {}, shown.map((row) => h("tr", { key: key(row) }, columns.map((column) =>
      h("td", { class: column.number ? "n" : column.class }, column.show(row))))))), pages);
}

function head(column, state, draw) {
  const sorts = state.by === column.name;
  const attributes = { scope: "col", class: column.number ? "n" : null, title: column.title };
  if (!column.of) return h("th", attributes, column.name);
  return h("th", { ...attributes, "aria-sort": sorts ? (state.down ? "descending" : "ascending") : null },
    h("button", {
      type: "button",
      onclick: () => {
        state.down = sorts ? !state.down : Boolean(column.number);
        state.by = column.name;
        draw();
      },
    }, column.name, sorts ? (state.down ? " ↓" : " ↑") : ""));
}

function compare(a, b) {
  if (typeof a === "string") return a.localeCompare(b, "en", { numeric: true });
  return (a ?? -Infinity) - (b ?? -Infinity);
}

// Lines over time, and the same as a table.
/* global uPlot */
import { h, render } from "./dom.js";
import { bytes, clock } from "./format.js";

const ROWS_MAX = 24;
const SECONDS_MIN = 300;
const TICKS_SECONDS = [60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 21600];
const TICKS_BYTES = Array.from({ length: 50 }, (_, i) => 2 ** i);
const charts = new Set();

const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/**
 * A chart.
 *
 * lines: [{label, values, color: a custom property of app.css, width}], drawn in their order; format: of values; axis: of
 * those beside the lines; times: seconds since the epoch.
 */
export function chart({ key, title, times, lines, format, axis = format, height = 120 }) {
  return h("figure", { key, class: "chart", "aria-label": title },
    h("div", { opaque: true, class: "plot", hook: (element) => draw(element, { times, lines, format, axis, height }) }),
    h("details", {}, h("summary", {}, "Data table"), h("div", { class: "wide" }, numbers(times, lines, format))));
}

function numbers(times, lines, format) {
  const every = Math.max(1, Math.ceil(times.length / ROWS_MAX));
  const rows = [];
  for (let i = times.length - 1; i >= 0; i -= every) rows.push(i);
  return h("table", {},
    h("thead", {}, h("tr", {}, h("th", {}, "Time"), lines.map((line) => h("th", { class: "n" }, line.label)))),
    h("tbody", {}, rows.map((i) => h("tr", {},
      h("td", {}, clock(times[i] * 1000)),
      lines.map((line) => h("td", { class: "n" }, format(line.values[i])))))));
}

function draw(element, wanted) {
  const shape = JSON.stringify([wanted.lines.map((l) => [l.label, l.color, l.width]), wanted.height]);
  element.wanted = wanted;
  if (element.shape !== shape || !element.plot) {
    element.shape = shape;
    make(element);
  } else {
    element.plot.setData(data(wanted));
  }
}

const data = ({ times, lines }) => [times, ...lines.map((line) => line.values)];

function make(element) {
  element.plot?.destroy();
  element.plot = null;
  const { times, lines, axis, height } = element.wanted;
  const width = element.clientWidth;
  charts.add(element);
  element.readout?.remove();
  if (!width || !times.length) return;
  const muted = color("--muted");
  const common = { stroke: muted, font: "11px system-ui, sans-serif", ticks: { show: false } };
  element.plot = new uPlot(
    {
      width,
      height,
      padding: [8, 16, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, points: { size: 6 } },
      scales: {
        // A cluster that was just started has little to show: it begins at the right.
        x: { range: (plot, first, last) => [Math.min(first, last - SECONDS_MIN), last] },
        y: { range: (plot, low, high) => [0, Math.max(high * 1.1, 1)] },
      },
      axes: [
        { ...common, grid: { show: false }, size: 24, space: 60, incrs: TICKS_SECONDS, values: (plot, at) => at.map((s) => clock(s * 1000).slice(0, 5)) },
        { ...common, grid: { stroke: color("--line"), width: 1 }, size: 52, space: 28, values: (plot, at) => at.map(axis),
          ...(axis === bytes ? { incrs: TICKS_BYTES } : {}) },
      ],
      series: [{}, ...lines.map((line) => ({
        label: line.label,
        stroke: color(line.color),
        width: line.width ?? 1.5,
        spanGaps: false,
        points: { show: false },
      }))],
      hooks: { setCursor: [(plot) => tell(element, plot.cursor.idx)] },
    },
    data(element.wanted),
    element);
  element.readout = document.createElement("div");
  element.readout.className = "readout";
  element.append(element.readout);
}

/** What the lines are where the pointer is. */
function tell(element, index) {
  const { times, lines, format } = element.wanted;
  if (!element.readout) return;
  render(element.readout, index === null || index === undefined || !times[index] ? [] : [
    h("b", {}, clock(times[index] * 1000)),
    lines.slice(0, 8).map((line) => h("span", {}, `${line.label} ${format(line.values[index])}`)),
  ]);
}

const sizes = () => {
  for (const element of charts) {
    if (!element.isConnected) {
      element.plot?.destroy();
      charts.delete(element);
    } else if (!element.plot) make(element);
    else element.plot.setSize({ width: element.clientWidth, height: element.wanted.height });
  }
};
addEventListener("resize", sizes);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => charts.forEach(make));

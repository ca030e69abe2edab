// Saves the records that match a filter as a file.
import { ask, field, input, select } from "../dialog.js";
import { h, render } from "../dom.js";
import { bytes, count, plural } from "../format.js";
import { toast, warning } from "../ui.js";
import { FORMATS } from "./formats.js";
import { collect, Scan } from "./scan.js";

/** @import {Filter} from "./scan.js" */

const LIMITS = { records: 100_000, bytes: 100 << 20, millis: 5 * 60_000 };

/**
 * @param {string} name
 * @param {string[]} parts
 */
function save(name, parts) {
  const anchor = document.createElement("a");
  anchor.href = URL.createObjectURL(new Blob(parts, { type: "application/octet-stream" }));
  anchor.download = name.replace(/[^\w.-]|^[.-]/g, "_");
  anchor.click();
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000);
}

/**
 * @param {string} topic
 * @param {number} partitionCount
 * @param {Filter} filter
 */
export async function download(topic, partitionCount, filter) {
  const control = new AbortController();
  const start = filter.start === "tail" ? "newest" : filter.start;
  /** @type {Element | null} */
  let status = null;

  /** @param {Record<string, string>} values */
  async function run({ format, records }) {
    const { extension, head, line } = FORMATS[format];
    const limits = { ...LIMITS, records: Number(records) };
    const scan = new Scan(topic, partitionCount, { ...filter, start });
    /** @type {{partition: number, offset: number, text: string}[]} */
    const lines = [];
    const limit = await collect(scan, limits, control.signal, (rows) => {
      for (const row of rows) lines.push({ partition: row.partition, offset: Number(row.offset), text: line(topic, row) });
      const value = Math.max(lines.length / limits.records, scan.searched / (scan.searched + scan.remaining || 1));
      render(status, h("progress", { value }), `${plural(lines.length, "record")} in ${plural(scan.searched, "offset")}`);
    });
    if (scan.failed) throw new Error([...scan.problems][0]);
    lines.sort((a, b) => a.partition - b.partition || a.offset - b.offset);
    const finish = () => {
      save(`${topic}.${extension}`, [head, ...lines.map((one) => one.text)]);
      toast(`Downloaded ${plural(lines.length, "record")}.${limit ? " The topic has more offsets." : ""}`);
    };
    const gaps = [...scan.problems];
    if (limit === "bytes") gaps.push(`The download stopped at its limit of ${bytes(LIMITS.bytes)}.`);
    if (limit === "millis") gaps.push(`The download stopped at its limit of ${LIMITS.millis / 60_000} minutes.`);
    if (!gaps.length) return finish();
    return ask({ title: "The download is incomplete", body: gaps.map(warning), button: `Save ${plural(lines.length, "record")}`, act: finish });
  }

  await ask({
    title: `Download from ${topic}`,
    body: (values) => [
      h("p", {}, `Saves the ${start === "newest" ? "newest" : "first"} records that match the filter, ordered by partition and offset.`),
      field("Format", select("format", Object.entries(FORMATS).map(([id, { name }]) => [id, name])), FORMATS[values.format]?.hint),
      field("Records", input("records", { type: "number", required: true, min: 1, max: LIMITS.records, value: 1000 }),
        `At most ${count(LIMITS.records)} and ${bytes(LIMITS.bytes)}. For more, use kq consume.`),
      h("p", { class: "row muted", role: "status", opaque: true, hook: (/** @type {Element} */ element) => { status = element; } }),
    ],
    button: "Download",
    act: run,
  });
  control.abort();
}

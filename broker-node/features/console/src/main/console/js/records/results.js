// The rows that the messages page shows, from a search or a live tail.
import { collect, oldestFirst, pause, Scan, sizeOf } from "./scan.js";

/** @import {Filter, Row} from "./scan.js" */

export const PAGE = { records: 50, bytes: 16 << 20, millis: 60_000 };

/** Beyond these, the rows that were loaded first are dropped. */
const ROWS_MAX = 500;
const BYTES_MAX = 32 << 20;

export const TAIL_MINUTES = 15;
const TAIL_INTERVAL_MS = 1000;

/** A tail that is further behind, in offsets, skips to the end. Without a filter, it could not show them anyway. */
const TAIL_LAG_MAX = { filtered: 100_000, unfiltered: ROWS_MAX };

export class Results {
  /** In the order in which they are shown. @type {Row[]} */
  rows = [];
  /** Whether loading stopped because of its time limit or the user, or is still running. @type {"" | "running" | "timeout" | "cancelled"} */
  state = "";
  error = "";
  /** The offsets that a tail did not read. */
  skipped = 0;
  /** The rows that were dropped. */
  dropped = 0;
  /** In the order in which they were loaded. @type {Row[]} */
  #loaded = [];
  #control = new AbortController();

  /**
   * @param {string} topic
   * @param {number} partitionCount
   * @param {Filter} filter
   * @param {() => void} changed
   */
  constructor(topic, partitionCount, filter, changed) {
    this.scan = new Scan(topic, partitionCount, filter);
    this.partitionCount = partitionCount;
    this.changed = changed;
  }

  /** Loads the next page, or follows the topic until it is stopped. */
  async load() {
    this.#control = new AbortController();
    const { signal } = this.#control;
    this.state = "running";
    this.error = "";
    this.changed();
    try {
      const limit = this.scan.endless ? await this.#tail(signal) : await collect(this.scan, PAGE, signal, (rows) => this.#add(rows));
      this.state = limit === "millis" ? "timeout" : "";
    } catch (failure) {
      this.state = signal.aborted ? "cancelled" : "";
      this.error = signal.aborted ? "" : /** @type {Error} */ (failure).message;
    }
    this.changed();
  }

  cancel() {
    this.#control.abort();
  }

  /** @param {AbortSignal} signal */
  async #tail(signal) {
    const { scan } = this;
    const lagMax = scan.filter.search || scan.filter.where ? TAIL_LAG_MAX.filtered : TAIL_LAG_MAX.unfiltered;
    // At the end of a topic nothing is fetched, so a missing permission would show only with the next record.
    const probe = new Scan(scan.topic, this.partitionCount, { ...scan.filter, start: "newest", search: "", where: "" });
    await probe.step(1, BYTES_MAX, signal);
    if (probe.failed) throw new Error([...probe.problems][0]);
    for (const began = Date.now(); Date.now() - began < TAIL_MINUTES * 60_000;) {
      const before = scan.searched;
      const rows = await scan.step(ROWS_MAX, BYTES_MAX, signal);
      if (scan.remaining > lagMax) this.skipped += scan.skip();
      this.#add(rows);
      if (scan.remaining === 0 || scan.searched === before) await pause(TAIL_INTERVAL_MS, signal);
    }
    return "millis";
  }

  /** @param {Row[]} rows */
  #add(rows) {
    const direction = this.scan.backwards ? -1 : 1;
    this.#loaded.push(...rows.sort((a, b) => direction * oldestFirst(a, b)));
    let bytes = this.#loaded.reduce((sum, row) => sum + sizeOf(row), 0);
    while (this.#loaded.length > ROWS_MAX || (bytes > BYTES_MAX && this.#loaded.length > 1)) {
      bytes -= sizeOf(this.#loaded.splice(0, 1)[0]);
      this.dropped++;
    }
    this.rows = [...this.#loaded].sort(oldestFirst);
    if (this.scan.backwards || this.scan.endless) this.rows.reverse();
    this.changed();
  }
}

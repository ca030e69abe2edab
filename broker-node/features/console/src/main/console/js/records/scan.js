// Reads a topic in steps. The node bounds each request and keeps no state; the position in each partition is kept here.
import { get, path, query } from "../api.js";

/** @import {Refusal} from "../api.js" */

/**
 * Keys and values are base64, and absent if null. keyJson and valueJson are what a schema decodes them to.
 * @typedef {{partition: number, offset: string, timestampMs: string, key?: string, value?: string,
 *   headers: {key: string, value?: string}[], keyJson?: string, valueJson?: string}} Row
 */
/**
 * What to read. `start` is "newest", "oldest", "offset", "time" or "tail"; `at` is the offset or the time.
 * @typedef {{start: string, at: string, partition: string, search: string, in: string, where: string, isolation: string}} Filter
 */
/**
 * The scan began at `begin`, has reached `position`, and ends at `limit`.
 * @typedef {{begin: number, position: number, limit: number, failed: boolean}} Cursor
 */

/** The positions of this many partitions fit in a request line. */
const SLICE = 400;
const REQUEST_RECORDS_MAX = 500;
const ATTEMPTS_MAX = 10;
const RETRY_MS = 1000;

/** From here there is nothing to read forwards. */
const AFTER_ALL = Number.MAX_SAFE_INTEGER;

/** @type {(a: Row, b: Row) => number} */
export const oldestFirst = (a, b) => Number(a.timestampMs) - Number(b.timestampMs) || Number(a.offset) - Number(b.offset);

/** About the memory that a row takes. @param {Row} row */
export const sizeOf = (row) => [row.key, row.value, row.keyJson, row.valueJson, ...row.headers.flatMap((one) => [one.key, one.value])]
  .reduce((sum, text) => sum + 16 + (text?.length ?? 0), 0);

/**
 * @param {number} millis
 * @param {AbortSignal} signal
 */
export async function pause(millis, signal) {
  signal.throwIfAborted();
  await new Promise((resolve) => {
    signal.onabort = resolve;
    setTimeout(resolve, millis);
  });
  signal.throwIfAborted();
}

export class Scan {
  /** Why partitions could not be read, or records not decoded. @type {Set<string>} */
  problems = new Set();
  /** @type {Map<number, Cursor>} */
  #cursors = new Map();
  /** The partitions that one request reads. @type {number[][]} */
  #slices = [];
  #idleSteps = 0;

  /**
   * @param {string} topic
   * @param {number} partitionCount
   * @param {Filter} filter
   */
  constructor(topic, partitionCount, filter) {
    this.topic = topic;
    this.filter = filter;
    this.backwards = filter.start === "newest";
    this.endless = filter.start === "tail";
    const partitions = filter.partition === "" ? Array.from({ length: partitionCount }, (_, i) => i) : [Number(filter.partition)];
    for (let i = 0; i < partitions.length; i += SLICE) this.#slices.push(partitions.slice(i, i + SLICE));
  }

  /** How many offsets have been read. */
  get searched() {
    return [...this.#cursors.values()].reduce((sum, cursor) => sum + Math.abs(cursor.position - cursor.begin), 0);
  }

  /** How many are left. */
  get remaining() {
    return [...this.#cursors.values()].reduce((sum, cursor) => sum + this.#left(cursor), 0);
  }

  get done() {
    return this.#slices.every((slice) => !slice.some((partition) => this.#isOpen(partition)));
  }

  /** Whether no partition could be read. */
  get failed() {
    return this.#cursors.size > 0 && [...this.#cursors.values()].every((cursor) => cursor.failed);
  }

  /** Moves on to the end of each partition. Returns how many offsets that skips. */
  skip() {
    const skipped = this.remaining;
    for (const cursor of this.#cursors.values()) {
      if (!cursor.failed) cursor.position = cursor.limit;
    }
    return skipped;
  }

  /**
   * Sends one request for each slice. If it fails or is cancelled, the next step starts at the same positions.
   * @param {number} room how many rows to return at most
   * @param {number} bytesMax the step leaves further slices to the next one when its rows exceed this
   * @param {AbortSignal} signal
   * @returns {Promise<Row[]>}
   */
  async step(room, bytesMax, signal) {
    const before = structuredClone(this.#cursors);
    const searched = this.searched;
    /** @type {Row[]} */
    let rows = [];
    if (this.endless) this.problems.clear();
    try {
      for (const slice of this.#slices.filter((one) => one.some((partition) => this.#isOpen(partition)))) {
        rows = this.#first(room, rows.concat(this.#take(await this.#request(slice, room, signal))));
        if (rows.reduce((sum, row) => sum + sizeOf(row), 0) > bytesMax) break;
      }
    } catch (failure) {
      this.#cursors = before;
      throw failure;
    }
    this.#idleSteps = this.endless || this.searched > searched ? 0 : this.#idleSteps + 1;
    if (this.#idleSteps >= ATTEMPTS_MAX) throw new Error("The search makes no progress. The node may be overloaded, or a quota exceeded.");
    return rows;
  }

  /** @param {Cursor} cursor */
  #left({ position, limit, failed }) {
    return failed ? 0 : Math.max(0, this.backwards ? position - limit : limit - position);
  }

  /** @param {number} partition */
  #isOpen(partition) {
    const cursor = this.#cursors.get(partition);
    return !cursor || this.endless || this.#left(cursor) > 0;
  }

  /** @param {number[]} slice */
  #position(slice) {
    const { start, at } = this.filter;
    if (!this.#cursors.has(slice[0])) {
      return { oldest: { from: "earliest" }, tail: { from: "latest" }, offset: { offset: at }, time: { since: Date.parse(at) } }[start];
    }
    const finished = this.backwards ? 0 : AFTER_ALL;
    const pairs = slice.map((partition) => `${partition}:${this.#isOpen(partition) ? this.#cursors.get(partition)?.position : finished}`);
    return { [this.backwards ? "before" : "at"]: pairs.join(",") };
  }

  /**
   * Retries while the node is busy.
   * @param {number[]} slice
   * @param {number} room
   * @param {AbortSignal} signal
   */
  async #request(slice, room, signal) {
    const { partition, search, in: scope, where, isolation } = this.filter;
    // Forwards, the node divides the limit among the partitions, and one of them may have all the first rows.
    const limit = Math.min(REQUEST_RECORDS_MAX, this.backwards ? room : room * slice.length);
    const partitions = partition === "" ? { firstPartition: slice[0], partitionCount: slice.length } : { partition };
    const parameters = { ...partitions, ...this.#position(slice), search, in: scope, where, isolation, limit };
    for (let attempt = 1; ; attempt++) {
      try {
        return await get(`${path("topics", this.topic, "records")}${query({ ...parameters, times: "iso" })}`, signal);
      } catch (failure) {
        const { reason } = /** @type {Refusal} */ (failure);
        if (reason !== "OVERLOADED" || attempt === ATTEMPTS_MAX) throw failure;
        await pause(RETRY_MS, signal);
      }
    }
  }

  /**
   * Advances the cursors.
   * @param {{partitions: any[], decodingProblem: string}} page
   * @returns {Row[]} in the order of the scan within each partition
   */
  #take({ partitions, decodingProblem }) {
    if (decodingProblem) this.problems.add(`Some records could not be decoded, and are treated as bytes: ${decodingProblem}`);
    return partitions.filter((one) => this.#isOpen(one.partition)).flatMap((one) => {
      const cursor = this.#advance(one);
      /** @type {Row[]} */
      const rows = one.records.map((/** @type {Row} */ record) =>
        ({ ...record, partition: one.partition, keyJson: one.decodedKeys[record.offset], valueJson: one.decodedValues[record.offset] }));
      return this.backwards ? rows.reverse() : rows.filter((row) => Number(row.offset) < cursor.position);
    });
  }

  /** @param {any} page of one partition */
  #advance(page) {
    const [from, next, start, end] = [page.fromOffset, page.nextOffset, page.logStartOffset, page.logEndOffset].map(Number);
    const known = this.#cursors.get(page.partition);
    /** @type {Cursor} */
    let cursor;
    if (page.error) {
      this.problems.add(`Some partitions cannot be read: ${page.error.message}`);
      // A tail tries again, and starts at the end of a partition that it has not read yet.
      cursor = { begin: AFTER_ALL, position: AFTER_ALL, limit: AFTER_ALL, ...known, failed: true };
      if (known && page.records.length) cursor.position = this.backwards ? from : next;
    } else if (this.backwards) {
      cursor = { begin: known?.begin ?? next, position: from, limit: start, failed: false };
    } else {
      // Only a tail reads the records that are written after it began.
      const limit = known && !this.endless ? known.limit : end;
      cursor = { begin: Math.min(known?.begin ?? from, limit), position: Math.min(next, limit), limit, failed: false };
    }
    this.#cursors.set(page.partition, cursor);
    return cursor;
  }

  /**
   * Merges the partitions by timestamp, keeps the first rows, and moves the cursors back to the others.
   * @param {number} count
   * @param {Row[]} rows
   */
  #first(count, rows) {
    if (rows.length <= count) return rows;
    /** @type {Map<number, Row[]>} */
    const queues = new Map(rows.map((row) => [row.partition, []]));
    for (const row of rows) queues.get(row.partition)?.push(row);
    const direction = this.backwards ? -1 : 1;
    const kept = [];
    while (kept.length < count) {
      const queue = [...queues.values()].filter((one) => one.length).reduce((a, b) => (direction * oldestFirst(a[0], b[0]) <= 0 ? a : b));
      kept.push(...queue.splice(0, 1));
    }
    for (const [partition, [dropped]] of queues) {
      const cursor = this.#cursors.get(partition);
      if (cursor && dropped) cursor.position = Number(dropped.offset) + (this.backwards ? 1 : 0);
    }
    return kept;
  }
}

/**
 * Reads until the scan is done or a limit is reached. Resolves with that limit's name, or "".
 * @param {Scan} scan
 * @param {{records: number, bytes: number, millis: number}} limits
 * @param {AbortSignal} signal
 * @param {(rows: Row[]) => void} found called after each step
 * @returns {Promise<"" | "records" | "bytes" | "millis">}
 */
export async function collect(scan, limits, signal, found) {
  const began = Date.now();
  let [records, bytes] = [0, 0];
  while (!scan.done) {
    if (records >= limits.records) return "records";
    if (bytes >= limits.bytes) return "bytes";
    if (Date.now() - began >= limits.millis) return "millis";
    const rows = await scan.step(limits.records - records, limits.bytes - bytes, signal);
    records += rows.length;
    bytes += rows.reduce((sum, row) => sum + sizeOf(row), 0);
    found(rows);
  }
  return "";
}

// Lines over time as they come from the node: once whole, then only what is newer.

const LENGTH_MAX = { hour: 720, day: 1440 };

/** What makes a line the same line. */
const nameOf = (line) => JSON.stringify([line.measure, line.group, line.topic, line.partition]);

export class History {
  constructor(span = "hour") {
    this.span = span;
    this.clear();
  }

  clear() {
    this.stepMs = 0;
    this.firstMs = 0;
    this.length = 0;
    this.lines = new Map();
  }

  /** Takes an answer of /api/v1/history. */
  add(answer) {
    const stepMs = Number(answer.stepMs);
    const count = Math.max(0, ...answer.lines.map((line) => line.values.length));
    if (!stepMs || !count) return;
    const firstMs = Number(answer.firstMs);
    const offset = (firstMs - this.firstMs) / stepMs;
    if (stepMs !== this.stepMs || offset < 0 || offset > this.length) {
      this.clear();
      this.stepMs = stepMs;
      this.firstMs = firstMs;
    }
    const at = (firstMs - this.firstMs) / stepMs;
    this.length = Math.max(this.length, at + count);
    for (const line of answer.lines) this.#put(line, at);
    this.#forget();
  }

  #put(line, at) {
    const name = nameOf(line);
    const known = this.lines.get(name) ?? { ...line, values: [] };
    line.values.forEach((value, i) => {
      const number = Number(value);
      known.values[at + i] = Number.isNaN(number) ? null : number;
    });
    this.lines.set(name, known);
  }

  #forget() {
    const old = this.length - LENGTH_MAX[this.span];
    if (old <= 0) return;
    for (const line of this.lines.values()) line.values.splice(0, old);
    this.firstMs += old * this.stepMs;
    this.length -= old;
  }

  /** Seconds since the epoch, one for each value. */
  times() {
    return Array.from({ length: this.length }, (_, i) => (this.firstMs + i * this.stepMs) / 1000);
  }

  /** The values of the first line that the test accepts, null where nothing is known. */
  values(accepts) {
    const line = [...this.lines.values()].find(accepts);
    return Array.from({ length: this.length }, (_, i) => line?.values[i] ?? null);
  }

  /** The newest value that is known, or null. */
  static last(values) {
    return values.findLast((value) => value !== null) ?? null;
  }
}

// Records as lines of a file.
import { content } from "../format.js";

/** @import {Row} from "./scan.js" */

/**
 * A key or value in the fields that `kq produce --input-format jsonl` reads.
 * @param {string} name
 * @param {string | undefined} base64
 * @param {string} [decoded]
 */
function member(name, base64, decoded) {
  // Inserted as text, because parsing it would round its 64-bit integers.
  if (decoded !== undefined) return `"${name}":${decoded}`;
  const { kind, text } = content(base64);
  return kind === "bytes" ? `"${name}Base64":"${base64}"` : `"${name}":${JSON.stringify(text)}`;
}

/**
 * @param {string} topic
 * @param {Row} row
 * @param {boolean} decode
 */
function jsonLine(topic, row, decode) {
  const headers = row.headers.map((header) => `{"key":${JSON.stringify(header.key)},${member("value", header.value)}}`);
  const members = [
    `"topic":${JSON.stringify(topic)}`,
    `"partition":${row.partition}`,
    `"offset":${row.offset}`,
    `"timestampMs":${row.timestampMs}`,
    member("key", row.key, decode ? row.keyJson : undefined),
    member("value", row.value, decode ? row.valueJson : undefined),
    `"headers":[${headers.join(",")}]`,
  ];
  return `{${members.join(",")}}\n`;
}

/**
 * A spreadsheet runs a cell that starts like a formula, unless an apostrophe precedes it. A plain number is no formula.
 * @param {string | null} text
 */
function cell(text) {
  if (text === null) return "";
  const formula = /^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(text) && !/^-\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text);
  return `"${(formula ? `'${text}` : text).replaceAll('"', '""')}"`;
}

/** @param {Row} row */
function csvLine(row) {
  const time = new Date(Number(row.timestampMs)).toJSON() ?? row.timestampMs;
  const headers = row.headers.length ? JSON.stringify(row.headers.map((header) => [header.key, content(header.value).text])) : null;
  const texts = [row.keyJson ?? content(row.key).text, row.valueJson ?? content(row.value).text, headers];
  return `${[row.partition, row.offset, time, ...texts.map(cell)].join(",")}\r\n`;
}

/** @type {Record<string, {name: string, hint: string, extension: string, head: string, line: (topic: string, row: Row) => string}>} */
export const FORMATS = {
  decoded: {
    name: "JSON lines, decoded",
    hint: "Keys and values that have a schema are written as JSON.",
    extension: "jsonl",
    head: "",
    line: (topic, row) => jsonLine(topic, row, true),
  },
  exact: {
    name: "JSON lines, exact bytes",
    hint: "kq produce --input-format jsonl writes the same records again.",
    extension: "jsonl",
    head: "",
    line: (topic, row) => jsonLine(topic, row, false),
  },
  csv: {
    name: "CSV, decoded",
    hint: "Text that a spreadsheet would run as a formula gets a leading apostrophe.",
    extension: "csv",
    head: "\uFEFFpartition,offset,timestamp,key,value,headers\r\n",
    line: (topic, row) => csvLine(row),
  },
};

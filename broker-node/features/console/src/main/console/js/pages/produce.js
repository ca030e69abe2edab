// The dialog that produces one record.
import { get, path, post, query } from "../api.js";
import { ask, field, fields, input, pairs, select, textarea } from "../dialog.js";
import { h } from "../dom.js";
import { toBase64 } from "../format.js";
import { toast, warning } from "../ui.js";

/** @import {Values} from "../types.js" */
/** @typedef {{subject: string, type: string}} Subject */
/** @typedef {"key" | "value"} Part */

const ENCODINGS = [["text", "Text"], ["schema", "JSON with a schema"], ["base64", "Base64"]];

/** @type {Part[]} */
const PARTS = ["key", "value"];

/**
 * Whether one of the newest values has the registry's framing: a zero byte, and a small id in four bytes.
 * @param {string} topic
 */
async function endsWithSchemaId(topic) {
  /** @type {{partitions: {records: {value?: string}[], error?: {message: string}}[]}} */
  const { partitions } = await get(`${path("topics", topic, "records")}?limit=5`);
  if (partitions.length && partitions.every((one) => one.error)) throw new Error(partitions[0].error?.message);
  return partitions.flatMap((one) => one.records).some(({ value = "" }) => {
    const start = atob(value.slice(0, 8));
    return start.length > 5 && start.startsWith("\0\0") && !start.startsWith("\0\0\0\0\0");
  });
}

/**
 * The subjects that may belong to the topic, or why they are not known.
 * @param {string} topic
 * @returns {Promise<{subjects: Subject[], unknown?: string}>}
 */
async function subjectsOf(topic) {
  try {
    // Two requests, so that other subjects with the topic's prefix cannot crowd out these.
    const lists = await Promise.all(PARTS.map((part) => get(`subjects${query({ prefix: `${topic}-${part}` })}`)));
    const subjects = lists.flatMap((list) => list.subjects);
    // The list omits subjects that the user may not describe.
    if (subjects.length || !(await endsWithSchemaId(topic))) return { subjects };
    return { subjects, unknown: "This topic's newest records start with a schema id. Their consumers will fail on a value in plain text." };
  } catch (failure) {
    return { subjects: [], unknown: `Cannot tell whether this topic has a schema: ${/** @type {Error} */ (failure).message}` };
  }
}

/** An empty key is no key. @type {(part: Part, values: Values) => boolean} */
const isNull = (part, values) => (part === "key" ? !values.key : values.valueEncoding === "null");

/**
 * A key or value as base64; undefined if it is null.
 * @param {Part} part
 * @param {Values} values
 */
function bytesOf(part, values) {
  if (isNull(part, values)) return undefined;
  if (values[`${part}Encoding`] !== "base64") return toBase64(values[part]);
  try {
    return btoa(atob(values[part]));
  } catch {
    throw new Error(`The ${part} is not valid Base64.`);
  }
}

/**
 * Resolves with whether a record was produced.
 * @param {string} topic
 * @param {number} partitionCount
 */
export async function produce(topic, partitionCount) {
  const { subjects, unknown } = await subjectsOf(topic);
  const own = (/** @type {Part} */ part) => subjects.find((one) => one.subject === `${topic}-${part}`)?.subject;

  /** @param {Values} values */
  const risks = (values) => [
    ...PARTS.filter((part) => own(part) && values[`${part}Encoding`] === "text" && !isNull(part, values)).map((part) =>
      `This topic has the subject ${own(part)}. Consumers that use it will fail on a ${part} in plain text.`),
    ...(isNull("value", values) ? ["On a compacted topic, a tombstone deletes all earlier records with this key."] : []),
    ...(unknown && values.valueEncoding === "text" ? [unknown] : []),
  ];

  /**
   * @param {Part} part
   * @param {string} label
   * @param {Values} values
   */
  function encoding(part, label, values) {
    const options = part === "value" ? [...ENCODINGS, ["null", "Null (tombstone)"]] : ENCODINGS;
    const subject = values[`${part}Subject`] ?? own(part);
    const type = subjects.find((one) => one.subject === subject)?.type ?? "SCHEMA_FORMAT_PROTOBUF";
    return fields(part,
      field(`${label} encoding`, select(`${part}Encoding`, options, { value: own(part) ? "schema" : "text" })),
      values[`${part}Encoding`] === "schema" && [
        field(`${label} subject`, input(`${part}Subject`, { required: true, value: own(part) ?? "" })),
        field(`${label} version`, input(`${part}Version`, { type: "number", min: 1, placeholder: "latest" })),
        type === "SCHEMA_FORMAT_PROTOBUF" && field(`${label} message`, input(`${part}Message`, { placeholder: "Protobuf's first" })),
      ]);
  }

  /** @param {Values} values */
  function act(values) {
    const headers = pairs(values.headers, "Header").map(([key, value]) => ({ key, value: toBase64(value) }));
    const record = { key: bytesOf("key", values), value: bytesOf("value", values), headers };
    const parameters = Object.fromEntries(Object.entries(values).filter(([name]) => /^partition$|(Subject|Version|Message)$/.test(name)));
    const send = async () => {
      const { results: [result] } = await post(`${path("topics", topic, "records")}${query(parameters)}`, { records: [record] });
      if (result.error) throw new Error(result.error.message);
      toast(`Produced to partition ${result.partition} at offset ${result.baseOffset}.`);
    };
    if (!risks(values).length) return send();
    return ask({ title: "Produce this record?", body: risks(values).map(warning), button: "Produce anyway", danger: true, act: send });
  }

  return ask({
    title: `Produce to ${topic}`,
    wide: true,
    body: (values) => [
      fields("target",
        field("Key", input("key", { placeholder: "none" })),
        field("Partition", input("partition", { type: "number", min: 0, max: partitionCount - 1, placeholder: "by key" }))),
      encoding("key", "Key", values),
      h("hr", { key: "rule" }),
      field("Value", textarea("value", { rows: 7, disabled: isNull("value", values) })),
      encoding("value", "Value", values),
      field("Headers", textarea("headers", { rows: 2, placeholder: "name=value, one per line" })),
      risks(values).map(warning),
    ],
    button: "Produce",
    act,
  });
}

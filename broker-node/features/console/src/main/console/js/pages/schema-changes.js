// The dialogs that change the schema registry.
import { path, post } from "../api.js";
import { ask, field, fields, input, pairs, select, textarea } from "../dialog.js";
import { diff } from "../diff.js";
import { h } from "../dom.js";
import { pretty } from "../format.js";
import { badge, toast } from "../ui.js";

/** @import {Refusal} from "../api.js" */
/** @typedef {{name: string, subject: string, version: number}} Reference */
/** @typedef {{type: string, text: string, references: Reference[]}} Definition */

const FORMATS = [["SCHEMA_FORMAT_AVRO", "Avro"], ["SCHEMA_FORMAT_PROTOBUF", "Protobuf"], ["SCHEMA_FORMAT_JSON", "JSON Schema"]];
const LEVELS = ["BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE", "NONE"];

/** @param {Definition} definition */
const formatted = ({ type, text }) => (type === "SCHEMA_FORMAT_AVRO" || type === "SCHEMA_FORMAT_JSON" ? pretty(text) : text).trimEnd();

/**
 * A schema, with what it adds to and removes from another.
 * @param {Definition} before
 * @param {Definition} after
 */
export const changesView = (before, after) => h("pre", { class: "diff" },
  diff(formatted(before).split("\n"), formatted(after).split("\n")).map(([mark, text]) =>
    h({ " ": "span", "-": "del", "+": "ins" }[mark], {}, `${mark} ${text}`)));

/** @param {string} text lines of name=subject:version */
function references(text) {
  return pairs(text, "Reference").map(([name, target]) => {
    const [, subject, version] = target.match(/^(.+):(\d+)$/) ?? [];
    if (!subject) throw new Error(`The reference '${name}' must have the form name=subject:version.`);
    return { name, subject, version: Number(version) };
  });
}

/**
 * Why a schema is incompatible with its subject.
 * @param {object} schema
 * @returns {Promise<string[]>}
 */
async function problemsOf(schema) {
  try {
    return (await post("subjects/check", { schema })).problems;
  } catch (failure) {
    // The first version has nothing to be compatible with.
    if (/** @type {Refusal} */ (failure).reason === "SUBJECT_NOT_FOUND") return [];
    throw failure;
  }
}

/**
 * Checks a schema, and registers it after a preview.
 * @param {string} [subject] absent: the dialog asks for it
 * @param {Definition} [current] the version to start from
 */
export function register(subject, current) {
  const referenceLines = current?.references.map((one) => `${one.name}=${one.subject}:${one.version}`).join("\n") ?? "";
  return ask({
    title: subject ? `New version of ${subject}` : "Register a schema",
    wide: true,
    body: [
      fields("target",
        !subject && field("Subject", input("subject", { required: true, placeholder: "orders-value" })),
        field("Format", select("type", FORMATS, { value: current?.type ?? FORMATS[0][0] }))),
      field("Schema", textarea("text", { rows: 14, required: true, value: current ? formatted(current) : "" })),
      field("References", textarea("references", { rows: 2, placeholder: "name=subject:version, one per line", value: referenceLines })),
    ],
    button: "Check compatibility",
    act: async (values) => {
      const definition = { ...current, type: values.type, text: values.text, references: references(values.references) };
      const schema = { subject: subject ?? values.subject, definition };
      const problems = await problemsOf(schema);
      if (problems.length) throw new Error(["The schema is not compatible:", ...problems].join("\n"));
      return ask({
        title: `Register this schema in ${schema.subject}?`,
        wide: true,
        body: [h("p", {}, badge("Compatible", "good")), changesView(current ?? definition, definition)],
        button: "Register",
        act: async () => {
          const { version } = await post("subjects/register", { schema });
          toast(`The schema is version ${version.version}, with the id ${version.id}.`);
          location.hash = `#/${path("schemas", schema.subject)}`;
        },
      });
    },
  });
}

/**
 * @param {string} subject
 * @param {{compatibility: string}} own the subject's own config
 */
export function changeCompatibility(subject, own) {
  const options = [["", "The global level"], ...LEVELS.map((level) => [`SCHEMA_COMPATIBILITY_${level}`, level])];
  const value = own.compatibility === "SCHEMA_COMPATIBILITY_UNSPECIFIED" ? "" : String(own.compatibility);
  if (!options.some(([level]) => level === value)) options.push([value, "UNKNOWN"]);
  return ask({
    title: `Compatibility of ${subject}`,
    body: [field("Level", select("level", options, { value }), "It applies to versions that are registered from now on.")],
    button: "Change",
    act: ({ level }) => post("subjects/config", level
      ? { subject, set: { compatibility: level } }
      : { subject, clearRules: true, set: { ...own, compatibility: undefined, mode: undefined } }),
  });
}

/**
 * @param {string} subject
 * @param {number} version the one that is shown
 */
export function removeVersions(subject, version) {
  return ask({
    title: `Delete from ${subject}?`,
    body: [
      field("Versions", select("scope", [["one", `Version ${version}`], ["all", "All versions"]])),
      h("p", {}, "This is a soft deletion. Producers no longer find these versions, and existing records can still be decoded."),
    ],
    button: "Delete",
    danger: true,
    act: async ({ scope }) => {
      const { versions } = await post("subjects/delete", scope === "all" ? { subject, all: true } : { subject, version });
      toast(`Deleted version ${versions.join(", ")} of ${subject}.`);
      if (scope === "all") location.hash = "#/schemas";
    },
  });
}

// Numbers, times and bytes as people read them.

const NONE = "–";
const COUNT = new Intl.NumberFormat("en-US", { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat("en-US", { notation: "compact", maximumSignificantDigits: 3 });
const PRECISE = new Intl.NumberFormat("en-US", { maximumSignificantDigits: 3 });
const UNITS = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

const known = (value) => value !== null && value !== undefined && !Number.isNaN(value);

/** 1,234,567 */
export function count(value) {
  return known(value) ? COUNT.format(value) : NONE;
}

/** 1.23M: where the size matters and not the last digit. */
export function short(value) {
  if (!known(value)) return NONE;
  return value < 1000 ? PRECISE.format(value) : SHORT.format(value);
}

/** 1.2 MiB */
export function bytes(value) {
  if (!known(value) || value < 0) return NONE;
  let unit = 0;
  let rest = value;
  while (rest >= 1024 && unit < UNITS.length - 1) {
    rest /= 1024;
    unit++;
  }
  return `${PRECISE.format(rest)} ${UNITS[unit]}`;
}

export const perSecond = (value) => (known(value) ? `${short(value)}/s` : NONE);
export const bytesPerSecond = (value) => (known(value) ? `${bytes(value)}/s` : NONE);

/** 604800000 -> 7 d; the largest unit that divides it. */
export function duration(millis) {
  if (millis < 0) return "forever";
  for (const [size, unit] of [[86400000, "d"], [3600000, "h"], [60000, "min"], [1000, "s"]]) {
    if (millis >= size && millis % size === 0) return `${COUNT.format(millis / size)} ${unit}`;
  }
  return `${COUNT.format(millis)} ms`;
}

/** How long ago, roughly: "3 min". */
export function age(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 90) return `${seconds} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  if (seconds < 129600) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86400)} d`;
}

const two = (number) => String(number).padStart(2, "0");

/** 14:03:07, in the reader's own time. */
export function clock(millis) {
  const at = new Date(millis);
  return `${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
}

/** 2026-11-25 14:03:07.123 */
export function moment(millis) {
  const at = new Date(millis);
  const day = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  return `${day} ${clock(millis)}.${String(at.getMilliseconds()).padStart(3, "0")}`;
}

/** "1 partition", "3 partitions". */
export function plural(number, one, many = `${one}s`) {
  return `${count(number)} ${number === 1 ? one : many}`;
}

/** "0, 1 and 2" */
export function list(items) {
  return items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;
}

export function fromBase64(text) {
  return Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
}

export function toBase64(text) {
  let binary = "";
  for (const byte of new TextEncoder().encode(text)) binary += String.fromCharCode(byte);
  return btoa(binary);
}

/**
 * Bytes of a key or a value: {text, kind}, where kind is text, json or bytes. What is no UTF-8 is shown as hexadecimal
 * numbers, and so are control characters other than spacing and a log line's colour codes.
 */
export function content(base64) {
  if (base64 === undefined || base64 === null) return { text: null, kind: "null" };
  const raw = fromBase64(base64);
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(raw);
    // eslint-disable-next-line no-control-regex
    if (/[\x00-\x08\x0b\x0c\x0e-\x1f]/.test(text.replace(/\x1b\[[\d;]*[mK]/g, ""))) throw new TypeError("binary");
    return { text, kind: /^\s*[[{]/.test(text) && isJson(text) ? "json" : "text" };
  } catch {
    return { text: [...raw].map((byte) => byte.toString(16).padStart(2, "0")).join(" "), kind: "bytes" };
  }
}

function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** JSON with line ends and steps. Numbers keep all their digits: it is the text that is laid out, not what it means. */
export function pretty(json) {
  let depth = 0;
  let inText = false;
  let out = "";
  for (let i = 0; i < json.length; i++) {
    const c = json[i];
    if (inText) {
      out += c;
      if (c === "\\") out += json[++i] ?? "";
      else if (c === '"') inText = false;
    } else if (c === '"') {
      inText = true;
      out += c;
    } else if (c === "{" || c === "[") {
      const rest = json.slice(i + 1).match(/^\s*[\]}]/);
      if (rest) {
        out += c + json[i + rest[0].length];
        i += rest[0].length;
      } else out += c + line(++depth);
    } else if (c === "}" || c === "]") out += line(--depth) + c;
    else if (c === ",") out += c + line(depth);
    else if (c === ":") out += ": ";
    else if (!/\s/.test(c)) out += c;
  }
  return out;
}

/** Without a limit, deeply nested JSON would grow quadratically. */
const INDENT_MAX = 40;

const line = (depth) => `\n${"  ".repeat(Math.max(0, Math.min(INDENT_MAX, depth)))}`;

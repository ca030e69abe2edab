// The command that does what a page does.
import { h } from "./dom.js";

const DEFAULT_ADDRESS = "127.0.0.1:9092";

/** The options whose value is a name that a user chose. */
const NAMED = new Set(["--topic", "--group", "--subject", "--entity-name", "--transactional-id"]);

/** A word as a shell takes it, whatever is in it. */
export function quoted(word) {
  const text = String(word);
  if (/^(?!=)[\w@%+=:,./-]+$/.test(text)) return text;
  // eslint-disable-next-line no-control-regex
  if (/[\x00-\x1f\x7f]/.test(text)) {
    const escaped = text.replace(/[\\']/g, "\\$&")
      // eslint-disable-next-line no-control-regex
      .replace(/[\x00-\x1f\x7f]/g, (c) => `\\x${c.charCodeAt(0).toString(16).padStart(2, "0")}`);
    return `$'${escaped}'`;
  }
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** A line for a shell; `address` is the node's that answers here. */
export function line(words, address) {
  const all = ["kq"];
  for (const word of words) {
    // A name such as "--all-groups" must not be read as an option.
    if (NAMED.has(all.at(-1)) && String(word).startsWith("-")) all.push(`${all.pop()}=${word}`);
    else all.push(word);
  }
  if (address && address !== DEFAULT_ADDRESS) all.push("-b", address);
  return all.map(quoted).join(" ");
}

export function copy(text, button) {
  const said = button.textContent;
  const done = (word) => {
    button.textContent = word;
    setTimeout(() => { button.textContent = said; }, 1200);
  };
  navigator.clipboard
    ? navigator.clipboard.writeText(text).then(() => done("Copied"), () => done("Permission denied"))
    : done("Requires HTTPS");
}

/** The line with a button that copies it. */
export function command(text) {
  return h("p", { class: "command" },
    h("code", { title: "The equivalent command" }, text),
    h("button", { type: "button", class: "quiet", onclick: (event) => copy(text, event.currentTarget) }, "Copy"));
}

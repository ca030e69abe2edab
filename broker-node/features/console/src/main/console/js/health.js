// The cluster's health in one sentence. The node's health model decides; this only shows its findings.
import { h } from "./dom.js";

const STALE = "This node has no contact with an active controller, so what it shows may be stale.";

/**
 * Returns {level: "good", "warn", "bad" or "", text, more: other sentences, findings: those that are problems}.
 * refusal: why the node gave no health report; undefined if it did.
 */
export function headline(health, refusal) {
  if (!health) return { level: "", text: refusal ?? "Loading…", more: [], findings: [] };
  const findings = health.findings.filter((finding) => finding.severity !== "HEALTH_SEVERITY_NOTE");
  if (findings.length === 0) return { level: "good", text: "The cluster is healthy.", more: [], findings };
  const [worst, ...others] = findings;
  const more = [...(health.stale ? [STALE] : []), ...others.map((finding) => finding.problem)];
  return { level: worst.severity === "HEALTH_SEVERITY_CRITICAL" ? "bad" : "warn", text: worst.problem, more, findings };
}

export function banner({ level, text, more }) {
  if (level !== "warn" && level !== "bad") return null;
  return h("p", { class: level }, h("a", { href: "#/" }, text), more.length ? ` ${more[0]}` : "");
}

/** What goes under the headline: the impact of the worst problem and its next steps, then the other problems. */
export function details({ more, findings: [worst] }) {
  if (!worst) return null;
  const lines = [worst.impact, ...worst.nextSteps.map((step) => `Next: ${step}`), ...more];
  return h("ul", { class: "problems" }, lines.map((text) => h("li", {}, text)));
}

// Writing a record by hand.
import { path, post, query } from "../api.js";
import { h } from "../dom.js";
import { count, toBase64 } from "../format.js";

export function producer(app, name, written) {
  let said = "";
  let failed = false;
  let busy = false;

  async function send(event) {
    event.preventDefault();
    const form = event.target;
    const { key, value, partition, headers } = Object.fromEntries(new FormData(form));
    busy = true;
    app.draw();
    try {
      const record = {
        ...(key === "" ? {} : { key: toBase64(key) }),
        value: toBase64(value),
        headers: headers.split("\n").filter((one) => one.trim()).map((one) => {
          const at = one.indexOf("=");
          if (at < 0) throw new Error(`Header line '${one}' has no '=': use name=value. The record was not produced.`);
          return { key: one.slice(0, at), value: toBase64(one.slice(at + 1)) };
        }),
      };
      const { results } = await post(`${path("topics", name)}/records${query({ partition })}`, { records: [record] });
      if (results[0].error) throw new Error(results[0].error.message);
      said = `Produced to partition ${results[0].partition} at offset ${count(results[0].baseOffset)}.`;
      failed = false;
      form.elements.value.value = "";
      written();
    } catch (failure) {
      said = failure.message;
      failed = true;
    }
    busy = false;
    app.draw();
  }

  return {
    view: (partitions) => h("section", {},
      h("h2", {}, "Produce a record"),
      h("form", { class: "produce", onsubmit: send },
        h("div", { class: "row" },
          h("label", { class: "field grow" }, h("span", {}, "Key"), h("input", { name: "key", class: "mono", autocomplete: "off", spellcheck: "false", placeholder: "none" })),
          h("label", { class: "field" }, h("span", {}, "Partition"), h("select", { name: "partition" },
            h("option", { value: "" }, "By key"), partitions.map((one) => h("option", { value: one.index }, one.index))))),
        h("label", { class: "field" }, h("span", {}, "Value"), h("textarea", { name: "value", rows: 4, class: "mono", spellcheck: "false" })),
        h("details", {}, h("summary", {}, "Headers"), h("textarea", { name: "headers", rows: 2, class: "mono", spellcheck: "false",
          "aria-label": "Headers", placeholder: "name=value, one per line" })),
        h("div", { class: "row" },
          h("button", { type: "submit", class: "main", disabled: busy }, "Produce"),
          said && h("span", { class: failed ? "refused" : "muted", role: "status" }, said)))),
  };
}

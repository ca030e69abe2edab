// Builds the page, and changes what is there already into what it should be, so that live data take neither focus nor
// selection away. Text only ever becomes text: names, keys and values of strangers cannot be markup, because nothing here
// reads any.

const SVG = new Set(["svg", "path"]);

// Symbols, because a form exposes its fields as properties: one named "key" would hide a plain property of that name.
const KEY = Symbol("key");
const GIVEN = Symbol("given");

/** A node to be: a tag with what it has. `on...` are handlers, `hook` is told of the element each time. */
export function h(tag, props, ...children) {
  return { tag, props: props ?? {}, children: children.flat(Infinity).filter((c) => c !== null && c !== undefined && c !== false) };
}

/** Makes the children of `parent` what they should be. */
export function render(parent, ...children) {
  const wanted = children.flat(Infinity).filter((c) => c !== null && c !== undefined && c !== false);
  const keyed = new Map();
  const keys = new Set(wanted.map((want) => want.props?.key));
  for (const node of [...parent.childNodes]) {
    // Removed first, or the fields after it would be moved and lose the focus.
    if (node[KEY] !== undefined && !keys.has(node[KEY])) node.remove();
    else if (node[KEY] !== undefined) keyed.set(node[KEY], node);
  }
  let at = parent.firstChild;
  for (const want of wanted) {
    let node = want.tag && want.props.key !== undefined ? keyed.get(want.props.key) : at;
    if (!node || !fits(node, want)) {
      node = create(want);
    }
    if (node === at) {
      at = at.nextSibling;
    } else {
      parent.insertBefore(node, at);
    }
    update(node, want);
  }
  while (at) {
    const next = at.nextSibling;
    at.remove();
    at = next;
  }
}

function fits(node, want) {
  if (!want.tag) return node.nodeType === Node.TEXT_NODE;
  return node.localName === want.tag && node[KEY] === want.props.key;
}

function create(want) {
  if (!want.tag) return document.createTextNode("");
  const node = SVG.has(want.tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", want.tag)
    : document.createElement(want.tag);
  node[KEY] = want.props.key;
  node[GIVEN] = {};
  return node;
}

function update(node, want) {
  if (!want.tag) {
    const text = String(want);
    if (node.data !== text) node.data = text;
    return;
  }
  const props = want.props;
  const before = node[GIVEN];
  for (const name of Object.keys(before)) {
    if (!(name in props)) set(node, name, null);
  }
  for (const [name, value] of Object.entries(props)) {
    if (name !== "value" && before[name] !== value) set(node, name, value);
  }
  node[GIVEN] = props;
  if (!props.opaque) render(node, want.children);
  // What somebody has typed since is his; and a choice needs its options first.
  if ("value" in props && before.value !== props.value) node.value = props.value;
  if (props.hook) props.hook(node);
}

function set(node, name, value) {
  if (name === "key" || name === "hook" || name === "opaque" || name === "value") return;
  if (name.startsWith("on")) {
    node[name] = value;
  } else if (name === "width%") {
    // A policy that lets no style in by markup lets scripts set one.
    node.style.width = `${value}%`;
  } else if (value === null || value === undefined || value === false) {
    node.removeAttribute(name);
  } else {
    node.setAttribute(name, value === true ? "" : value);
  }
}

// The filter state and its listeners. Filters apply to all tabs.
const selected = { words: "", namespace: "", release: "", status: new Set(), qos: new Set(), severity: new Set() };
const listeners = [];
const onFilter = (listener) => listeners.push(listener);
const STATES = [...SEVERITIES, "waived"];
const LABELS = { error: "Errors", warning: "Warnings", note: "Notes", waived: "Waived" };

function matches(entry) {
  return (!selected.namespace || entry.namespace === selected.namespace)
    && (!selected.qos.size || selected.qos.has(entry.qos))
    && (!selected.words || haystack(entry).includes(selected.words));
}

const matchesFinding = (finding) => matches(finding) && (!selected.release || finding.releases.includes(selected.release))
  && (!selected.severity.size || selected.severity.has(finding.state));

const haystacks = new WeakMap();
function haystack(entry) {
  if (!haystacks.has(entry)) {
    const parts = [entry.kind, `${entry.namespace}/${entry.name}`, entry.rule, entry.field, entry.message, entry.fix, entry.file, entry.reason, ...(entry.releases ?? [])];
    haystacks.set(entry, parts.filter(Boolean).join("\n").toLowerCase());
  }
  return haystacks.get(entry);
}

// Pods have no severity: they match through their findings.
let objectsWithFindings = null;
function matchesPod(pod) {
  if (!matches(pod)) return false;
  if (!selected.severity.size) return true;
  objectsWithFindings ??= new Set(findings.filter(matchesFinding).map((finding) => finding.object));
  return objectsWithFindings.has(pod.object);
}

function applyFilters() {
  objectsWithFindings = null;
  hideTip();
  for (const listener of listeners) listener();
  const shown = findings.filter(matchesFinding).length;
  byId("status").textContent = `${plural(shown, "finding")} shown`;
}

function toggle(set, value) {
  if (!set.delete(value)) set.add(value);
  applyFilters();
}

function chip(set, value, label, kind) {
  const button = make("button", { type: "button", class: `chip ${kind}`, "aria-pressed": "false", "data-filter": value, onclick: () => toggle(set, value) }, make("i", { "aria-hidden": "true" }), label);
  onFilter(() => button.setAttribute("aria-pressed", String(set.has(value))));
  return button;
}

function buildFilters() {
  const search = make("input", { type: "search", id: "words", placeholder: "Search", "aria-label": "Search all tabs", autocomplete: "off" });
  search.addEventListener("input", () => { selected.words = search.value.trim().toLowerCase(); applyFilters(); });
  const select = make("select", { id: "namespace", "aria-label": "Namespace" }, make("option", { value: "" }, "All namespaces"), namespaces.map((name) => make("option", { value: name }, name)));
  select.addEventListener("change", () => { selected.namespace = select.value; applyFilters(); });
  const release = make("select", { id: "release", "aria-label": "Release", hidden: releases.length < 2 }, make("option", { value: "" }, "All releases"), releases.map(({ name }) => make("option", { value: name }, name)));
  release.addEventListener("change", () => { selected.release = release.value; applyFilters(); });
  onFilter(() => { release.value = selected.release; });
  const reset = make("button", { type: "button", class: "quiet", id: "reset", hidden: true, onclick: () => {
    Object.assign(selected, { words: "", namespace: "", release: "" });
    selected.status.clear();
    selected.qos.clear();
    selected.severity.clear();
    search.value = select.value = "";
    applyFilters();
    search.focus();
  } }, "Clear");
  onFilter(() => { reset.hidden = !(selected.words || selected.namespace || selected.release || selected.status.size || selected.qos.size || selected.severity.size); });
  const present = STATES.filter((state) => findings.some((finding) => finding.state === state));
  byId("filters").append(
    search,
    select,
    release,
    make("div", { class: "chips", role: "group", "aria-label": "Severity" }, present.map((state) => chip(selected.severity, state, LABELS[state], state))),
    make("div", { class: "chips", role: "group", "aria-label": "Quality of service class" }, CLASSES.filter((name) => pods.some((pod) => pod.qos === name)).map((name) => chip(selected.qos, name, name, name))),
    reset,
  );
}

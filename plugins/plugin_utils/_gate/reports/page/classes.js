// The Classes tab: QoS classes and the eviction order.
const CLASS_DESCRIPTIONS = {
  BestEffort: "no requests: usually evicted first under memory pressure",
  Burstable: "may exceed its requests, and then risks eviction",
  Guaranteed: "never exceeds its requests: evicted last",
};

function buildClasses(panel) {
  const lanes = make("div", { class: "lanes" });
  const ladder = make("div", {});
  panel.append(lanes, ladder);
  const select = make("select", { id: "node", "aria-label": "Node" }, make("option", { value: "" }, "a full node"), data.placed.map(([node], index) => make("option", { value: index }, text(node))));
  select.addEventListener("change", () => { selectedNode = select.value; draw(); select.focus(); });
  const draw = () => {
    const shown = evictionOrder.filter(matchesPod);
    lanes.replaceChildren(...CLASSES.map((name) => classCard(name, shown.filter((entry) => entry.qos === name))));
    ladder.replaceChildren(...evictionList(placedOn(shown), select));
  };
  onFilter(draw);
  draw();
}

function classCard(name, entries) {
  return make("section", { class: `lane ${name}` },
    make("h2", {}, make("i", { class: `dot ${name}`, "aria-hidden": "true" }), name, make("b", {}, entries.length.toLocaleString("en"))),
    make("p", {}, CLASS_DESCRIPTIONS[name]),
    make("div", { class: "tiles", "aria-hidden": "true" }, entries.map((entry) => withTip(make("i", { class: name }), () => evictionTip(entry)))));
}

function evictionTip(entry) {
  return [
    make("strong", {}, titleOf(entry)),
    make("p", {}, `${entry.qos}: ${entry.reason}`),
    make("p", { class: "dim" }, `memory: ${entry.evictionReason}${entry.score === null ? "" : ` · oom_score_adj ${entry.score}`}`),
  ];
}

// The pods on the selected node, or all workloads if none is selected.
let selectedNode = "";

function placedOn(shown) {
  if (selectedNode === "") return [...shown].sort((one, other) => one.environment.localeCompare(other.environment));
  const fitting = new Set(shown);
  return data.placed[Number(selectedNode)][1]
    .filter(([number]) => fitting.has(evictionOrder[number]))
    .map(([number, pod], index) => ({ ...evictionOrder[number], name: text(pod), rank: index + 1 }));
}

function evictionList(shown, select) {
  // Reserve space for the open-ended bars of pods without a limit.
  const room = shown.some((entry) => entry.limit < 0) ? 0.72 : 1;
  const max = shown.reduce((found, entry) => Math.max(found, entry.limit, entry.requested), 1) / room;
  const list = make("ol", { class: "ladder" });
  paginate(shown, (entry) => evictionRow(entry, max), 60, list);
  return [
    make("h2", {}, "Eviction order on ", data.placed.length ? select : "a full node"),
    make("p", { class: "lead" }, "Ranks only the pods of the input, and assumes that each uses its full memory limit. The kubelet ranks by usage above the request and by priority, not by QoS class."),
    shown.length ? list : make("p", { class: "empty" }, "No pod matches these filters."),
  ];
}

function evictionRow(entry, max) {
  const unlimited = entry.limit < 0;
  const part = (bytes) => `${Math.max(bytes ? 0.6 : 0, (100 * bytes) / max)}%`;
  const over = unlimited ? max - Math.min(entry.requested, max) : Math.max(0, entry.limit - entry.requested);
  return withTip(make("li", { tabindex: "0" },
    make("span", { class: "rank" }, entry.critical ? "–" : entry.rank),
    make("span", { class: "name" }, make("b", {}, `${entry.namespace}/${entry.name}`), make("small", {}, [entry.environment, entry.kind, entry.qos].filter(Boolean).join(" · "))),
    make("span", { class: `meter ${entry.qos}`, "aria-hidden": "true" }, make("i", { class: "requested", size: part(entry.requested) }), make("i", { class: unlimited ? "over unlimited" : "over", size: part(over) })),
    make("span", { class: "amount" }, unlimited ? `${size(entry.requested)} + no limit` : over ? `${size(entry.requested)} + ${size(over)}` : size(entry.requested))), () => evictionTip(entry));
}

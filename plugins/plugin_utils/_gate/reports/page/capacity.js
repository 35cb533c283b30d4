// The Capacity tab: each node with its requests, what its loss means, and whether it can be removed. The endangered nodes come first.
const capacity = data.capacity;
const MAX_ENDANGERED = 5; // above the summary
const shownNodes = () => capacity.nodes.filter((node) => `${node.name} ${node.domain}`.toLowerCase().includes(selected.words));

function capacityOverview() {
  const styled = (style) => capacity.nodes.filter((node) => node.answers[0][1] === style).length;
  const spare = capacity.removable.length;
  return [
    ...(capacity.kinds.length ? capacity.kinds : [{ ...capacity, nodes: "", devices: [] }]).map((kind) =>
      make("section", { class: "share" }, make("h2", {}, kind.nodes ? `Requested on ${kind.nodes}` : "Requested by pods"), usages(kind))),
    bars(`If a ${capacity.unit} fails`, [["can fail", styled("good"), "good"], ["costs replicas or is in doubt", styled("warning"), "warning"], ["must not fail", styled("error"), "error"], ["not checked", styled("dim"), "note"]]),
    bars("Removable nodes", [[spare > 1 ? "can be removed together" : "can be removed", spare, "good"], ["stay", capacity.nodes.length - spare, "none"]]),
  ];
}

function usages(nodes) {
  const devices = nodes.devices.map((device) => usage(...device));
  return make("div", { class: "usages" }, devices, usage("CPU", nodes.cpu_percent), usage("Memory", nodes.memory_percent));
}

function usage(label, percent, amount = `${percent}%`) {
  return make("div", { class: `usage ${percent > 85 ? "warning" : "note"}` },
    make("span", { class: "dim" }, label),
    make("span", { class: "meter", "aria-hidden": "true" }, make("i", { size: `${Math.min(percent, 100)}%` })),
    make("b", {}, amount));
}

function buildCapacity(panel) {
  const endangered = make("div", { class: "rows endangered" });
  const list = make("div", { class: "rows" });
  const row = (node) => make("article", { class: "row node", tabindex: "-1" },
    make("h3", {}, node.name, capacity.unit === "node" ? null : make("small", { class: "dim" }, ` ${node.domain}`)),
    usages(node),
    node.answers.map(([answer, style], index) => make("div", { class: `answer ${style}` }, make("small", { class: "dim" }, capacity.headings[index]), make("span", {}, answer))));
  panel.append(
    endangered,
    ...capacity.summary.map((sentence) => make("p", { class: "sentence" }, sentence)),
    capacity.command ? make("pre", {}, make("code", {}, capacity.command)) : "",
    make("p", { class: "lead" }, "The bars show what pods request, not what they use. Each \u201cyes\u201d holds if only that node is removed."),
    list);
  onFilter(() => {
    const shown = shownNodes();
    const worst = shown.filter((node) => node.answers[0][1] === "error").slice(0, MAX_ENDANGERED);
    const others = shown.filter((node) => !worst.includes(node));
    endangered.replaceChildren(...worst.map(row));
    endangered.hidden = !worst.length;
    list.replaceChildren();
    list.hidden = worst.length > 0 && !others.length;
    paginate(others, row, 100, list);
  });
}

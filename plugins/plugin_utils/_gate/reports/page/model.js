// Unpacks the data that `reports/page_data.py` has packed.
const data = JSON.parse(byId("data").textContent);
const SEVERITIES = ["error", "warning", "note"];
const CLASSES = ["BestEffort", "Burstable", "Guaranteed"];
const OUTCOMES = ["yes", "no", "unknown", "waiting", ""];
const text = (number) => data.texts[number];
const titleOf = (entry) => `${entry.kind ? `${entry.kind} ` : ""}${entry.namespace ? `${entry.namespace}/` : ""}${entry.name || "(no name)"}`;

const pods = data.pods.map(([object, kind, namespace, name, reason, cpu, memory, message, missing, help, qos, outcome, count, feasible], row) => ({
  object, kind: text(kind), namespace: text(namespace), name: text(name), reason: text(reason), cpu: text(cpu), memory: text(memory),
  message: text(message), missing: text(missing), help: text(help), qos: CLASSES[qos] ?? "", outcome: OUTCOMES[outcome],
  count, feasible, row,
}));
const classOf = new Map(pods.map((pod) => [pod.object, pod.qos]));

const findings = data.findings.map(([object, severity, rule, kind, namespace, name, field, message, fix, certainty, file, line, first, lines, waived, group, releases, template]) => {
  const entry = {
    object, group, severity: SEVERITIES[severity], rule: text(rule), kind: text(kind), namespace: text(namespace), name: text(name),
    field: text(field), message: text(message), fix: text(fix), certainty: text(certainty), file: text(file), line, first,
    releases: releases.map(text), template: template.length ? { file: text(template[0]), line: template[1] } : null,
    lines: lines.map(text), waived: waived.length ? { reason: text(waived[0]), until: waived[1], active: waived[2] === 1 } : null,
  };
  entry.state = entry.waived?.active ? "waived" : entry.severity;
  entry.qos = classOf.get(object) ?? "";
  return entry;
}).sort((one, other) => one.group - other.group);

const releases = data.releases.map(([name, status, environment, reason, fix, objects, optional]) => ({
  name: text(name), status: text(status), environment: text(environment), reason: text(reason), fix: text(fix), objects, optional: optional === 1,
}));
const skippedFiles = data.skipped_files.map(([file, reason]) => ({ file: text(file), reason: text(reason) }));

const nodes = data.nodes.map((names) => names.map(text));
const cells = data.matrix.cells.map(([kind, reason]) => ({ kind: text(kind), reason: text(reason) }));
const patterns = data.matrix.patterns.map((runs) => {
  const row = [];
  for (let index = 0; index < runs.length; index += 2) row.push(...Array(runs[index + 1]).fill(runs[index]));
  return row;
});
const cellsOf = (pod) => patterns[data.matrix.rows[pod.row]] ?? [];

const evictionOrder = data.standings.map(([object, kind, namespace, name, reason, evictionReason, qos, requested, limit, score, critical], index) => ({
  object, kind: text(kind), namespace: text(namespace), name: text(name), reason: text(reason), evictionReason: text(evictionReason), qos: CLASSES[qos],
  requested, limit, score, critical: critical === 1, environment: data.environments.length ? text(data.environments[index]) : "",
}));

// Pods of different clusters do not compete, so each environment has its own ranks.
const ranked = new Map();
for (const entry of evictionOrder) {
  entry.rank = (ranked.get(entry.environment) ?? 0) + 1;
  ranked.set(entry.environment, entry.rank);
}

const nodeCount = data.known_nodes;
const namespaces = [...new Set([...pods, ...findings].map((entry) => entry.namespace).filter(Boolean))].sort();

// Files are shown relative to their common directory.
const commonDirectory = (() => {
  const files = [...new Set(findings.map((finding) => finding.file).filter(Boolean))];
  if (!files.length) return "";
  let prefix = files[0].slice(0, files[0].lastIndexOf("/") + 1);
  for (const file of files) while (!file.startsWith(prefix)) prefix = prefix.slice(0, prefix.slice(0, -1).lastIndexOf("/") + 1);
  return prefix;
})();
const shortFile = (file) => file.slice(commonDirectory.length);

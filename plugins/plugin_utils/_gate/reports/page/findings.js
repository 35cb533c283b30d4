// The Findings tab: message, manifest lines and fix, the most severe first.
const SEVERITY_NAMES = { error: "Error", warning: "Warning", note: "Note", waived: "Waived" };

function buildFindings(panel) {
  const list = make("div", { class: "findings" });
  panel.append(list);
  const draw = () => {
    const found = findings.filter(matchesFinding);
    list.replaceChildren();
    if (found.length) paginate(groupsOf(found), groupCard, 40, list);
    else list.append(make("p", { class: "empty" }, findings.length ? "No finding matches these filters." : "No findings."));
    if (data.left_out.findings) list.append(make("p", { class: "empty" }, `${plural(data.left_out.findings, "more finding")} are in the JSON report.`));
  };
  onFilter(draw);
  draw();
}

function groupsOf(sorted) {
  const groups = [];
  for (const finding of sorted) {
    if (groups.at(-1)?.[0].group === finding.group) groups.at(-1).push(finding);
    else groups.push([finding]);
  }
  return groups;
}

// Equal findings share the card of the first one. The cards of the others are built on request.
function groupCard([first, ...others]) {
  const element = card(first);
  if (!others.length) return element;
  const titles = [...new Set(others.map(titleOf))];
  const list = make("div", { class: "findings" });
  const fill = () => { if (!list.childElementCount) paginate(others, card, 40, list); };
  element.append(make("details", { class: "others" },
    make("summary", { onclick: fill }, make("b", {}, plural(others.length, "more time")), `: ${titles.slice(0, 3).join(", ")}${titles.length > 3 ? ` and ${plural(titles.length - 3, "more object")}` : ""}`), list));
  return element;
}

function card(finding) {
  const place = finding.file ? `${shortFile(finding.file)}${finding.line ? `:${finding.line}` : ""}` : "";
  return make("article", { class: `finding ${finding.state}`, tabindex: "-1", "aria-label": `${SEVERITY_NAMES[finding.state]}: ${titleOf(finding)}` },
    make("div", { class: "details" },
      make("header", {},
        make("span", { class: `tag ${finding.state}` }, SEVERITY_NAMES[finding.state]),
        make("code", { class: "rule" }, finding.rule),
        finding.certainty ? make("span", { class: "certainty" }, finding.certainty) : null),
      make("h2", {}, finding.kind ? make("span", { class: "kind" }, finding.kind) : null, `${finding.namespace ? `${finding.namespace}/` : ""}${finding.name || place}`,
        finding.qos ? make("span", { class: `qos ${finding.qos}` }, finding.qos) : null),
      make("p", { class: "message" }, finding.message),
      finding.field ? make("p", { class: "field" }, make("code", {}, ...breakable(finding.field))) : null,
      finding.fix ? make("p", { class: "fix" }, make("b", {}, "Fix"), make("span", {}, finding.fix)) : null,
      finding.template ? make("p", { class: "fix" }, make("b", {}, "Template"), make("code", {}, ...breakable(`${finding.template.file}${finding.template.line ? `:${finding.template.line}` : ""}`))) : null,
      releases.length > 1 && finding.releases.length ? make("p", { class: "in-releases" }, `In ${plural(finding.releases.length, "release")}: ${finding.releases.slice(0, 3).join(", ")}${finding.releases.length > 3 ? ", …" : ""}`) : null,
      finding.waived ? make("p", { class: "waiver" }, make("b", {}, finding.waived.active ? `Waived until ${finding.waived.until}` : `Waiver expired ${finding.waived.until}`), make("span", {}, finding.waived.reason)) : null),
    source(finding, place));
}

// Long paths may break after a dot.
const breakable = (path) => path.split(/(?<=\.)/).flatMap((part) => [part, make("wbr")]);

function source(finding, place) {
  const { file, line: marked } = finding;
  if (!place) return null;
  const lines = finding.lines.map((line, index) => {
    const number = finding.first + index;
    return make("li", { value: number, class: number === marked ? "here" : null, "aria-current": number === marked ? "true" : null }, make("span", {}, line || " "));
  });
  return make("figure", { class: "source" },
    make("figcaption", { title: file }, place),
    lines.length ? make("ol", { tabindex: "0", "aria-label": `Lines of ${place}` }, lines) : null);
}

// The Releases tab: what needs attention first, then the files that were not checked.
const STATUS_KINDS = { rejected: "error", "not checked": "warning", accepted: "good" };
const hasWords = (...parts) => parts.join("\n").toLowerCase().includes(selected.words);
const matchesRelease = (release) => (!selected.status.size || selected.status.has(release.status))
  && (!selected.release || selected.release === release.name)
  && hasWords(release.name, release.environment, release.reason);
// A fix has its command between backticks.
const withCode = (text) => text.split("`").map((part, index) => index % 2 ? make("code", {}, part) : part);

function buildReleases(panel) {
  const present = Object.keys(STATUS_KINDS).filter((status) => releases.some((release) => release.status === status));
  const sorted = present.flatMap((status) => releases.filter((release) => release.status === status));
  const counts = new Map();
  const faults = findings.filter((finding) => finding.rule !== "release-not-checked"); // The row itself says that.
  for (const name of faults.flatMap((finding) => finding.releases)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const list = make("div", { class: "rows" });
  const files = make("div", { class: "rows" });
  const label = (status) => `${releases.filter((release) => release.status === status).length} ${status}`;
  panel.append(make("div", { class: "chips", role: "group", "aria-label": "Status" }, present.map((status) => chip(selected.status, status, label(status), STATUS_KINDS[status]))), list);
  if (data.proposal.length) panel.append(make("h2", {}, "Proposal for .kubectl-gate.yaml"), make("pre", { tabindex: "0" }, data.proposal.join("\n")));
  if (skippedFiles.length) panel.append(make("h2", {}, `${plural(skippedFiles.length, "file")} skipped`), files);
  const fill = (parent, found, build) => {
    parent.replaceChildren();
    if (found.length) paginate(found, build, 100, parent);
    else parent.append(make("p", { class: "empty" }, "Nothing matches these filters."));
  };
  onFilter(() => {
    fill(list, sorted.filter(matchesRelease), (release) => releaseRow(release, counts.get(release.name) ?? 0));
    fill(files, skippedFiles.filter(({ file, reason }) => hasWords(file, reason)), ({ file, reason }) => make("div", { class: "row file" }, make("code", {}, file), make("span", { class: "dim" }, reason)));
  });
}

function releaseRow(release, count) {
  const showFindings = () => {
    selected.release = release.name;
    applyFilters();
    open("findings");
    byId("tab-findings").focus();
  };
  return make("div", { class: "row", tabindex: "-1" },
    make("span", { class: `tag ${STATUS_KINDS[release.status]}` }, release.status),
    make("span", {}, make("b", {}, release.name), " ", release.objects || !release.reason ? make("span", { class: "dim" }, plural(release.objects, "object")) : null),
    count ? make("button", { type: "button", class: "quiet", onclick: showFindings }, plural(count, "finding")) : null,
    release.reason ? make("p", { class: "dim" }, release.reason, release.optional ? " (allowed by the configuration)" : "") : null,
    release.fix && !release.optional ? make("p", { class: "dim" }, "Fix: ", withCode(release.fix)) : null);
}

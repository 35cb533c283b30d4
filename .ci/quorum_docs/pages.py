"""Converts the Markdown pages, which are written to be read in the repository, to pages of the site."""

from __future__ import annotations

import html
import os
import re
from pathlib import Path
from typing import NamedTuple

from quorum_docs import ROOT
from quorum_docs.blocks import Block, find_blocks, replace_blocks
from quorum_docs.commands import Result, run_page
from quorum_docs.translations import is_chinese

DOCS = ROOT / "docs"
HOME = DOCS / "README.md"
CHINESE_HOME = DOCS / "zh/README.md"
LIST_ENTRY = re.compile(r"(?m)^- \[(.+?)\]\(([\w./-]+\.md)\)")
WORKS_OFFLINE = "works without a cluster"
CHINESE = {
    WORKS_OFFLINE: "无需集群即可运行",
    "command": "命令",
    "needs a backup host": "需要备份主机",
    "needs a cluster": "需要集群",
    "needs a container registry": "需要镜像仓库",
    "needs a database": "需要数据库",
    "needs a host": "需要主机",
    "needs a repository": "需要备份仓库",
    "needs a role with templates": "需要带有模板的 role",
    "needs hosts": "需要主机",
    "needs internet access": "需要访问互联网",
    "needs kubectl": "需要 kubectl",
    "needs one of these systems": "需要上述系统之一",
    "needs your mirrors": "需要你的镜像地址",
}


class Page(NamedTuple):
    recorded: str  # the source with the current output of its commands
    labeled: str  # the same, with labels that say what the commands need
    problems: list[str]


def site_files() -> dict[Path, str]:
    """Return the path in the site's sources for each file of the repository that the site contains."""
    return {
        **{path: path.relative_to(DOCS).as_posix() for path in sorted(DOCS.rglob("[!.]*.*"))},
        HOME: "index.md",
        CHINESE_HOME: "zh/index.md",
        ROOT / "CHANGELOG.md": "changelog.md",
        ROOT / "CONTRIBUTING.md": "contributing.md",
        ROOT / "DEVELOPMENT.md": "development.md",
    }


def evaluate(source: str, *, chinese: bool = False) -> Page:
    """Run the commands of a page. Each problem starts with its line number."""
    blocks = find_blocks(source)
    recorded, labeled, problems = [], [], []
    for block, results in zip(blocks, run_page(blocks)):
        if not results:
            continue
        text = _current_text(block, results)
        if text != block.text:
            recorded.append((block, f"```console\n{text}```\n"))
        language = "transcript" if block.is_transcript else "bash"
        labeled.append((block, f"```{language}\n{text}```\n\n{_label(results, CHINESE if chinese else {})}\n\n"))
        problems += [f"{block.lines.start + 1}: {result.problem}" for result in results if result.problem]
    return Page(replace_blocks(source, recorded), replace_blocks(source, labeled), problems)


def _current_text(block: Block, results: list[Result]) -> str:
    if not block.is_transcript:
        return block.text
    return "".join(f"$ {result.command.line}\n{result.command.output}" for result in results)


def _label(results: list[Result], words: dict[str, str]) -> str:
    """Return what the reader needs for these commands, or "". Other reasons to skip one concern only the build."""
    numbers: dict[str, list[str]] = {}
    for number, result in enumerate(results, 1):
        reason = result.skip_reason.removeprefix("it ")
        if not reason or reason.startswith("needs "):
            numbers.setdefault(reason or WORKS_OFFLINE, []).append(str(number))
    spans = []
    for label, commands in numbers.items():
        has_run = label == WORKS_OFFLINE
        text = words.get(label, label[0].upper() + label[1:])
        if len(numbers) > 1 or (has_run and len(commands) < len(results)):
            text += f" ({words.get('command', 'command')} {', '.join(commands)})"
        spans.append(f'<span class="{"run" if has_run else "not-run"}">{html.escape(text)}</span>')
    return f'<div class="command-status">{" ".join(spans)}</div>' if spans else ""


def relink(text: str, page: Path, files: dict[Path, str]) -> str:
    """Point relative links at the site, or show the path in a clone if the site does not contain their target."""

    def replace(link: re.Match[str]) -> str:
        label, path = link["label"], (page.parent / link["path"]).resolve()
        if path in files:
            return f"[{label}]({os.path.relpath(files[path], Path(files[page]).parent)}{link['anchor']})"
        if not path.exists():
            return link[0]
        name = path.relative_to(ROOT).as_posix()
        return f"`{name}`" if label.strip("`/") == name else f"{label} (`{name}`)"

    return re.sub(r"\[(?P<label>[^][]*)\]\((?P<path>[\w./-]+)(?P<anchor>(#[^)]*)?)\)", replace, text)


def navigation(home: str, pages: list[str]) -> dict[str, str]:
    """Return a page for each list of the home page, by its name, and one for the English pages that these lists lack.

    The sidebar has one entry for each, and expands only the current one.
    """
    sections = {
        heading: [(title, page) for title, page in LIST_ENTRY.findall(body) if not is_chinese(page)]
        for heading, body in re.findall(r"(?m)^### (.+)\n\n((?:- .*\n)+)", home)
    }
    listed = {"index.md", *(page for links in sections.values() for title, page in links)}
    entries = {heading: [f"{title} </{page}>" for title, page in links] for heading, links in sections.items()}
    entries["Reference"] = [*entries.get("Reference", []), "/reference/index"]
    entries["More"] = [f"/{page}" for page in pages if page not in listed and not is_chinese(page)]
    return {
        f"sections/{heading.lower().replace(' ', '-')}.md": f"# {heading}\n{toctree(lines, ':maxdepth: 1')}"
        for heading, lines in entries.items()
        if lines
    }


def chinese_navigation(home: str, pages: list[str]) -> list[str]:
    """Return the sidebar's entries for all translations: first those that the Chinese home page lists."""
    translations = [page for page in pages if is_chinese(page) and page != "zh/index.md"]
    titles = {os.path.normpath(f"zh/{link}"): title for title, link in LIST_ENTRY.findall(home)}
    listed = [f"{title} </{page}>" for page, title in titles.items() if page in translations]
    return listed + [f"/{page}" for page in translations if page not in titles]


def toctree(entries: list[str], option: str) -> str:
    """Return the directive that makes these pages the children of a page."""
    return "\n".join(["", "```{toctree}", option, "", *entries, "```", ""])

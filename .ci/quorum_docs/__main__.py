"""`python -m quorum_docs DIRECTORY` builds the site. It fails if a command fails or a page shows outdated output."""

from __future__ import annotations

import difflib
import os
import shutil
import sys
import tempfile
from pathlib import Path

from sphinx.cmd.build import build_main

from quorum_docs import ROOT
from quorum_docs.pages import CHINESE_HOME, HOME, chinese_navigation, evaluate, navigation, relink, site_files, toctree
from quorum_docs.reference import write_reference
from quorum_docs.translations import is_chinese, with_banner


def check_page(path: Path, problems: list[str]) -> str:
    """Return the page with current output and labels, and add its problems to the list."""
    name = path.relative_to(ROOT).as_posix()
    source = path.read_text(encoding="utf-8")
    page = evaluate(source, chinese=is_chinese(path))
    problems += [f"{name}:{problem}Fix it, or put <!-- not run: reason --> above it." for problem in page.problems]
    if page.recorded != source and os.environ.get("QUORUM_KUBE_GOLDEN") == "write":
        path.write_text(page.recorded, encoding="utf-8")
    elif page.recorded != source:
        diff = "\n".join(difflib.unified_diff(source.splitlines(), page.recorded.splitlines(), lineterm=""))
        problems.append(f"{name}: outdated output; run QUORUM_KUBE_GOLDEN=write make docs, and check the text\n{diff}")
    return with_banner(page.labeled, path) if is_chinese(path) else page.labeled


def home_page(text: str, children: list[str]) -> str:
    """Return a page that has these children in the sidebar, and no table of contents."""
    return f"---\nhide-toc: true\n---\n{text}{toctree(children, ':hidden:')}"


def write_pages(directory: Path) -> list[str]:
    """Write the pages for Sphinx, and return their problems."""
    problems: list[str] = []
    for readme in sorted(ROOT.glob("README*.md")):
        check_page(readme, problems)
    files = site_files()
    pages = [name for name in files.values() if name.endswith(".md")]
    for path, name in files.items():
        target = directory / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if path.suffix != ".md":
            shutil.copy(path, target)
            continue
        text = relink(check_page(path, problems), path, files)
        if path == HOME:
            sections = navigation(text, pages)
            (directory / "sections").mkdir()
            for section, content in sections.items():
                (directory / section).write_text(content, encoding="utf-8")
            text = home_page(text, [*sections, "中文文档 </zh/index.md>"])
        elif path == CHINESE_HOME:
            text = home_page(text, chinese_navigation(text, pages))
        target.write_text(text, encoding="utf-8")
    return problems


def main(output: str) -> str | None:
    """Build the site, and return all problems as text."""
    with tempfile.TemporaryDirectory() as scratch:
        sources = Path(scratch, "docs")
        problems = write_pages(sources)
        write_reference(sources / "reference")
        options = ["--quiet", "--fail-on-warning", "--doctree-dir", f"{scratch}/doctrees"]
        if build_main([*options, "--conf-dir", str(Path(__file__).parent), str(sources), output]):
            problems.append("Sphinx reports the problems above")
    return "\n\n".join(problems) or None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))

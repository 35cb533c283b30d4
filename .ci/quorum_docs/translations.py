"""Pairs each Chinese page with its original. As a script, it stamps the translations that you name as up to date."""

from __future__ import annotations

import hashlib
import os
import re
import sys
from pathlib import Path

STAMP = re.compile(r"\n*<!-- translated from version (\w+) of the English page -->\n?")
FENCED = re.compile(r"(?ms)^ *```.*?^ *```$")
BANNER = """
```{{admonition}} 译文可能已过时
:class: warning

英文原文在翻译之后有过改动。不一致之处请以[英文原文]({original})为准。
```
"""


def is_chinese(page: str | Path) -> bool:
    """Whether this file, or this page of the site, is a translation."""
    return Path(page).parent.name == "zh" or Path(page).name == "README.zh-CN.md"


def original_of(translation: Path) -> Path:
    """Return DIR/NAME.md for DIR/zh/NAME.md, and README.md for README.zh-CN.md."""
    if translation.parent.name == "zh":
        return translation.parent.parent / translation.name
    return translation.with_name("README.md")


def _version(original: Path) -> str:
    """Hash the text without code blocks, which anyone can copy to the translation, and which a test compares."""
    return hashlib.sha256(FENCED.sub("", original.read_text(encoding="utf-8")).encode()).hexdigest()[:8]


def is_outdated(translation: Path) -> bool:
    """Whether the original has changed since the translation got its stamp."""
    found = STAMP.search(translation.read_text(encoding="utf-8"))
    return found is not None and found[1] != _version(original_of(translation))


def with_banner(text: str, translation: Path) -> str:
    """Return the page with a warning below its title if it is outdated."""
    if not is_outdated(translation):
        return text
    banner = BANNER.format(original=os.path.relpath(original_of(translation), translation.parent))
    return re.sub(r"(?m)^# .*\n", lambda title: title[0] + banner, text, count=1)


def stamp(translation: Path) -> None:
    """Record the current version of the original in the last line of the translation."""
    text = STAMP.sub("\n", translation.read_text(encoding="utf-8")).rstrip()
    comment = f"<!-- translated from version {_version(original_of(translation))} of the English page -->"
    translation.write_text(f"{text}\n\n{comment}\n", encoding="utf-8")


if __name__ == "__main__":
    paths = [Path(name).resolve() for name in sys.argv[1:]]
    if not paths or not all(map(is_chinese, paths)):
        sys.exit("Name the translations that you have updated, such as docs/zh/upgrade.md")
    for path in paths:
        stamp(path)

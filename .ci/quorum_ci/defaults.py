"""Generate defaults/main.yml of each role from its meta/argument_specs.yml: `make defaults`."""

from __future__ import annotations

import json
import re
import sys
import textwrap
from pathlib import Path

import yaml

WIDTH = 120
HEADER = "---\n# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.\n"
MARKUP = re.compile(r"\b[BCEIMOPUV]\(([^)]*?)(?:#\w+)?\)")


def defaults_text(role: Path) -> str:
    """Return each option that has a default, with its description as a comment, in the order of the specification."""
    entry_points = yaml.safe_load((role / "meta/argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]
    options = {}
    for entry_point in entry_points.values():
        for name, option in entry_point.get("options", {}).items():
            if "default" in option:
                options.setdefault(name, f"\n{_comment(option)}\n{_assignment(name, option['default'])}\n")
    return HEADER + "".join(options.values())


def _comment(option: dict) -> str:
    description = option["description"]
    text = MARKUP.sub(r"\1", description if isinstance(description, str) else " ".join(description))
    if any(str(choice) not in text for choice in option.get("choices", ())):
        text += f" Choices: {', '.join(map(str, option['choices']))}."
    if "options" in option:
        text += f" Keys: {', '.join(option['options'])}."
    return textwrap.fill(text, WIDTH, initial_indent="# ", subsequent_indent="# ", break_on_hyphens=False)


def _assignment(name: str, value: object) -> str:
    if isinstance(value, dict) and value:
        return "\n  ".join([f"{name}:", *(f"{key}: {_inline(item)}" for key, item in value.items())])
    line = f"{name}: {_inline(value)}"
    if len(line) > WIDTH and isinstance(value, str):
        return f"{name}: >-\n  " + "\n  ".join(textwrap.wrap(value, WIDTH - 2, break_on_hyphens=False))
    return line


def _inline(value: object) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_inline, value))}]"
    needs_no_quotes = (
        isinstance(value, str) and re.fullmatch(r"[\w/][\w./-]*", value) and yaml.safe_load(value) == value
    )
    return value if needs_no_quotes else json.dumps(value)


if __name__ == "__main__":
    for directory in map(Path, sys.argv[1:]):
        (directory / "defaults/main.yml").write_text(defaults_text(directory), encoding="utf-8")

"""Describes the flags of `kubectl-gate` in Markdown, from its parsers. `make defaults` writes the page."""

from __future__ import annotations

import re
from argparse import Action, ArgumentParser, _AppendAction

from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli.arguments import (
    build_parser,
    snapshot_parser,
    why_parser,
)

INTRODUCTION = """# Flags of kubectl-gate

<!-- Generated from plugins/plugin_utils/_gate/cli/arguments.py. Edit that file and run `make defaults`. -->

This page has the text of `--help`. For the tasks, see [Check manifests](kubectl-gate.md) and [`why`](why.md).
`kubectl gate` and `kubectl-gate` are the same command. You can repeat a flag that ends in "…".
"""
# In a help text: a flag, a path, a file name or an identifier.
CODE = re.compile(r"(?<![\w-])(--?[a-z][a-z-]*|~/[\w./-]+|\.[\w-]+\.yaml|\w+_\w+)")


def flags_page() -> str:
    """Return the page, with one section for the command and one for each of its verbs."""
    return "\n".join([INTRODUCTION, *map(_section, (build_parser(), why_parser(), snapshot_parser()))])


def _section(parser: ArgumentParser) -> str:
    description, _heading, examples = parser.description.partition("\n\nexamples:\n")
    parts = [f"## {parser.prog}\n", f"```text\nusage: {parser.usage.splitlines()[0]}\n```\n", f"{_text(description)}\n"]
    if examples:
        parts.append(f"```text\nexamples:\n{examples}```\n")
    if parser.epilog:
        parts.append(f"{_capital(parser.epilog.splitlines()[0])}.\n")
    positional, general, *groups = parser._action_groups  # argparse has no public list of its arguments.
    parts.append(_table([*positional._group_actions, *general._group_actions]))
    for group in groups:
        parts += [f"### {_capital(group.title)}\n", _table(group._group_actions)]
    return "\n".join(parts)


def _table(actions: list[Action]) -> str:
    rows = (f"| {_spelling(action)} | {_text(action.help)} |\n" for action in actions)
    return "| flag | meaning |\n|---|---|\n" + "".join(rows)


def _spelling(action: Action) -> str:
    value = action.metavar or "|".join(action.choices or ())
    *short, long = action.option_strings or [""]
    cell = ", ".join(f"`{name}`" for name in (*short, f"{long} {value}".strip())).replace("|", r"\|")
    return f"{cell} …" if isinstance(action, _AppendAction) else cell


def _text(text: str) -> str:
    return CODE.sub(r"`\1`", text)


def _capital(text: str) -> str:
    return text[0].upper() + text[1:]

"""Generate what repeats the definitions of variables, playbooks and flags: `make defaults`."""

from __future__ import annotations

import fnmatch
import json
import re
import textwrap
from itertools import takewhile
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.change_classes import RUN, ChangeClass
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import (
    HOST_PROPERTIES,
    SECTIONS,
    VARIABLES,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options

from quorum_ci.flags_page import flags_page

ROOT = Path(__file__).resolve().parents[2]
WIDTH = 120
HEADER = "---\n# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.\n"
WIRING_MARK = (
    "\n# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.\n"
)
PLAYBOOKS = yaml.safe_load(Path(__file__).with_name("playbooks.yml").read_bytes())
ROLE_VARIABLES = yaml.safe_load(Path(__file__).with_name("role_variables.yml").read_bytes())
PLAYBOOKS_INTRODUCTION = """# Playbooks and their options

<!-- Generated from .ci/quorum_ci/playbooks.yml. Edit that file and run `make defaults`. -->

Run a playbook as `ansible-playbook quorum.kube.NAME` in the directory with your `ansible.cfg`, and pass an option as
`-e NAME=VALUE`. A playbook that needs more arguments shows its command.
In [`kube_confirm`](variables.md#the-checks-of-a-run), `CLUSTER` is your `kube_cluster_name`, by default `kubernetes`.
[Variables](variables.md) has the settings of the cluster, and the options that many playbooks share.

To run only one role of `site`, use its name as a tag, such as `--tags kubeadm` or `--tags backup_repository`.
"""
# In a comment: a variable, a variable with its mode, or a path.
CODE = re.compile(r"\w+_\w+(: none)?|/etc/\w+")
KUBEADM_VERSION = re.compile(r"( kubeadm_version:\n(?:.*\n)*? +default: ).*")
MARKUP = re.compile(r"\b[BCEIMOPUV]\(([^)]*?)(?:#\w+)?\)")


def generated_files() -> dict[Path, str]:
    """Return the text of each file that is generated, in whole or in part."""
    page = ROOT / "docs/variables.md"
    files = {page: _variables_page(page.read_text(encoding="utf-8")), ROOT / "docs/playbooks.md": _playbooks_page()}
    files[ROOT / "docs/flags.md"] = flags_page()
    for role in ROOT.glob("roles/*"):
        wiring = ROOT / f"playbooks/vars/{role.name}.yml"
        files[wiring] = _wiring_text(role.name, wiring.read_text(encoding="utf-8"))
        specs = role / "meta/argument_specs.yml"
        files[specs] = KUBEADM_VERSION.sub(rf"\g<1>{DEFAULT}", specs.read_text(encoding="utf-8"))
        files[role / "defaults/main.yml"] = _defaults_text(files[specs])
        readme = role / "README.md"
        files[readme] = _with_table(readme.read_text(encoding="utf-8"), "Main variables", _role_table(role.name))
    return files


def _playbooks_page() -> str:
    overview = [[task, ", ".join(f"[{name}](#{name})" for name in group)] for task, group in PLAYBOOKS.items()]
    parts = [PLAYBOOKS_INTRODUCTION, _table(["task", "playbooks"], overview)]
    first_use: dict[str, str] = {}
    for task, group in PLAYBOOKS.items():
        parts.append(f"## {task}\n")
        for name, entry in group.items():
            parts += [f"### {name}\n", f"{_summary(name)} ([guide]({entry['guide']})).\n"]
            if "arguments" in entry:
                parts.append(f"```sh\nansible-playbook quorum.kube.{name} {entry['arguments']}\n```\n")
            owners = {option: first_use.setdefault(option, name) for option in _options(entry)}
            if rows := [_cells(option) for option, owner in owners.items() if owner == name]:
                parts.append(_table(["option", "default", "meaning"], rows))
            if shared := [f"[`{option}`](#{owner})" for option, owner in owners.items() if owner != name]:
                parts.append(f"It also takes {' and '.join(shared)}.\n")
    return "\n".join(parts)


def _summary(playbook: str) -> str:
    """Return the first sentence of a playbook's comment as Markdown, without its sample command."""
    lines = (ROOT / f"playbooks/{playbook}.yml").read_text(encoding="utf-8").splitlines()[1:]
    comment = " ".join(line.removeprefix("# ") for line in takewhile(lambda line: line.startswith("#"), lines))
    return CODE.sub(r"`\g<0>`", re.split(r"\. |\.$|: -e |: ansible-playbook ", comment)[0])


def _options(entry: dict[str, str]) -> list[str]:
    known = [name for variables in (*SECTIONS.values(), role_options()) for name in variables]
    options = []
    for pattern in entry.get("options", "").split():
        if not (names := fnmatch.filter(known, pattern)):
            raise ValueError(f"playbooks.yml: {pattern} (expected a pattern that matches a variable)")
        options += names
    return options


def _variables_page(text: str) -> str:
    """Replace the table below each heading. The options of single playbooks are on their own page."""
    options = {name for group in PLAYBOOKS.values() for entry in group.values() for name in _options(entry)}
    for heading, variables in SECTIONS.items():
        if settings := [name for name in variables if name not in options]:
            text = _with_table(text, heading, _settings_table(settings))
    rows = _without_repeats([[name, str(change)] for name, change in HOST_PROPERTIES.items()])
    return _with_table(text, "Inventory groups", _table(["of a host", "a change"], rows))


def _settings_table(names: list[str]) -> str:
    changes = {name: str(VARIABLES[name].change) for name in names if VARIABLES[name].change != ChangeClass(RUN)}
    if not changes:
        return _table(["variable", "default", "meaning"], list(map(_cells, names)))
    rows = _without_repeats([[*_cells(name), changes.get(name, "")] for name in names])
    return _table(["variable", "default", "meaning", "a change"], rows)


def _without_repeats(rows: list[list[str]]) -> list[list[str]]:
    """Shorten the last cell of each row to what the page does not say of all changes, or the row above of its own."""
    result, above = [], ""
    for *cells, change in rows:
        is_repeat = change == above
        short = re.sub(r"^applies in place(; |$)|^(applies|is) |; one node at a time$", "", change)
        result.append([*cells, "as above" if is_repeat and len(short.split()) > 4 else short])
        above = change
    return result


def _role_table(role: str) -> str:
    """Return the main variables of a role. What a change costs is left to ansible-doc."""
    rows = []
    for key in ROLE_VARIABLES[role].split():
        spec = role_options()[f"{role}_{key}"].spec
        meaning = MARKUP.sub(r"`\1`", spec["description"]).partition(" A change ")[0]
        if any(str(choice) not in meaning for choice in spec.get("choices", ())):
            meaning += f" Choices: {', '.join(map(_default, spec['choices']))}."
        rows.append([f"`{role}_{key}`", _default(spec.get("default")), meaning])
    return _table(["variable", "default", "meaning"], [[cell.replace("|", r"\|") for cell in row] for row in rows])


def _with_table(text: str, heading: str, table: str) -> str:
    start = text.index("\n|", text.index(f"## {heading}\n")) + 1
    return text[:start] + table + re.sub(r"\A(\|.*\n)*", "", text[start:])


def _table(columns: list[str], rows: list[list[str]]) -> str:
    head, *body = (f"| {' | '.join(cells)} |\n" for cells in (columns, *rows))
    return head + "|---" * len(columns) + "|\n" + "".join(body)


def _cells(name: str) -> list[str]:
    """Return the name, the default and the meaning of a `kube_*` variable, or of a role's option."""
    if variable := VARIABLES.get(name):
        scope = "per host: " if variable.per_host else ""
        return [f"`{name}`", variable.default_text or _default(variable.default), scope + variable.meaning]
    spec = role_options()[name].spec
    meaning = MARKUP.sub(r"`\1`", spec["description"]).partition(". ")[0]
    return [f"`{name}`", _default(spec["default"]), meaning[0].lower() + meaning[1:]]


def _default(value: object) -> str:
    if isinstance(value, tuple):
        return f"`{','.join(map(str, value))}`"
    if value in (None, "", [], {}):
        return "none"
    return f"`{json.dumps(value) if isinstance(value, bool) else value}`"


def _wiring_text(role: str, text: str) -> str:
    keys = [name.removeprefix("kube_") for name, variable in VARIABLES.items() if role in variable.roles]
    lines = "".join(f'{role}_{key}: "{{{{ __topology.{key} }}}}"\n' for key in keys)
    return text.partition(WIRING_MARK)[0] + (lines and WIRING_MARK + lines)


def _defaults_text(specs: str) -> str:
    """Return each option that has a default, with its description as a comment, in the order of the specification."""
    entry_points = yaml.safe_load(specs)["argument_specs"]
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
    for path, content in generated_files().items():
        path.write_text(content, encoding="utf-8")

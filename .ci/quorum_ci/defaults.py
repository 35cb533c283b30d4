"""Generate what repeats the definitions of variables: `make defaults`."""

from __future__ import annotations

import json
import re
import textwrap
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.fixed_settings import CONTAINERD_FIELDS
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm import field_classes
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import (
    HOST_PROPERTIES,
    SECTIONS,
    VARIABLES,
    Variable,
)

ROOT = Path(__file__).resolve().parents[2]
WIDTH = 120
RULER = "---|\n"
HEADER = "---\n# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.\n"
WIRING_MARK = (
    "\n# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.\n"
)
FIELDS = {
    "`kubeadm_cluster_configuration`": field_classes.CLUSTER_FIELDS,
    "`kubeadm_kube_proxy_configuration`": field_classes.PROXY_FIELDS,
    "`kubeadm_kubelet_configuration`": field_classes.KUBELET_FIELDS,
    "`container_runtime_settings`": CONTAINERD_FIELDS,
}
KUBEADM_VERSION = re.compile(r"( kubeadm_version:\n(?:.*\n)*? +default: ).*")
MARKUP = re.compile(r"\b[BCEIMOPUV]\(([^)]*?)(?:#\w+)?\)")


def generated_files() -> dict[Path, str]:
    """Return the text of each file that is generated, in whole or in part."""
    page = ROOT / "docs/variables.md"
    files = {page: _page_text(page.read_text(encoding="utf-8"))}
    page = ROOT / "docs/settings.md"
    files[page] = _fields_text(page.read_text(encoding="utf-8"))
    for role in ROOT.glob("roles/*"):
        wiring = ROOT / f"playbooks/vars/{role.name}.yml"
        files[wiring] = _wiring_text(role.name, wiring.read_text(encoding="utf-8"))
        specs = role / "meta/argument_specs.yml"
        files[specs] = KUBEADM_VERSION.sub(rf"\g<1>{DEFAULT}", specs.read_text(encoding="utf-8"))
        files[role / "defaults/main.yml"] = _defaults_text(files[specs])
    return files


def _page_text(text: str) -> str:
    """Replace the rows of the table below each heading."""
    for heading, variables in SECTIONS.items():
        text = _with_rows(text, heading, [_row(name, variable) for name, variable in variables.items()])
    return _with_rows(
        text, "Inventory groups", [f"| {name} | {change} |\n" for name, change in HOST_PROPERTIES.items()]
    )


def _fields_text(text: str) -> str:
    for heading, classes in FIELDS.items():
        rows = [f"| `{'`, `'.join(patterns.split())}` | {change} |\n" for change, patterns in classes.patterns.items()]
        text = _with_rows(text, heading, [*rows, f"| all others | {classes.default} |\n"])
    return text


def _with_rows(text: str, heading: str, rows: list[str]) -> str:
    start = text.index(RULER, text.index(f"## {heading}\n")) + len(RULER)
    return text[:start] + "".join(rows) + re.sub(r"\A(\|.*\n)*", "", text[start:])


def _row(name: str, variable: Variable) -> str:
    if isinstance(variable.default, tuple):
        default = f"`{','.join(map(str, variable.default))}`"
    elif variable.default in (None, "", [], {}):
        default = "none"
    else:
        default = f"`{json.dumps(variable.default) if isinstance(variable.default, bool) else variable.default}`"
    scope = "per host: " if variable.per_host else ""
    return f"| `{name}` | {variable.default_text or default} | {scope}{variable.meaning} | {variable.change} |\n"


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

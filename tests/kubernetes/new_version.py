# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the gate's tables from the source of a Kubernetes version: `make new-version VERSION=1.38.0`.

The tables also describe older versions, and upstream drops or rewrites that history. So only the fields are replaced;
the other tables get entries for this minor version.
"""

from __future__ import annotations

import json
import re
import runpy
import sys
import tempfile
import textwrap
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.feature_gates import GATES
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects import served_apis
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import fields_of, has_schema
from ansible_collections.quorum.kube.tests.kubernetes.openapi import Structs, TableError, served_kinds, structs_of

KUBE = Path(__file__).resolve().parents[2] / "plugins/module_utils/_kube"
VERSIONS = KUBE / "api/versions.py"
FEATURE_GATES = KUBE / "api/feature_gates.py"
SERVED_APIS = KUBE / "validation/objects/served_apis.py"
REMOVED_APIS = KUBE / "validation/objects/removed_apis.py"
ADDED_FIELDS = KUBE / "validation/schema/added_fields.py"
FIELD_TABLES = [
    KUBE / f"validation/schema/{name}_fields.py" for name in ("access", "network", "object", "pod", "storage", "volume")
]
OPENAPI = "api/openapi-spec/swagger.json"
FEATURE_LIST = "test/compatibility_lifecycle/reference/versioned_feature_list.yaml"
PARTIAL_OBJECT = {"PartialObjectMetadata": {"apiVersion": "s", "kind": "s", "metadata": "ObjectMeta"}}
WIDTH = 120


def generated_files(minor: int, document: dict[str, Any], features: list[dict[str, Any]]) -> dict[Path, str]:
    """Return the text of each table for 1.`minor`, from the contents of `OPENAPI` and `FEATURE_LIST`."""
    structs = structs_of(document) | PARTIAL_OBJECT
    served, known = served_kinds(document), set(served_apis.built_in(FeatureGates()))
    removed = [f"{version} {minor} {_replacement(version, kind, served)} {kind}" for version, kind in known - served]
    return {
        **_field_tables(structs),
        ADDED_FIELDS: _with_rows(ADDED_FIELDS, _rows(str(minor), _added_fields(structs))),
        SERVED_APIS: _with_rows(SERVED_APIS, _served_rows(served - known, minor), in_order=True),
        REMOVED_APIS: _with_rows(REMOVED_APIS, sorted(removed)),
        FEATURE_GATES: _with_entries(FEATURE_GATES, "GATES", _feature_gates(features, minor)),
        VERSIONS: re.sub(r"(?m)^(OLDEST_MINOR, NEWEST_MINOR = \d+), \d+$", rf"\1, {minor}", VERSIONS.read_text()),
    }


def _field_tables(structs: Structs) -> dict[Path, str]:
    """A struct stays in its file. A new one joins a struct that refers to it, or else the kinds."""
    files = {name: path for path in FIELD_TABLES for name in runpy.run_path(str(path))["FIELDS"]}

    def file_of(name: str) -> Path:
        if name in files:
            return files[name]
        parents = [parent for parent, fields in structs.items() if name in map(_element, fields.values())]
        return file_of(min(parents)) if parents else files["Pod"]

    tables: dict[Path, dict[str, str]] = {path: {} for path in FIELD_TABLES}
    for name, fields in structs.items():
        tables[file_of(name)][name] = " ".join(f"{field}:{code}" for field, code in sorted(fields.items()))
    return {path: _with_entries(path, "FIELDS", table) for path, table in tables.items()}


def _added_fields(structs: Structs) -> list[str]:
    """Return the new fields of known structs, except in a status."""
    added, seen = [], set()
    waiting = [name for name, fields in structs.items() if {"apiVersion", "metadata"} <= set(fields)]
    while waiting:
        name = waiting.pop()
        if name in structs and name not in seen:
            seen.add(name)
            waiting += [_element(code) for field, code in structs[name].items() if field != "status"]
            if has_schema(name):
                added += [f"{name}.{field}" for field in structs[name] if field not in fields_of(name)]
    return added


def _element(type_code: str) -> str:
    return type_code.lstrip("[{")


def _served_rows(new: set[tuple[str, str]], minor: int) -> list[str]:
    rows = []
    for version in {version for version, _kind in new}:
        rows += _rows(f"{version} {minor}", (kind for other, kind in new if other == version))
    return rows


def _replacement(version: str, kind: str, served: set[tuple[str, str]]) -> str:
    """Return the most stable API version of the same group that still has the kind."""
    group = version.rpartition("/")[0]
    versions = [other for other, name in served if (other.rpartition("/")[0], name) == (group, kind)]
    return max(versions, key=lambda each: (served_apis.is_enabled_by_default(each), each), default="-")


def _feature_gates(features: list[dict[str, Any]], minor: int) -> dict[str, str]:
    upstream = {each["name"]: [_step(spec) for spec in each["versionedSpecs"]] for each in features}
    gates = {name: " ".join(steps) for name, steps in upstream.items()}
    for name, history in GATES.items():
        state = upstream[name][-1].partition(":")[2] if name in upstream else "removed"
        gates[name] = history if history.endswith(f":{state}") else f"{history} {minor}:{state}"
    return gates


def _step(spec: dict[str, Any]) -> str:
    default = ("+" if spec["default"] else "-") + ("L" if spec["lockToDefault"] else "")
    return f"{spec['version'].partition('.')[2]}:{spec['preRelease'].lower()}{default}"


def _rows(start: str, words: Iterable[str]) -> list[str]:
    return textwrap.wrap(" ".join(sorted(words)), WIDTH, initial_indent=f"{start} ", subsequent_indent=f"{start} ")


def _with_rows(path: Path, rows: list[str], in_order: bool = False) -> str:
    """Return a file with more rows in its `_TABLE`."""
    head, table, tail = re.split(r'(?s)(?<=_TABLE = """\n)(.*?)(?=\n""")', path.read_text())
    rows = [*table.splitlines(), *rows]
    return head + "\n".join(sorted(rows, key=str.split) if in_order else rows) + tail


def _with_entries(path: Path, variable: str, entries: dict[str, str]) -> str:
    """Return a file with other entries in a dictionary, formatted like `ruff format`."""
    lines = []
    for name, value in sorted(entries.items()):
        if len(line := f'    "{name}": "{value}",') <= WIDTH:
            lines.append(line)
        else:
            parts = " \n".join(textwrap.wrap(value, WIDTH - len('        " "'))).splitlines()
            lines += [f'    "{name}": (', *(f'        "{part}"' for part in parts), "    ),"]
    return re.sub(
        rf"(?ms)^({variable}\b[^\n]*\n).*?^}}", lambda match: match[1] + "\n".join([*lines, "}"]), path.read_text()
    )


def _read_source(version: str) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    from fetch import cache_folder
    from quorum_assets.console import AssetError
    from quorum_assets.golang import Go, find_go, module_directory

    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory, "tables")
        work.mkdir()
        try:
            source = module_directory(work, Go(find_go(cache_folder()), work), "k8s.io/kubernetes", f"v{version}")
        except AssetError as error:
            raise TableError(str(error)) from None
        return json.loads((source / OPENAPI).read_text()), yaml.safe_load((source / FEATURE_LIST).read_text())


def main(version: str) -> None:
    match = re.fullmatch(r"1\.(\d+)\.\d+(-\w+\.\d+)?", version)
    if not match or int(match[1]) - NEWEST_MINOR not in (0, 1):
        expected = f"a patch version of 1.{NEWEST_MINOR} or 1.{NEWEST_MINOR + 1}, such as 1.{NEWEST_MINOR + 1}.0"
        raise TableError(f'VERSION is "{version}" (expected {expected})')
    files = generated_files(int(match[1]), *_read_source(version))
    changed = [path for path, content in files.items() if content != path.read_text()]
    for path in changed:
        path.write_text(files[path])
        print(f"updated {path.relative_to(KUBE.parents[2])}")
    print(f"{len(changed)} of {len(files)} tables changed; CONTRIBUTING.md has the next steps")


if __name__ == "__main__":
    try:
        main(sys.argv[1])
    except TableError as problem:
        sys.exit(f"new-version: {problem}")

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update all tables for a Kubernetes version, and list what still differs: `make new-version VERSION=1.38.0`.

The tables also describe older versions, and upstream drops or rewrites that history. So only the fields are replaced;
the other tables get entries for this minor version.
"""

from __future__ import annotations

import json
import re
import runpy
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import MINORS
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.feature_gates import GATES
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    NEWEST_MINOR,
    OLDEST_MINOR,
    FeatureGates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects import served_apis
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import fields_of, has_schema
from ansible_collections.quorum.kube.tests.kubernetes import role_facts
from ansible_collections.quorum.kube.tests.kubernetes.differences import differences, upstream_messages
from ansible_collections.quorum.kube.tests.kubernetes.openapi import Structs, TableError, served_kinds, structs_of

ROOT = Path(__file__).resolve().parents[2]
ROLES = ROOT / "plugins/module_utils/_base/minors.py"
SUMS = ROOT / "tests/assets/modules.sum"
KUBE = ROOT / "plugins/module_utils/_kube"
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
_SUM_LINES = ("{Path} {Version} {Sum}", "{Path} {Version}/go.mod {GoModSum}")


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


def documents(minor: int) -> dict[Path, str]:
    """Return the documentation with 1.`minor` at the end of each range of the gate's versions."""
    paths = [ROOT / "README.md", *ROOT.glob("docs/*.md"), *ROOT.glob("plugins/doc_fragments/*.py")]
    pattern = rf"(1\.{OLDEST_MINOR}\)? to (?:V\()?1\.){NEWEST_MINOR}\b"
    return {path: re.sub(pattern, rf"\g<1>{minor}", path.read_text()) for path in paths}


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
    upstream = {
        each["name"]: [_step(spec) for spec in each["versionedSpecs"] if _since(spec) <= minor] for each in features
    }
    gates = {name: " ".join(steps) for name, steps in upstream.items()}
    for name, history in GATES.items():
        state = upstream[name][-1].partition(":")[2] if name in upstream else "removed"
        gates[name] = history if history.endswith(f":{state}") else f"{history} {minor}:{state}"
    return gates


def _step(spec: dict[str, Any]) -> str:
    default = ("+" if spec["default"] else "-") + ("L" if spec["lockToDefault"] else "")
    return f"{_since(spec)}:{spec['preRelease'].lower()}{default}"


def _since(spec: dict[str, Any]) -> int:
    """Return the first minor version in which a step applies. `--min-compatibility-version` is one less by default."""
    version, compatible = (spec.get(name, "1.-1").partition(".")[2] for name in ("version", "minCompatibilityVersion"))
    return max(int(version), int(compatible) + 1)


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


def _download(go: Any, *modules: str) -> list[dict[str, str]]:
    """Return the path, version, directory and checksums of each MODULE@VERSION."""
    go.run(go.work, ["mod", "download", *modules])  # With -json, the reason of a failure would not reach the log.
    return json.loads("[" + go.run(go.work, ["mod", "download", "-json", *modules]).replace("}\n{", "},{") + "]")


def _write(files: dict[Path, str]) -> None:
    for path, content in files.items():
        if content != path.read_text():
            path.write_text(content)
            print(f"updated {path.relative_to(ROOT)}", flush=True)


def _record_removed(program: str, minor: int, names: set[str]) -> None:
    """Add to the roles' table. It is read again, because this run has changed it."""
    known = runpy.run_path(str(ROLES))["REMOVED"]
    rows = _rows(f"{program} {minor}", (name for name in names if (program, name) not in known))
    _write({ROLES: _with_rows(ROLES, rows, in_order=True)})


def update_from_source(go: Any, version: str, minor: int) -> dict[str, Path]:
    """Write what needs no program. Return the directory of each Go module."""
    previous = MINORS[1, minor - 1].kubernetes
    old, new = (_download(go, f"k8s.io/kubernetes@v{each}")[0] for each in (previous, version))
    source = Path(new["Dir"])
    facts = role_facts.minor_facts(version, source)
    staging = re.findall(r"(?m)^\t(k8s\.io/\S+) v0\.0\.0(?:\s|$)", (source / "go.mod").read_text())
    others = [f"github.com/coredns/coredns@v{facts.coredns}", *(f"{name}@v0{version[1:]}" for name in staging)]
    modules = [new, *_download(go, *others)]
    sums = {line.format(**module) for module in modules for line in _SUM_LINES} | {*SUMS.read_text().splitlines()}
    document, features = json.loads((source / OPENAPI).read_text()), yaml.safe_load((source / FEATURE_LIST).read_text())
    _write(generated_files(minor, document, features) | documents(minor))
    _write({ROLES: role_facts.with_minor(ROLES.read_text(), facts), SUMS: "\n".join(sorted(sums)) + "\n"})
    _record_removed("kubeadm", minor, role_facts.kubeadm_gates(Path(old["Dir"])) - role_facts.kubeadm_gates(source))
    subprocess.run(["make", "--silent", "defaults"], cwd=ROOT, check=True)
    return {module["Path"]: Path(module["Dir"]) for module in modules}


def update_from_programs(version: str, minor: int) -> None:
    """Get the programs of this version and the previous one, and record the flags that are gone."""
    folders = []
    for each in (MINORS[1, minor - 1].kubernetes, version):
        fetch = [ROOT / "tests/assets/fetch", *(f"{name}@{each}" for name in role_facts.PROGRAMS)]
        folders.append(Path(subprocess.run(fetch, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()))
    for name in role_facts.PROGRAMS:
        _record_removed(name, minor, role_facts.removed_flags(*(folder / name for folder in folders)))


def compare(modules: dict[str, Path], report: Path, arguments: list[str]) -> int:
    """Run `make kubernetes`, list the differences, and return its exit status."""
    status = subprocess.run([ROOT / ".ci/kubernetes", f"--junit-xml={report}", *arguments], check=False).returncode
    if report.exists():
        gate = "".join(path.read_text() for path in KUBE.rglob("*.py"))
        found = list(differences(report.read_text(), upstream_messages(modules), gate))
        print(f"\nremaining differences: {len(found)}", *found, sep="\n")
    return status


def main(version: str, *arguments: str) -> int:
    from fetch import cache_folder
    from quorum_assets.console import AssetError
    from quorum_assets.golang import Go, find_go
    from quorum_assets.minors import VERSION

    minor = int(version.split(".")[1]) if version.startswith("1.") and re.fullmatch(VERSION, version) else 0
    if minor - NEWEST_MINOR not in (0, 1):
        expected = f"a patch version of 1.{NEWEST_MINOR} or 1.{NEWEST_MINOR + 1}, such as 1.{NEWEST_MINOR + 1}.0"
        raise TableError(f'VERSION is "{version}" (expected {expected})')
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory, "tables")
        work.mkdir()
        try:
            modules = update_from_source(Go(find_go(cache_folder()), work), version, minor)
        except AssetError as error:
            raise TableError(str(error)) from None
        update_from_programs(version, minor)
        return compare(modules, work / "report.xml", list(arguments))


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except (TableError, subprocess.CalledProcessError) as problem:
        sys.exit(f"new-version: {problem}")

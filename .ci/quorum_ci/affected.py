"""Finds the scenarios that a change affects, by following what each one names: playbooks, roles, plugins and files."""

from __future__ import annotations

import functools
import hashlib
import os
import re
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Every scenario runs on these.
SHARED = (
    *(".ci/env", ".ci/lib.sh", ".ci/scenarios", ".ci/quorum_ci/sequence.py", "examples/", "meta/"),
    *("molecule/config.yml", "molecule/default/", "molecule/lab/", "plugins/callback/"),
    *("tests/assets/", "tests/requirements/core-"),
)
# Where `quorum.kube.NAME` can be defined, apart from playbooks/.
NAMED = ("roles/{}", *(f"plugins/{kind}/{{}}.py" for kind in ("action", "filter", "lookup", "modules", "test")))
FULL_NAME = re.compile(r"\bquorum\.kube\.((?:internal\.)?\w+)")
IMPORTED_PLAYBOOK = re.compile(rf"import_playbook: {FULL_NAME.pattern}")
PATH = re.compile(r"[\w./-]+\.(?:yml|py|sh|json)\b|\.\./[\w./-]+")
IMPORT = re.compile(r"^ *from (\.+|ansible_collections\.quorum\.kube\.)([\w.]*) import (\([^)]*|.*)", re.MULTILINE)


def changed_files(base: str) -> list[str]:
    """Return the files that differ from the last commit that HEAD shares with `base`, uncommitted ones included.

    Raises:
        subprocess.CalledProcessError: Git does not know `base`.
    """
    edited = _git("diff", "--name-only", "--no-renames", "--merge-base", base, "--").splitlines()
    return sorted({*edited, *_git("ls-files", "--others", "--exclude-standard").splitlines()})


def fingerprint(scenarios: Sequence[str] = ()) -> str:
    """Return a hash of the files that these scenarios use, or else of all files. Uncommitted changes count."""
    names = _git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")[:-1]
    if scenarios:
        names = [name for scenario in scenarios for name in affecting(scenario, names)]
    digest = hashlib.sha256()
    for name in sorted(set(names)):
        path = ROOT / name
        if path.is_symlink():
            digest.update(f"{name} -> {path.readlink()}\0".encode())
        elif path.is_file():
            content = hashlib.sha256(path.read_bytes()).hexdigest()
            digest.update(f"{name} {os.access(path, os.X_OK)} {content}\0".encode())
    return digest.hexdigest()


def commit() -> str:
    """Return the short name of HEAD, with a mark if files differ from it: `3e2e54e0` or `3e2e54e0+changes`."""
    return _git("rev-parse", "--short", "HEAD").strip() + ("+changes" if _git("status", "--porcelain") else "")


def affecting(scenario: str, changed: Sequence[str]) -> list[str]:
    """Return the changed files that the scenario uses. A deleted file counts for the role or scenario that had it."""
    used = [str(path.relative_to(ROOT)) for path in _used_by(scenario)]
    files, directories = set(used), (*SHARED, *(f"{name}/" for name in used if (ROOT / name).is_dir()))
    return [name for name in changed if not name.endswith(".md") and (name in files or name.startswith(directories))]


def _git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=True).stdout


def _used_by(scenario: str) -> set[Path]:
    used, waiting = set(), [ROOT / "molecule" / scenario]
    while waiting:
        if (path := waiting.pop()) not in used:
            used.add(path)
            waiting += _references(path)
    return used


@functools.cache
def _references(path: Path) -> list[Path]:
    """Return the entries of a directory, or the files and directories that a file names."""
    if path.is_dir():
        return [entry for entry in path.iterdir() if not entry.name.startswith(("__pycache__", ".molecule-"))]
    if path == ROOT / "meta/runtime.yml":  # It lists all modules, and runs none.
        return []
    text = path.read_text(errors="replace")
    candidates = list(_imports(path, text)) if path.suffix == ".py" else []
    # Of the plugins, only actions call others by name.
    if path.suffix != ".md" and (ROOT / "plugins" not in path.parents or ROOT / "plugins/action" in path.parents):
        code = re.sub(r"^ *#.*", "", text, flags=re.MULTILINE)
        candidates += [
            ROOT / place.format(name.replace(".", "/")) for name in FULL_NAME.findall(code) for place in NAMED
        ]
        # Only scenarios run playbooks as commands. Elsewhere, such a name is part of a message.
        playbooks = FULL_NAME if ROOT / "molecule" in path.parents else IMPORTED_PLAYBOOK
        candidates += [ROOT / f"playbooks/{name}.yml" for name in playbooks.findall(code)]
        for name in PATH.findall(code):
            candidates += [start / name.lstrip("/") for start in (path.parent, path.parent.parent, ROOT)]
    found = {os.path.normpath(candidate) for candidate in candidates}
    existing = [Path(name) for name in found if name.startswith(f"{ROOT}/") and os.path.exists(name)]
    return [target for target in existing if target not in path.parents]


def _imports(path: Path, text: str) -> Iterator[Path]:
    for start, module, names in IMPORT.findall(text):
        package = (path.parents[len(start) - 1] if start.startswith(".") else ROOT).joinpath(*module.split("."))
        for target in (package, *(package / name for name in re.findall(r"\w+", names))):
            yield from (target.with_suffix(".py"), target / "__init__.py")

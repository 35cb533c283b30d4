"""The steps of a molecule scenario, and which of them have passed on the hosts of a lab."""

from __future__ import annotations

import contextlib
import json
import shutil
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from quorum_ci.affected import ROOT

MOLECULE = ROOT / "molecule"
SETUP = ("create", "prepare", "converge")


def scenario_names() -> list[str]:
    return sorted(path.parent.name for path in MOLECULE.glob("*/molecule.yml") if path.parent.name != "default")


def selected_steps(scenario: str, words: Sequence[str] = ()) -> list[str]:
    """Return the test sequence without `destroy`. With `words`, keep only the setup and the steps that they name.

    The word for `side_effect upgrade.yml` is `upgrade`, and that for `verify` is `verify`.

    Raises:
        ValueError: A word names no step.
    """
    config = _read(MOLECULE / "config.yml") | _read(MOLECULE / scenario / "molecule.yml")
    steps = [step for step in config["scenario"]["test_sequence"] if step != "destroy"]
    word_of = {step: Path(step.split()[-1]).stem for step in steps}
    if unknown := [word for word in words if word not in word_of.values()]:
        expected = ", ".join(dict.fromkeys(word_of.values()))
        raise ValueError(f"no such step in {scenario}: {', '.join(unknown)} (expected some of {expected})")
    return [step for step in steps if not words or step in SETUP or word_of[step] in words]


@contextlib.contextmanager
def partial_config(scenario: str, steps: Sequence[str], lab: str) -> Iterator[str]:
    """Yield the MOLECULE_GLOB of a copy of molecule.yml that has only these steps.

    Molecule has no option that selects steps, and it looks for the playbooks beside that file.
    """
    path = MOLECULE / scenario / f".molecule-{lab}.tmp"
    config = _read(path.with_name("molecule.yml")) | {"scenario": {"test_sequence": list(steps)}}
    path.write_text(yaml.safe_dump(config, width=1000))
    shutil.copystat(path.with_name("molecule.yml"), path)  # Or molecule warns that the file has changed.
    try:
        yield str(path.relative_to(ROOT))
    finally:
        path.unlink()


@dataclass
class Progress:
    """The steps that have passed on the hosts of a lab, each as [scenario, step, fingerprint of its files]."""

    path: Path
    files: str
    passed: list[list[str]] = field(default_factory=list)

    @classmethod
    def load(cls, path: Path, files: str) -> Progress:
        return cls(path, files, json.loads(path.read_text()) if path.exists() else [])

    def add(self, scenario: str, step: str) -> None:
        self.passed.append([scenario, step, self.files])
        self.path.write_text(json.dumps(self.passed))

    def count(self, scenario: str) -> int:
        return sum(name == scenario for name, _step, _files in self.passed)

    def is_start_of(self, wanted: Mapping[str, Sequence[str]]) -> bool:
        """Whether some steps have passed, and `wanted` begins with exactly those."""
        everything = [[scenario, step] for scenario, steps in wanted.items() for step in steps]
        return bool(self.passed) and [entry[:2] for entry in self.passed] == everything[: len(self.passed)]

    @property
    def outdated(self) -> int:
        """The number of steps that have passed with other files than today's."""
        return sum(files != self.files for _name, _step, files in self.passed)


def _read(path: Path) -> dict[str, Any]:
    return yaml.safe_load(path.read_text()) or {}

"""The steps of a molecule scenario, and which of them have passed on the hosts of a lab."""

from __future__ import annotations

import contextlib
import json
import shutil
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import yaml

from quorum_ci.layout import MOLECULE, ROOT

SETUP = ("create", "prepare", "converge")


def selected_steps(scenario: str, words: Sequence[str] = ()) -> list[str]:
    """Return the test sequence without `destroy`. With `words`, keep only the setup and the steps that they name.

    The word for `side_effect upgrade.yml` is `upgrade`, that for `verify` is `verify`, and that for
    `verify haproxy/verify.yml` is `haproxy`.

    Raises:
        ValueError: A word names no step.
    """
    config = _read(MOLECULE / scenario / "molecule.yml")
    steps = [step for step in config["scenario"]["test_sequence"] if step != "destroy"]
    word_of = {step: step.split()[-1].split("/")[0].removesuffix(".yml") for step in steps}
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
    """What a scenario has done on the hosts of a lab. `runs`, `seconds` and `versions` cover the passed steps.

    Attributes:
        runs: How many playbooks of the collection have run on hosts.
        versions: The versions that each program has had on the hosts.
    """

    scenario: str
    passed: list[str] = field(default_factory=list)
    runs: int = 0
    seconds: float = 0.0
    versions: dict[str, list[str]] = field(default_factory=dict)

    @classmethod
    def load(cls, path: Path) -> Progress | None:
        return cls(**json.loads(path.read_text())) if path.exists() else None

    def save(self, path: Path) -> None:
        path.write_text(json.dumps(asdict(self)))

    def add(self, step: str, runs: int, seconds: float, versions: dict[str, str]) -> None:
        self.passed.append(step)
        self.runs += runs
        self.seconds += seconds
        for program, version in versions.items():
            if version not in self.versions.setdefault(program, []):
                self.versions[program].append(version)

    def is_start_of(self, scenario: str, steps: Sequence[str]) -> bool:
        """Return whether some steps of that scenario have passed, and `steps` begins with exactly those."""
        return scenario == self.scenario and bool(self.passed) and self.passed == list(steps[: len(self.passed)])


def _read(path: Path) -> dict[str, Any]:
    return yaml.safe_load(path.read_text()) or {}

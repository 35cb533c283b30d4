# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the facts of the roles' table from the source and the programs of Kubernetes, for `make new-version`."""

from __future__ import annotations

import re
import subprocess
from datetime import date
from pathlib import Path

from ansible_collections.quorum.kube.plugins.module_utils._base.minors import MINORS, Minor
from ansible_collections.quorum.kube.tests.kubernetes.openapi import TableError

CONSTANTS = "cmd/kubeadm/app/constants/constants.go"
FEATURES = "cmd/kubeadm/app/features/features.go"
PROGRAMS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet")


def minor_facts(version: str, source: Path) -> Minor:
    """Return the row of a version. A new minor version ends four months after the previous one."""
    minor, text = int(version.split(".")[1]), (source / CONSTANTS).read_text()

    def constant(name: str) -> str:
        if not (match := re.search(rf'\b{name} += "v?([\d.]+)', text)):
            raise TableError(f"{CONSTANTS} has no {name} (expected a constant with a version)")
        return match[1]

    previous = MINORS[1, minor - 1].end_of_life
    years, month = divmod(previous.month + 3, 12)
    end = MINORS[1, minor].end_of_life if (1, minor) in MINORS else date(previous.year + years, month + 1, previous.day)
    return Minor(version, *map(constant, ("DefaultEtcdVersion", "CoreDNSVersion", "PauseVersion")), end)


def with_minor(table: str, facts: Minor) -> str:
    """Return the text of the table with this row as the last of `MINORS`, in place of one of the same minor version."""
    key, end = f"    (1, {facts.kubernetes.split('.')[1]}): ", facts.end_of_life
    versions = ", ".join(f'"{each}"' for each in facts[:-1])
    row = f"{key}Minor({versions}, date({end.year}, {end.month}, {end.day})),\n"
    return re.sub(rf"(?ms)^(MINORS = .*?)(?:^{re.escape(key)}[^\n]*\n)?^}}", rf"\1{row}}}", table)


def kubeadm_gates(source: Path) -> set[str]:
    """Return the feature gates that kubeadm accepts."""
    if not (
        match := re.search(
            r"(?ms)^var InitFeatureGates = FeatureList\{(?:\}|(.*?)^\})", (source / FEATURES).read_text()
        )
    ):
        raise TableError(f"{FEATURES} has no InitFeatureGates (expected a FeatureList)")
    return set(re.findall(r"(?m)^\t(\w+):", match[1] or ""))


def removed_flags(old: Path, new: Path) -> set[str]:
    """Return the flags that a program has lost. One that only --help no longer lists is still accepted."""
    return {flag for flag in _flags(old) - _flags(new) if "unknown flag" in _help(new, f"--{flag}=0")}


def _flags(program: Path) -> set[str]:
    return set(re.findall(r"(?m)^ {2}(?:-\w,| {3}) --([\w-]+)", _help(program)))


def _help(program: Path, *flags: str) -> str:
    result = subprocess.run([program, *flags, "--help"], capture_output=True, text=True, check=False, timeout=60)
    return result.stdout + result.stderr

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a host can run containerd."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from .._base.errors import Problem
from .._downloads.releases import ARCHITECTURES

MIN_VERSION = "2.1"  # for the setting bin_dirs
# Older versions reject version 1.2 of the OCI runtime specification, which containerd 2 uses.
_MIN_OCI_VERSIONS = {"crun": "1.14.3", "runc": "1.0.0"}


class RuntimeState(NamedTuple):
    """What a host already has. A version is empty if the binary is missing."""

    architecture: str
    oci_runtime: str
    oci_version: str
    packaged_version: str  # of /usr/bin/containerd


def runtime_problems(state: RuntimeState, version: str, source: str) -> Iterator[Problem]:
    """Yield why the role container_runtime cannot install this version of containerd from this source."""
    if _is_older(version, MIN_VERSION):
        yield Problem("container_runtime_version", version, f"{MIN_VERSION} or newer")
    if source == "packages" and state.packaged_version and _is_older(state.packaged_version, MIN_VERSION):
        found = f"containerd {state.packaged_version} is installed"
        yield Problem("container_runtime_package", found, f"{MIN_VERSION} or newer; upgrade or remove the package")
    if state.architecture not in ARCHITECTURES:
        yield Problem("architecture", state.architecture, " or ".join(ARCHITECTURES))
    minimum = _MIN_OCI_VERSIONS.get(state.oci_runtime, "0")
    if state.oci_version and _is_older(state.oci_version, minimum):
        found = f"{state.oci_runtime} {state.oci_version} is too old for containerd 2"
        yield Problem("container_runtime_oci_runtime", found, f"{minimum} or newer; on Debian 12, use runc")


def _is_older(version: str, minimum: str) -> bool:
    return [*map(int, re.findall(r"\d+", version))] < [*map(int, minimum.split("."))]

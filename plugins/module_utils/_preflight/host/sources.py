# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test for preflight whether a host can get the archives, images and packages that it lacks."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

from ..._base.errors import InputError, Problem
from ..._container_runtime.host.runtime import BUILD_VERSION, read_runtime_state, read_version
from ..._downloads.host.artifacts import check_archive, check_image, host_archive
from ..._downloads.mirrors import HEADER, HOSTS_DIR, Downloads
from ..._etcd.install import package_names
from ..._kubeadm.paths import KUBELET_CONF
from ..._linux.distribution import kernel_packages
from ..._linux.host import Host
from ..._packages.host.packages import PackageManager, uses_apt


def check_sources(host: Host, downloads: Downloads, sources: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `problems`, each as [place, found, expected], and the missing `archives`, for release_binaries.

    `versions` has what the package manager would install, by the names in the table of minimums.
    plugin_utils/_cluster/preflight/sources.py builds `sources`.
    """
    archives = [entry for entry in sources.get("archives", ()) if _is_missing(host, entry)]
    images = [image for image in sources.get("images", ()) if _must_pull(host, image)]

    def archive(entry: Mapping[str, str]) -> None:
        check_archive(host, downloads, host_archive(entry["project"], entry["version"], entry["checksum"]))

    checks = [partial(archive, entry) for entry in archives]
    checks += [partial(check_image, host, downloads, image) for image in images]
    versions: dict[str, str] = {}
    checks.append(partial(_check_packages, host, downloads, sources, versions))
    if sources.get("kernel_modules"):
        checks.append(partial(_check_kernel_packages, host, downloads))
    with ThreadPoolExecutor(len(checks)) as pool:
        found = [problem for problems in pool.map(_problems, checks) for problem in problems]
    problems: dict[tuple[str, ...], Problem] = {}
    for each in found:
        # One problem stands for all that have the same fix. A firewall must be opened for each server, though.
        servers = () if each.place.endswith("_version") else re.findall(r"://([^/ ]+)", each.found)
        problems.setdefault((each.place, each.expected, *servers), each)
    releases = [{key: entry[key] for key in ("project", "version", "checksum")} for entry in archives]
    return {"problems": list(map(list, problems.values())), "archives": releases, "versions": versions}


def _check_packages(host: Host, downloads: Downloads, sources: Mapping[str, Any], versions: dict[str, str]) -> None:
    """Add the offered versions to `versions`.

    apt reports a wrong version only once it knows all names, so etcd has its own check.
    """
    packages = {binary: name for binary, name in sources.get("packages", {}).items() if not host.which(binary)}
    if "oci_runtime" in sources and not host.which(sources["oci_runtime"]):
        oci_runtime = read_runtime_state(host, sources["oci_runtime"], "urls").oci_runtime
        packages[oci_runtime] = oci_runtime

    def check(wanted: list[str]) -> None:
        offered = PackageManager(host, downloads).check(wanted)
        for binary, name in packages.items():
            if version := offered.get(name.partition("=")[0]):
                versions["nftables" if binary == "nft" else os.path.basename(binary)] = version

    names = list(packages.values())
    names_by_fix = {"add the repositories of Kubernetes and containerd.io": names} if names else {}
    if (etcd := sources.get("etcd_packages")) and not host.which("/usr/bin/etcd"):
        versioned = [f"{name}={etcd['version']}" for name in package_names(etcd["names"], uses_apt(host))]
        names_by_fix["distributions have an old etcd, so set kube_etcd: stacked"] = versioned
    problems = []
    for fix, wanted in names_by_fix.items():
        for problem in _problems(partial(check, wanted)):
            if sources["source"] != "packages" or problem.place != "packages" or "Failed to fetch" in problem.found:
                raise InputError([problem])
            expected = f"repositories with these versions; {fix}, or use kube_source: urls"
            problems.append(Problem("kube_source", problem.found, expected))
    if problems:
        raise InputError(problems)


def _check_kernel_packages(host: Host, downloads: Downloads) -> None:
    if names := kernel_packages(host):
        PackageManager(host, downloads).check(names)


def _is_missing(host: Host, entry: Mapping[str, Any]) -> bool:
    """Some builds of the CNI plugins report no version."""
    if not host.which(entry["command"][0]):
        return True
    version = read_version(host, *entry["command"], pattern=BUILD_VERSION)
    return version.partition("+")[0] not in ("", "unknown", entry["version"].partition("+")[0])


def _must_pull(host: Host, image: str) -> bool:
    """Mirrors that the user has configured by hand are unknown, so they cannot be tested."""
    files = (host.read(f"{HOSTS_DIR}/{name}/hosts.toml") for name in (image.partition("/")[0], "_default"))
    is_unmanaged = any(text and not text.startswith(HEADER) for text in files)
    return not (is_unmanaged or host.exists(KUBELET_CONF))


def _problems(check: Callable[[], None]) -> list[Problem]:
    try:
        check()
    except InputError as error:
        return list(error.problems)
    return []

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module bundle_download: download the images and packages of an offline bundle."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Optional

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._downloads.host import binaries
from ..._downloads.host.artifacts import host_platform, transfer_images
from ..._downloads.host.download import Downloader
from ..._downloads.host.manifests import download_manifest, manifest_file, saved_manifest
from ..._downloads.mirrors import Downloads
from ..._downloads.releases import PLATFORMS
from ..._kubeadm.host.configuration import config_flag
from ..._linux.host import Host
from ..._system_pods import metrics_server
from ..bundle import INDEX, PACKAGES, Index, image_files, parse_index, system_name
from .bundle import checksum, download_image, download_packages, skopeo

TOOLS = "tools"
"""The subdirectory for the kubeadm of a downloading machine whose architecture no host has."""


def find_kubeadm(host: Host, params: Params) -> Optional[str]:
    """Return a kubeadm of the version that runs on this machine. Download one unless the bundle has it.

    Return None if check mode would have to download it.
    """
    directory, name = params["directory"], f"kubernetes-v{params['version']}"
    top = os.path.dirname(directory) if params["platform"] else directory
    for path in (f"{directory}/{name}/kubeadm", f"{top}/{name}/kubeadm", *host.glob(f"{top}/*/{name}/kubeadm")):
        if not host.run([path, "version", "--output=short"]).error:
            return path
    if host.check_mode:
        return None
    # The user's checksum is that of the hosts' archive, so the pinned or the published one applies.
    dest = f"{top}/{TOOLS}/{name}"
    release = {"project": "kubernetes", "version": params["version"], "binaries": ["kubeadm"], "dest": dest}
    options = {"cache_dir": f"{directory}/.download", "force": True, "platform": None, "record": False}
    releases = [{**release, "checksum": "", "source_dir": ""}]
    binaries.work(host, {**options, "releases": releases, "downloads": params["downloads"]})
    return f"{dest}/kubeadm"


def kubeadm_images(host: Host, params: Params) -> list[str]:
    if not (kubeadm := find_kubeadm(host, params)):
        return []
    fixed = {"kind": "ClusterConfiguration", "kubernetesVersion": f"v{params['version']}"}
    flag = config_flag(host, [{**params["cluster_configuration"], **fixed}])
    return host.run([kubeadm, "config", "images", "list", flag], check=True).stdout.split()


def machine_problems(host: Host, old: Index, new: Index) -> list[Problem]:
    problems = []
    if old.platform != new.platform:
        expected = f"one for {new.platform.name}; use another directory, or set kube_source_platform for all hosts"
        problems.append(Problem(INDEX, f"a bundle for {old.platform.name}", expected))
    if not skopeo(host):
        problems.append(Problem("skopeo", "not installed", "the package skopeo on the controller"))
    if new.packages and not host.which("apt-get"):
        problems.append(Problem("apt-get", "not installed", "Debian or Ubuntu, or offline_bundle_with_packages: false"))
    return problems


def download_files(host: Host, params: Params, index: Index, names: Sequence[str], images: Mapping[str, str]) -> None:
    """Download the files with these relative paths. `images` has the image of each archive. Raise InputError."""
    directory, downloads = params["directory"], Downloads.from_option(params["downloads"])
    architecture = index.platform.architecture
    if PACKAGES in names:
        download_packages(host, downloads, index.packages, f"{directory}/{PACKAGES}", architecture)

    def save(name: str) -> None:
        download_image(host, downloads, images[name], f"{directory}/{name}", architecture)

    if problems := transfer_images(save, [name for name in names if name != PACKAGES]):
        raise InputError(problems)


def download_manifests(host: Host, params: Params) -> list[str]:
    """Return the files that were missing. The index does not list them, because no host needs them."""
    directory, downloads, missing = params["directory"], Downloads.from_option(params["downloads"]), []
    for url, sha256 in params["manifests"].items():
        if saved_manifest(host.path(directory), sha256) is None:
            missing.append(manifest_file(sha256))
            if not host.check_mode:
                text = download_manifest(Downloader(downloads, host.clock), url, sha256)
                host.write(f"{directory}/{manifest_file(sha256)}", text)
    return missing


def work(host: Host, params: Params) -> Result:
    directory, version, downloads = params["directory"], params["version"], Downloads.from_option(params["downloads"])
    machine, static = PLATFORMS[params["platform"]] if params["platform"] else host_platform()
    new = Index(machine, system_name(host.read("/etc/os-release")), sorted(set(params["packages"])), {}, static=static)
    old = parse_index(host.read(f"{directory}/{INDEX}")) if host.exists(f"{directory}/{INDEX}") else new
    if problems := machine_problems(host, old, new):
        raise InputError(problems)
    manifests = download_manifests(host, params)
    add_ons = [metrics_server.image(params["cluster_configuration"], version)] if params["metrics_server"] else []
    images = image_files(kubeadm_images(host, params) + add_ons + params["images"], version)
    wanted = [PACKAGES, *images] if new.packages else [*images]
    outdated = [PACKAGES] if (old.system, old.packages) != (new.system, new.packages) else []
    # A download changes the digest, so only the index shows whether an archive was verified with today's pin.
    pins = {name: digest for name, image in images.items() if (digest := downloads.image_digest(image))}
    outdated += [name for name, digest in pins.items() if old.pins.get(name) != digest]
    downloaded = [
        name for name in wanted if name in outdated or checksum(host, f"{directory}/{name}") != old.checksums.get(name)
    ]
    removed = [name for name in old.checksums.keys() - wanted if name.startswith((PACKAGES, f"images-v{version}/"))]
    if not host.check_mode and (downloaded or removed):
        checksums = {name: digest for name, digest in old.checksums.items() if name not in removed}
        download_files(host, params, new, downloaded, images)
        checksums.update({name: checksum(host, f"{directory}/{name}") for name in downloaded})
        for name in removed:
            host.remove(f"{directory}/{name}")
        earlier = {name: digest for name, digest in old.pins.items() if name not in downloaded + removed}
        # Last, so that hosts never accept the result of an interrupted run.
        host.write(f"{directory}/{INDEX}", new._replace(checksums=checksums, pins={**earlier, **pins}).as_text())
    downloaded += manifests
    return {"changed": bool(downloaded or removed), "downloaded": downloaded, "removed": sorted(removed)}

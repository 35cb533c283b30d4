# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module bundle_download: download the images and packages of an offline bundle."""

from __future__ import annotations

import os

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._downloads.mirrors import Downloads
from ..._kubeadm.host.configuration import config_flag
from ..._linux.host import Host
from ..._system_pods import metrics_server
from ..bundle import INDEX, PACKAGES, Index, image_files, parse_index, system_name
from .bundle import checksum, download_image, download_packages, skopeo


def kubeadm_images(host: Host, params: Params) -> list[str]:
    kubeadm = f"{params['directory']}/kubernetes-v{params['version']}/kubeadm"
    if host.check_mode and not host.exists(kubeadm):
        return []
    fixed = {"kind": "ClusterConfiguration", "kubernetesVersion": f"v{params['version']}"}
    flag = config_flag(host, [{**params["cluster_configuration"], **fixed}])
    return host.run([kubeadm, "config", "images", "list", flag], check=True).stdout.split()


def machine_problems(host: Host, old: Index, new: Index) -> list[Problem]:
    problems = []
    if old.architecture != new.architecture:
        problems.append(Problem(INDEX, f"a bundle for {old.architecture}", f"another directory for {new.architecture}"))
    if not skopeo(host):
        problems.append(Problem("skopeo", "not installed", "the package skopeo on the controller"))
    if new.packages and not host.which("apt-get"):
        problems.append(Problem("apt-get", "not installed", "Debian or Ubuntu, or offline_bundle_with_packages: false"))
    return problems


def work(host: Host, params: Params) -> Result:
    directory, version, downloads = params["directory"], params["version"], Downloads.from_option(params["downloads"])
    new = Index(os.uname().machine, system_name(host.read("/etc/os-release")), sorted(set(params["packages"])), {})
    old = parse_index(host.read(f"{directory}/{INDEX}")) if host.exists(f"{directory}/{INDEX}") else new
    if problems := machine_problems(host, old, new):
        raise InputError(problems)
    add_ons = [metrics_server.image(params["cluster_configuration"])] if params["metrics_server"] else []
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
        for name in downloaded:
            if name == PACKAGES:
                download_packages(host, downloads, new.packages, f"{directory}/{name}")
            else:
                download_image(host, downloads, images[name], f"{directory}/{name}")
            checksums[name] = checksum(host, f"{directory}/{name}")
        for name in removed:
            host.remove(f"{directory}/{name}")
        earlier = {name: digest for name, digest in old.pins.items() if name not in downloaded + removed}
        # Last, so that hosts never accept the result of an interrupted run.
        host.write(f"{directory}/{INDEX}", new._replace(checksums=checksums, pins={**earlier, **pins}).as_text())
    return {"changed": bool(downloaded or removed), "downloaded": downloaded, "removed": sorted(removed)}

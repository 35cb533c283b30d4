#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: bundle_download
short_description: "Internal: download the images and packages of an offline bundle"
description:
  - Downloads images with skopeo and packages with apt, for the architecture and the distribution of this machine.
  - Records their checksums in C(bundle.json), and skips the files that still match it.
options:
  directory: {type: path, required: true, description: Directory of the bundle. It has the kubeadm of O(version).}
  version: {type: str, required: true, description: Kubernetes version.}
  cluster_configuration: {type: dict, default: {}, description: Fields of kubeadm's ClusterConfiguration.}
  images: {type: list, elements: str, default: [], description: Images in addition to those that kubeadm lists.}
  metrics_server: {type: bool, default: false, description: Whether to add the image of metrics-server.}
  packages: {type: list, elements: str, default: [], description: Packages to download with their dependencies.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  check_mode:
    support: partial
    details: Omits the images that kubeadm lists if the bundle has no kubeadm yet.
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Download the images of a cluster, and haproxy
  quorum.kube.internal.bundle_download:
    directory: /srv/bundle
    version: 1.37.2
    packages: [haproxy]
"""

RETURN = r"""
downloaded: {type: list, elements: str, returned: success, description: Files that were missing or outdated.}
removed: {type: list, elements: str, returned: success, description: Files of this version that are no longer needed.}
"""

import os

from ...module_utils._addons import metrics_server
from ...module_utils._base.errors import InputError, Problem
from ...module_utils._bundle.bundle import INDEX, PACKAGES, Index, image_files, parse_index, system_name
from ...module_utils._bundle.host.bundle import checksum, download_image, download_packages, skopeo
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION, Downloads
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._upgrade.host.release import config_flag

ARGUMENT_SPEC = {
    "directory": {"type": "path", "required": True},
    "version": {"type": "str", "required": True},
    "cluster_configuration": {"type": "dict", "default": {}},
    "images": {"type": "list", "elements": "str", "default": []},
    "metrics_server": {"type": "bool", "default": False},
    "packages": {"type": "list", "elements": "str", "default": []},
    "downloads": DOWNLOADS_OPTION,
}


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
        # Last, so that hosts never accept the result of an interrupted run.
        host.write(f"{directory}/{INDEX}", new._replace(checksums=checksums).as_text())
    return {"changed": bool(downloaded or removed), "downloaded": downloaded, "removed": sorted(removed)}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()

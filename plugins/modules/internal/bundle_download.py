#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: bundle_download
short_description: "Internal: download the images and packages of an offline bundle"
description:
  - Downloads images with skopeo, four at once, and the packages of this machine's distribution with apt.
  - Records their checksums in C(bundle.json), and skips the files that still match it.
options:
  directory: {type: path, required: true, description: "Directory of the bundle, or its subdirectory for O(platform)."}
  platform:
    description: Platform of the hosts. The default is that of this machine.
    type: str
    choices: [amd64, amd64-static, arm64, arm64-static, ppc64le, ppc64le-static, riscv64, riscv64-static,
      s390x, s390x-static]
  version: {type: str, required: true, description: Kubernetes version.}
  cluster_configuration: {type: dict, default: {}, description: Fields of kubeadm's ClusterConfiguration.}
  images: {type: list, elements: str, default: [], description: Images in addition to those that kubeadm lists.}
  manifests: {type: dict, default: {}, description: SHA-256 checksum of each manifest by its URL.}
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


from ...module_utils._bundle.host.download import work
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION
from ...module_utils._downloads.releases import PLATFORMS
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "directory": {"type": "path", "required": True},
    "platform": {"type": "str", "choices": list(PLATFORMS)},
    "version": {"type": "str", "required": True},
    "cluster_configuration": {"type": "dict", "default": {}},
    "images": {"type": "list", "elements": "str", "default": []},
    "manifests": {"type": "dict", "default": {}},
    "metrics_server": {"type": "bool", "default": False},
    "packages": {"type": "list", "elements": "str", "default": []},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()

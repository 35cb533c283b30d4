# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The presets of `kube_mirrors`."""

from __future__ import annotations

# github.com/DaoCloud/public-binary-files-mirror and github.com/DaoCloud/public-image-mirror
# containerd offers a pod's pull secret to each mirror of its registry. So the first preset has only what the collection
# needs, and the second has no `_default`.
PRESETS = {
    "daocloud": {
        "dl.k8s.io": "https://files.m.daocloud.io/dl.k8s.io",
        "github.com": "https://files.m.daocloud.io/github.com",
        "raw.githubusercontent.com": "https://files.m.daocloud.io/raw.githubusercontent.com",
        "registry.k8s.io": "https://k8s.m.daocloud.io",
    },
    "daocloud-workloads": {
        "docker.io": "https://docker.m.daocloud.io",
        "gcr.io": "https://gcr.m.daocloud.io",
        "ghcr.io": "https://ghcr.m.daocloud.io",
        "nvcr.io": "https://nvcr.m.daocloud.io",
        "quay.io": "https://quay.m.daocloud.io",
    },
}


def preset_of(upstream: str) -> str:
    """Return the name of the preset that has a mirror of this host, or ""."""
    return next((name for name, urls in PRESETS.items() if upstream in urls), "")


def is_preset_mirror(upstream: str, url: str) -> bool:
    """Return whether a preset has this mirror, whether the inventory names the preset or spells it out."""
    return any(urls.get(upstream) == url for urls in PRESETS.values())

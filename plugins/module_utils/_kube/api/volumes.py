# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The claims of a pod, and the provisioner of a volume."""

from __future__ import annotations

from .objects import Object, field_at, fields_at, mapping, text

LOCAL_PATH_PROVISIONER = "rancher.io/local-path"
PROVISIONER_ANNOTATIONS = ("pv.kubernetes.io/provisioned-by", "volume.kubernetes.io/storage-provisioner")
"""That of a PersistentVolume, and that of its claim. Source: k8s.io/component-helpers 1.28 - 1.38, `pv_helpers.go`."""


def claim_names(pod: Object) -> list[str]:
    """Return the claims that the volumes of a Pod name."""
    return [text(name) for _path, name in fields_at(pod, "", "spec.volumes[].persistentVolumeClaim.claimName")]


def is_local_path(document: Object) -> bool:
    """Return whether local-path has provisioned a PersistentVolume or a claim. Its StorageClass can have any name."""
    annotations = mapping(field_at(document, "metadata.annotations"))
    return any(annotations.get(key) == LOCAL_PATH_PROVISIONER for key in PROVISIONER_ANNOTATIONS)

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a PersistentVolume (kubernetes 1.37 `pkg/apis/core/validation/validation.go`)."""

from __future__ import annotations

import posixpath
from typing import Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ..context import ValidationContext
from ..field import strings
from ..formats import backstep_errors
from ..metadata import object_name
from ..pod.node_affinity import validate_node_selector
from ..pod.volume_claims import validate_access_modes
from ..pod.volume_sources import VOLUME_SOURCES, validate_driver_name, validate_iscsi

# In upstream's order, which decides the source that counts if a volume has several.
_SOURCE_ORDER = (
    "hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc "
    "flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi"
)


def validate_persistent_volume(context: ValidationContext, volume: Object) -> None:
    errors, spec = context.errors, volume.get("spec") or {}
    errors.required_fields("spec", spec, "accessModes")
    validate_access_modes(context, strings(spec.get("accessModes")), "spec.accessModes")
    _validate_capacity(context, spec.get("capacity"))
    policy = spec.get("persistentVolumeReclaimPolicy") or "Retain"
    errors.enum("spec.persistentVolumeReclaimPolicy", policy, ("Delete", "Recycle", "Retain"))
    if spec.get("nodeAffinity") is not None:
        _validate_node_affinity(context, spec["nodeAffinity"].get("required"), "spec.nodeAffinity.required")
    sources = [name for name in _SOURCE_ORDER.split() if spec.get(name) is not None]
    for name in sources:
        if name in (sources[0], "flexVolume"):  # upstream accepts flexVolume as a second source
            _validate_source(context, volume, name)
        else:
            errors.forbidden(
                "spec.cephFS" if name == "cephfs" else f"spec.{name}", "may not specify more than 1 volume type"
            )
    if not sources:
        errors.required("spec", "must specify a volume type")
    if policy == "Recycle" and posixpath.normpath((spec.get("hostPath") or {}).get("path") or "") in ("/", "//"):
        errors.forbidden("spec.persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'")
    errors.optional_format("spec.storageClassName", spec.get("storageClassName"), dns1123_subdomain_errors)
    errors.enum("spec.volumeMode", spec.get("volumeMode"), ("Block", "Filesystem"))
    attributes = spec.get("volumeAttributesClassName")
    if attributes is not None and context.gates.enabled("VolumeAttributesClass"):
        errors.required_format(
            "spec.volumeAttributesClassName", attributes, dns1123_subdomain_errors, "an empty string is disallowed"
        )
        if "csi" not in sources:
            errors.required("spec.csi", "has to be specified when using volumeAttributesClassName")


def _validate_capacity(context: ValidationContext, capacity: Optional[Object]) -> None:
    quantities = {name: parse_quantity(value).rounded_to_milli() for name, value in (capacity or {}).items()}
    if not quantities:
        context.errors.required("spec.capacity")
    if list(quantities) != ["storage"]:
        shown = capacity and {name: quantities[name].canonical() for name in sorted(quantities)}
        context.errors.unsupported("spec.capacity", shown, ["storage"])
    for name, quantity in quantities.items():
        if quantity.sign() < 0 and context.gates.has("negative capacities are printed as quantities"):
            context.errors.invalid(f"spec.capacity[{name}]", quantity.canonical(), "must be a valid resource quantity")
        else:
            context.errors.at_least(f"spec.capacity[{name}]", quantity.value(), 0, "must be a valid resource quantity")
        if quantity.sign() <= 0:
            context.errors.invalid(f"spec.capacity[{name}]", quantity.canonical(), "must be greater than zero")


def _validate_node_affinity(context: ValidationContext, selector: Optional[Object], path: str) -> None:
    if selector is None:
        context.errors.required(path, "must specify required node constraints")
    else:
        validate_node_selector(context, selector, path, context.gates.has("values of volume node affinity are checked"))


def _validate_source(context: ValidationContext, volume: Object, name: str) -> None:
    source, path = volume["spec"][name], "spec.persistentDisk" if name == "gcePersistentDisk" else f"spec.{name}"
    if name == "csi":
        _validate_csi(context, source, path)
    elif name == "iscsi":
        validate_iscsi(context, source, path, persistent_name=object_name(volume))
    elif name == "local":
        context.errors.required_format(f"{path}.path", source.get("path"), backstep_errors)
        if volume["spec"].get("nodeAffinity") is None:
            context.errors.required("spec.nodeAffinity", "Local volume requires node affinity")
    else:
        VOLUME_SOURCES[name](context, source, path)
        _validate_source_namespace(context, name, source, path)


def _validate_source_namespace(context: ValidationContext, name: str, source: Object, path: str) -> None:
    """Validate the one field that a source has in a PersistentVolume, but not in a pod."""
    if name in ("cinder", "storageos") and source.get("secretRef") is not None:
        context.errors.required_fields(f"{path}.secretRef", source["secretRef"], "namespace")
    elif name == "azureFile" and source.get("secretNamespace") is not None:
        context.errors.required_fields(path, source, "secretNamespace")
    elif name == "glusterfs" and (namespace := source.get("endpointsNamespace")) is not None:
        empty = ("if the endpointnamespace is set, it must be a valid namespace name",)
        context.errors.invalid_each(
            f"{path}.endpointsNamespace", namespace, dns1123_label_errors(namespace) if namespace else empty
        )


def _validate_csi(context: ValidationContext, source: Object, path: str) -> None:
    validate_driver_name(context, source.get("driver") or "", f"{path}.driver")
    context.errors.required_fields(path, source, "volumeHandle")
    for step in ("controllerPublish", "controllerExpand", "nodePublish", "nodeExpand"):
        secret, secret_path = source.get(f"{step}SecretRef"), f"{path}.{step}SecretRef"
        if secret is not None:
            context.errors.required_format(f"{secret_path}.name", secret.get("name"), dns1123_subdomain_errors)
            context.errors.required_format(f"{secret_path}.namespace", secret.get("namespace"), dns1123_label_errors)

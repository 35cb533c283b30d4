# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate each type of volume (kubernetes `pkg/apis/core/validation/validation.go` validate*VolumeSource)."""

from __future__ import annotations

import re
from functools import partial
from typing import Optional

from ...api.names import byte_length, dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ..context import FieldValidator, ValidationContext
from ..field import Messages
from ..formats import backstep_errors, descending_path_errors
from .containers import PULL_POLICIES
from .projected_volumes import validate_downward_api, validate_key_volume, validate_projected
from .volume_claims import validate_claim_template

_HOST_PATH_TYPES = ("", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket")
_LUN_RANGE = "must be between 0 and 255, inclusive"
_IQN = re.compile(r"iqn\.[0-9]{4}-[0-9]{2}\.[A-Za-z0-9.-]+:[^,;*&$|\s]+\Z")
_EUI = re.compile(r"\Aeui.[a-zA-Z0-9]{16}\Z")
_NAA = re.compile(r"\Anaa.[a-zA-Z0-9]{32}\Z")
_REGISTRY_RULE = "must be a host:port pair or multiple pairs separated by commas"


def _requires(*fields: str) -> FieldValidator:
    """Return the validator for a source that has no rules except required fields."""
    return lambda context, source, path: context.errors.required_fields(path, source, *fields)


def _validate_empty_dir(context: ValidationContext, source: Object, path: str) -> None:
    if source.get("sizeLimit") is not None and parse_quantity(source["sizeLimit"]).sign() < 0:
        context.errors.forbidden(f"{path}.sizeLimit", "SizeLimit field must be a valid resource quantity")
    mode = source.get("mode")
    if mode is not None and context.gates.enabled("EmptyDirVolumeMode") and not 0 <= mode <= 0o1777:
        context.errors.invalid(f"{path}.mode", mode, "must be a number between 0 and 01777 (octal), both inclusive")


def _validate_host_path(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_format(f"{path}.path", source.get("path"), backstep_errors)
    if source.get("path"):
        context.errors.enum(f"{path}.type", source.get("type"), _HOST_PATH_TYPES)


def _validate_git_repo(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "repository")
    context.errors.check_format(f"{path}.directory", source.get("directory") or "", descending_path_errors)


def _validate_disk(context: ValidationContext, source: Object, path: str, id_field: str) -> None:
    context.errors.required_fields(path, source, id_field)
    partition = source.get("partition") or 0
    if not 0 <= partition <= 255:
        context.errors.invalid(f"{path}.partition", partition, "must be between 1 and 255, inclusive")


def _validate_nfs(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "server", "path")
    export = source.get("path") or ""
    if not export.startswith("/"):
        context.errors.invalid(f"{path}.path", export, "must be an absolute path")


def validate_iscsi(
    context: ValidationContext, source: Object, path: str, persistent_name: Optional[str] = None
) -> None:
    """Validate the source of a pod's volume, or of the PersistentVolume with this name."""
    errors, portal, initiator = context.errors, source.get("targetPortal") or "", source.get("initiatorName")
    in_pod = persistent_name is None
    check_name = partial(_iscsi_name_errors, hint=" starting with iqn, eui, or naa" if in_pod else "")
    errors.required_fields(path, source, "targetPortal")
    if not in_pod and initiator is not None and byte_length(f"{persistent_name}:{portal}") > 64:
        limit = "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters"
        errors.invalid(f"{path}.targetportal", portal, f"{limit} if iscsi.initiatorName is specified.")
    errors.required_format(f"{path}.iqn", source.get("iqn"), check_name)
    errors.between(f"{path}.lun", source.get("lun"), (0, 255), _LUN_RANGE)
    if (source.get("chapAuthDiscovery") or source.get("chapAuthSession")) and source.get("secretRef") is None:
        errors.required(f"{path}.secretRef")
    if not in_pod:
        _validate_secret_ref(context, source, path)
    errors.check_format(f"{path}.initiatorname", initiator, check_name)


def _iscsi_name_errors(name: str, hint: str) -> Messages:
    pattern = {"iqn": _IQN, "eui": _EUI, "naa": _NAA}.get(name[:3])
    if pattern is None:
        return (f"must be valid format{hint}",)
    return () if pattern.search(name) else ("must be valid format",)


def _validate_flocker(context: ValidationContext, source: Object, path: str) -> None:
    name, uuid = source.get("datasetName") or "", source.get("datasetUUID") or ""
    if not name and not uuid:
        context.errors.required(path, "one of datasetName and datasetUUID is required")
    if name and uuid:
        context.errors.invalid(path, "resource", "datasetName and datasetUUID can not be specified simultaneously")
    if "/" in name:
        context.errors.invalid(f"{path}.datasetName", name, "must not contain '/'")


def _validate_cinder(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "volumeID")
    _validate_secret_ref(context, source, path)


def _validate_secret_ref(context: ValidationContext, source: Object, path: str) -> None:
    if source.get("secretRef") is not None:
        context.errors.required_fields(f"{path}.secretRef", source["secretRef"], "name")


def _validate_quobyte(context: ValidationContext, source: Object, path: str) -> None:
    registry = source.get("registry") or ""
    if not registry:
        context.errors.required(f"{path}.registry", _REGISTRY_RULE)
    elif len(source.get("tenant") or "") >= 65:
        context.errors.required(f"{path}.tenant", "must be a UUID and may not exceed a length of 64 characters")
    else:
        for pair in registry.split(","):
            if not _is_host_and_port(pair):
                context.errors.invalid(f"{path}.registry", registry, _REGISTRY_RULE)
    context.errors.required_fields(path, source, "volume")


def _is_host_and_port(pair: str) -> bool:
    """Follow Go's net.SplitHostPort, which accepts any port, even an empty one."""
    if pair.startswith("["):
        return re.fullmatch(r"\[[^\[\]]*\]:[^:\[\]]*", pair) is not None
    return pair.count(":") == 1 and not set("[]") & set(pair)


def _validate_fibre_channel(context: ValidationContext, source: Object, path: str) -> None:
    errors = context.errors
    names, ids = source.get("targetWWNs") or [], source.get("wwids") or []
    if not names and not ids:
        errors.required(f"{path}.targetWWNs", "must specify either targetWWNs or wwids, but not both")
    if names and ids:
        errors.invalid(f"{path}.targetWWNs", list(names), "targetWWNs and wwids can not be specified simultaneously")
    lun = source.get("lun")
    if names and lun is None:
        errors.required(f"{path}.lun", "lun is required if targetWWNs is specified")
    elif names and lun is not None and not 0 <= lun <= 255:
        errors.invalid(f"{path}.lun", lun, _LUN_RANGE)


def _validate_flex_volume(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "driver")
    for key in source.get("options") or {}:
        domain = "." + key.split("/", 1)[0].lower()
        if domain.endswith((".kubernetes.io", ".k8s.io")):
            context.errors.invalid(f"{path}.options[{key}]", key, "kubernetes.io and k8s.io namespaces are reserved")


def _validate_azure_disk(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "diskName", "diskURI")
    uri = source.get("diskURI") or ""
    caching, kind = source.get("cachingMode"), source.get("kind")
    context.errors.enum(f"{path}.cachingMode", caching, ("None", "ReadOnly", "ReadWrite"))
    context.errors.enum(f"{path}.kind", kind, ("Dedicated", "Managed", "Shared"))
    if kind == "Managed" and not uri.startswith("/subscriptions/"):
        pattern = "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
        context.errors.unsupported(f"{path}.diskURI", uri, (pattern,))
    if kind != "Managed" and not uri.startswith("https://"):
        pattern = "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"
        context.errors.unsupported(f"{path}.diskURI", uri, (pattern,))


def _validate_storage_os(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_format(f"{path}.volumeName", source.get("volumeName"), dns1123_label_errors)
    context.errors.optional_format(f"{path}.volumeNamespace", source.get("volumeNamespace"), dns1123_label_errors)
    _validate_secret_ref(context, source, path)


def validate_driver_name(context: ValidationContext, driver: str, path: str) -> None:
    """Validate the name of a CSI or device driver."""
    if not driver:
        context.errors.required(path)
    if driver or not context.gates.has("unnamed drivers are reported once"):
        context.errors.max_bytes(path, driver, 63)
        context.errors.invalid_each(path, driver, dns1123_subdomain_errors(driver.lower()))


def _validate_csi(context: ValidationContext, source: Object, path: str) -> None:
    validate_driver_name(context, source.get("driver") or "", f"{path}.driver")
    secret = source.get("nodePublishSecretRef")
    if secret is not None:
        context.errors.required_fields(f"{path}.nodePublishSecretRef", secret, "name")
        context.errors.optional_format(f"{path}.name", secret.get("name"), dns1123_subdomain_errors)


def _validate_ephemeral(context: ValidationContext, source: Object, path: str) -> None:
    template = source.get("volumeClaimTemplate")
    if template is None:
        context.errors.required(f"{path}.volumeClaimTemplate")
    else:
        validate_claim_template(context, template, f"{path}.volumeClaimTemplate")


def _validate_image(context: ValidationContext, source: Object, path: str) -> None:
    if context.is_pod or context.gates.has("image volumes of templates need a reference"):
        context.errors.required_fields(path, source, "reference")
    context.errors.enum(f"{path}.pullPolicy", source.get("pullPolicy") or None, PULL_POLICIES)


# In upstream's order, which decides the source that counts if a volume has several.
VOLUME_SOURCES: dict[str, FieldValidator] = {
    "emptyDir": _validate_empty_dir,
    "hostPath": _validate_host_path,
    "gitRepo": _validate_git_repo,
    "gcePersistentDisk": partial(_validate_disk, id_field="pdName"),
    "awsElasticBlockStore": partial(_validate_disk, id_field="volumeID"),
    "secret": partial(validate_key_volume, name_field="secretName"),
    "nfs": _validate_nfs,
    "iscsi": validate_iscsi,
    "glusterfs": _requires("endpoints", "path"),
    "flocker": _validate_flocker,
    "persistentVolumeClaim": _requires("claimName"),
    "rbd": _requires("monitors", "image"),
    "cinder": _validate_cinder,
    "cephfs": _requires("monitors"),
    "quobyte": _validate_quobyte,
    "downwardAPI": validate_downward_api,
    "fc": _validate_fibre_channel,
    "flexVolume": _validate_flex_volume,
    "configMap": partial(validate_key_volume, name_field="name"),
    "azureFile": _requires("secretName", "shareName"),
    "vsphereVolume": _requires("volumePath"),
    "photonPersistentDisk": _requires("pdID"),
    "portworxVolume": _requires("volumeID"),
    "azureDisk": _validate_azure_disk,
    "storageos": _validate_storage_os,
    "projected": validate_projected,
    "scaleIO": _requires("gateway", "system", "volumeName"),
    "csi": _validate_csi,
    "ephemeral": _validate_ephemeral,
    "image": _validate_image,
}

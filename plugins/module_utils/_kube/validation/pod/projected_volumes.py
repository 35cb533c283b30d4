# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the volumes whose files the kubelet writes: secret, configMap, downwardAPI and projected.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateProjectionSources, validateKeyToPath,
validateDownwardAPIVolumeFile.
"""

from __future__ import annotations

from typing import Optional

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from ..formats import non_reserved_path_errors, user_id_errors
from ..label_selectors import validate_label_selector
from .env import validate_field_ref, validate_resource_field_ref
from .signer_names import trust_bundle_name_errors, validate_signer_name

_VOLUME_FIELDS = ("metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid")
_KEY_TYPES = ("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519")
_MLDSA_KEY_TYPES = ("MLDSA44", "MLDSA65", "MLDSA87")
_DAY_SECONDS = 24 * 60 * 60


def validate_key_volume(context: ValidationContext, source: Object, path: str, name_field: str) -> None:
    """Validate a secret or configMap volume."""
    context.errors.required_fields(path, source, name_field)
    _validate_permissions(context, source, path, "defaultMode", "defaultUser")
    for item, item_path in indexed(source.get("items"), f"{path}.items"):
        _validate_key_to_path(context, item, item_path)


def validate_downward_api(context: ValidationContext, source: Object, path: str) -> None:
    _validate_permissions(context, source, path, "defaultMode", "defaultUser")
    for item in source.get("items") or ():
        _validate_downward_api_file(context, item or {}, path)  # upstream reports no index


def validate_projected(context: ValidationContext, source: Object, path: str) -> None:
    _validate_permissions(context, source, path, "defaultMode", "defaultUser")
    volume = _ProjectedVolume(context, path)
    for projection, item_path in indexed(source.get("sources"), f"{path}.sources"):
        volume.validate_projection(projection, item_path)


def _validate_key_to_path(context: ValidationContext, item: Object, path: str) -> None:
    context.errors.required_fields(path, item, "key")
    context.errors.required_format(f"{path}.path", item.get("path"), non_reserved_path_errors)
    _validate_permissions(context, item, path, "mode", "user")


def _validate_downward_api_file(context: ValidationContext, item: Object, path: str) -> None:
    errors = context.errors
    errors.required_format(f"{path}.path", item.get("path"), non_reserved_path_errors)
    if item.get("fieldRef") is not None:
        validate_field_ref(context, item["fieldRef"], f"{path}.fieldRef", _VOLUME_FIELDS)
        if item.get("resourceFieldRef") is not None:
            errors.invalid(path, "resource", "fieldRef and resourceFieldRef can not be specified simultaneously")
    elif item.get("resourceFieldRef") is not None:
        validate_resource_field_ref(context, item["resourceFieldRef"], f"{path}.resourceFieldRef", in_volume=True)
    else:
        errors.required(path, "one of fieldRef and resourceFieldRef is required")
    _validate_permissions(context, item, path, "mode", "user")


def _validate_permissions(
    context: ValidationContext, item: Object, path: str, mode_field: str, user_field: str
) -> None:
    if not 0 <= (item.get(mode_field) or 0) <= 0o777:
        detail = "must be a number between 0 and 0777 (octal), both inclusive"
        context.errors.invalid(f"{path}.{mode_field}", item[mode_field], detail)
    _validate_user(context, item, path, user_field)


def _validate_user(context: ValidationContext, item: Object, path: str, field: str = "user") -> None:
    if field in item and context.gates.enabled("AtomicWriteVolumeUserFields"):
        context.errors.check_format(f"{path}.{field}", item[field], user_id_errors)


class _ProjectedVolume:
    """Validates the sources of one projected volume; no two of them may write the same file."""

    def __init__(self, context: ValidationContext, path: str) -> None:
        self._context = context
        self._path = path
        self._files: set[str] = set()

    def validate_projection(self, projection: Object, path: str) -> None:
        validators = {
            "secret": self._validate_keys,
            "configMap": self._validate_keys,
            "downwardAPI": self._validate_downward_api,
            "serviceAccountToken": self._validate_token,
        }
        if self._context.gates.enabled("ClusterTrustBundleProjection"):
            validators["clusterTrustBundle"] = self._validate_trust_bundle
        if self._context.gates.enabled("PodCertificateRequest"):
            validators["podCertificate"] = self._validate_certificate
        fields = [field for field in validators if projection.get(field) is not None]
        for field in fields:
            validators[field](projection[field], f"{path}.{field}")
        if len(fields) > 1:
            self._context.errors.forbidden(path, "may not specify more than 1 volume type per source")

    def _add_file(self, file: str, bad_value: Optional[str] = None) -> None:
        if file in self._files:
            bad_value = file if bad_value is None else bad_value
            self._context.errors.invalid(self._path, bad_value, "conflicting duplicate paths")
        self._files.add(file)

    def _validate_keys(self, source: Object, path: str) -> None:
        self._context.errors.required_fields(path, source, "name")
        for item, item_path in indexed(source.get("items"), f"{path}.items"):
            _validate_key_to_path(self._context, item, item_path)
            if item.get("path"):
                self._add_file(item["path"], bad_value=source.get("name") or "")

    def _validate_downward_api(self, source: Object, path: str) -> None:
        for item in source.get("items") or ():
            _validate_downward_api_file(self._context, item or {}, path)
            if item and item.get("path"):
                self._add_file(item["path"])

    def _validate_token(self, source: Object, path: str) -> None:
        errors, seconds = self._context.errors, source.get("expirationSeconds")
        if seconds is not None and seconds < 600:
            errors.invalid(f"{path}.expirationSeconds", seconds, "may not specify a duration less than 10 minutes")
        if seconds is not None and seconds > 1 << 32:
            errors.invalid(f"{path}.expirationSeconds", seconds, "may not specify a duration larger than 2^32 seconds")
        # Upstream reports this one at the volume.
        errors.required_format(f"{self._path}.path", source.get("path"), non_reserved_path_errors)
        _validate_user(self._context, source, path)

    def _validate_trust_bundle(self, source: Object, path: str) -> None:
        errors = self._context.errors
        name, signer, selector = source.get("name"), source.get("signerName"), source.get("labelSelector")
        if name is not None and signer is not None:
            errors.invalid(path, source, "only one of name and signerName may be used")
        elif name is not None:
            if not name:
                errors.required(f"{path}.name", "must be a valid object name")
            for message in trust_bundle_name_errors(name):
                errors.invalid(f"{path}.name", name, f"not a valid clustertrustbundlename: {message}")
            if selector is not None:
                errors.invalid(f"{path}.labelSelector", selector, "labelSelector must be unset if name is specified")
        elif signer is not None:
            if not signer:
                errors.required(f"{path}.signerName", "must be a valid signer name")
            validate_signer_name(self._context, signer, f"{path}.signerName")
            validate_label_selector(self._context, selector, f"{path}.labelSelector")
        else:
            errors.required(path, "either name or signerName must be specified")
        errors.required_fields(path, source, "path")
        _validate_user(self._context, source, path)
        errors.check_format(f"{path}.path", source.get("path"), non_reserved_path_errors)
        self._add_file(source.get("path") or "")

    def _validate_certificate(self, source: Object, path: str) -> None:
        errors, signer = self._context.errors, source.get("signerName") or ""
        validate_signer_name(self._context, signer, f"{path}.signerName")
        _validate_user(self._context, source, path)
        key_types = _KEY_TYPES + (_MLDSA_KEY_TYPES if self._context.gates.enabled("PodCertificateMLDSA") else ())
        if source.get("keyType") not in key_types:
            errors.unsupported(f"{path}.keyType", source.get("keyType") or "", key_types)
        seconds, seconds_path = source.get("maxExpirationSeconds"), f"{path}.maxExpirationSeconds"
        is_kubernetes_signer = f".{signer.partition('/')[0]}".endswith(".kubernetes.io")
        maximum = _DAY_SECONDS if is_kubernetes_signer else 91 * _DAY_SECONDS
        if seconds is not None and seconds < 3600:
            errors.invalid(seconds_path, seconds, "if provided, maxExpirationSeconds must be >= 3600")
        if seconds is not None and seconds > maximum:
            errors.invalid(seconds_path, seconds, f"if provided, maxExpirationSeconds must be <= {maximum}")
        fields = [field for field in ("credentialBundlePath", "keyPath", "certificateChainPath") if source.get(field)]
        for field in fields:
            errors.check_format(f"{path}.{field}", source[field], non_reserved_path_errors)
            self._add_file(source[field])
        if not fields:
            errors.required(path, "specify at least one of credentialBundlePath, keyPath, and certificateChainPath")

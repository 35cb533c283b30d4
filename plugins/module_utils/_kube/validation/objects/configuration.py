# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ConfigMap or Secret (kubernetes 1.37 `pkg/apis/core/validation/validation.go`)."""

from __future__ import annotations

from collections.abc import Mapping

from ...api.names import byte_length
from ...api.objects import Object
from ..context import ValidationContext
from ..formats import config_map_key_errors
from ..metadata import annotations_of
from ..schema.scalar_types import decode_bytes
from .json_syntax import json_object_error

_MAX_BYTES = 1024 * 1024
_ACCOUNT_ANNOTATION = "kubernetes.io/service-account.name"
_JSON_KEYS = {"kubernetes.io/dockercfg": ".dockercfg", "kubernetes.io/dockerconfigjson": ".dockerconfigjson"}


def validate_config_map(context: ValidationContext, config_map: Object) -> None:
    errors, data, binary = context.errors, config_map.get("data") or {}, config_map.get("binaryData") or {}
    size = 0
    for key, value in data.items():
        errors.check_format(f"data[{key}]", key, config_map_key_errors)
        if key in binary:
            errors.invalid(f"data[{key}]", key, "duplicate of key present in binaryData")
        size += byte_length(value or "")
    for key, value in binary.items():
        errors.check_format(f"binaryData[{key}]", key, config_map_key_errors)
        size += len(decode_bytes(value))
    if size > _MAX_BYTES:
        errors.too_long("[]", _MAX_BYTES)


def validate_secret(context: ValidationContext, secret: Object) -> None:
    """Validate `data` after merging `stringData` into it. No error contains a value."""
    errors, type_name = context.errors, secret.get("type") or ""
    data = {key: decode_bytes(value) for key, value in (secret.get("data") or {}).items()}
    for key, value in (secret.get("stringData") or {}).items():
        data[key] = (value or "").encode("utf-8", "surrogatepass")
    for key in data:
        errors.check_format(f"data[{key}]", key, config_map_key_errors)
    if sum(map(len, data.values())) > _MAX_BYTES:
        errors.too_long("data", _MAX_BYTES)
    for key in _missing_keys(type_name, data):
        errors.required(f"data[{key}]")
    if type_name == "kubernetes.io/service-account-token" and not annotations_of(secret).get(_ACCOUNT_ANNOTATION):
        errors.required(f"metadata.annotations[{_ACCOUNT_ANNOTATION}]")
    if (key := _JSON_KEYS.get(type_name)) in data and (detail := json_object_error(data[key])):
        errors.invalid(f"data[{key}]", "<secret contents redacted>", detail)


def _missing_keys(type_name: str, data: Mapping[str, bytes]) -> list[str]:
    if type_name == "kubernetes.io/basic-auth":
        return [] if "username" in data or "password" in data else ["username", "password"]
    if type_name == "kubernetes.io/ssh-auth":
        return [] if data.get("ssh-privatekey") else ["ssh-privatekey"]
    if type_name == "kubernetes.io/tls":
        return [key for key in ("tls.crt", "tls.key") if key not in data]
    key = _JSON_KEYS.get(type_name)
    return [key] if key and key not in data else []

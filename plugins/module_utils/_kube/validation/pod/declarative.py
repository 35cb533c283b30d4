# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of a pod spec whose errors follow all others, in the order of the Go structs.

Upstream: the `+k8s:` tags in k8s.io/api `core/v1/types.go`, and kubernetes `pkg/apis/core/v1/validation.go` (1.38).
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from ...api.objects import Object
from ..context import ValidationContext
from ..field import OMITTED, ErrorList, Messages, indexed
from ..formats import descending_path_errors

DEFERS_KEYS = "owners and tolerations are validated declaratively"

_COMPONENT = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*"
_LABEL = "[A-Za-z0-9](?:[-A-Za-z0-9]*[A-Za-z0-9])?"
_REFERENCE = re.compile(
    rf"(?:{_LABEL}(?:\.{_LABEL})*(?::[0-9]+)?/)?{_COMPONENT}(?:/{_COMPONENT})*"
    r"(?::\w[-.\w]{0,127})?(?:@sha(?:256:[0-9a-f]{64}|384:[0-9a-f]{96}|512:[0-9a-f]{128}))?",
    re.ASCII,
)
_PINNED = "(<registry>/<repository>@<algorithm>:<digest>)"


def validate_declarative_spec(context: ValidationContext, spec: Object, path: str) -> None:
    if not context.gates.has(DEFERS_KEYS):
        return
    errors = context.deferred
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for container, item_path in indexed(spec.get(field), f"{path}.{field}"):
            security, security_path = container.get("securityContext") or {}, f"{item_path}.securityContext"
            _validate_seccomp(errors, security.get("seccompProfile"), f"{security_path}.seccompProfile")
            mode = mount_mode(context, container)
            errors.enum(f"{security_path}.cgroupOptions.mountMode", mode, ("ReadOnly", "ReadWrite"))
    profile = (spec.get("securityContext") or {}).get("seccompProfile")
    _validate_seccomp(errors, profile, f"{path}.securityContext.seccompProfile")
    validate_toleration_keys(context, spec.get("tolerations") or (), f"{path}.tolerations")
    errors.enum(f"{path}.podNetwork", spec.get("podNetwork"), ("Default", "Isolated"))


def validate_toleration_keys(context: ValidationContext, tolerations: Sequence[Any], path: str) -> None:
    if not context.gates.has(DEFERS_KEYS):
        return
    for toleration, item_path in indexed(tolerations, path):
        context.deferred.optional_format(f"{item_path}.key", toleration.get("key"), context.label_key_errors)


def mount_mode(context: ValidationContext, container: Object) -> Any:
    """Return `cgroupOptions.mountMode`, unless the API server drops it."""
    options = (container.get("securityContext") or {}).get("cgroupOptions")
    return options.get("mountMode") if options and context.gates.enabled("CgroupOptions") else None


def _validate_seccomp(errors: ErrorList, profile: Any, path: str) -> None:
    if profile is None:
        return
    _validate_union(errors, profile, "oci", "OCI", path)
    if (oci := profile.get("oci")) is None:
        return
    if not _is_too_long(errors, f"{path}.oci.ref", oci.get("ref") or "", 1024):
        errors.required_format(f"{path}.oci.ref", oci.get("ref"), _reference_errors)
    base, path = oci.get("baseProfile"), f"{path}.oci.baseProfile"
    if base is not None:
        _validate_union(errors, base, "localhostProfile", "Localhost", path)
        errors.required_enum(f"{path}.type", base.get("type"), ("Localhost", "RuntimeDefault"))
        file, path = base.get("localhostProfile"), f"{path}.localhostProfile"
        if file is not None and not _is_too_long(errors, path, file, 4096):
            errors.required_format(path, file, descending_path_errors, "must not be empty")


def _validate_union(errors: ErrorList, union: Object, member: str, member_type: str, path: str) -> None:
    is_set = union.get(member) is not None
    if is_set != (union.get("type") == member_type):
        rule = "may only be" if is_set else "must be"
        errors.invalid(f"{path}.{member}", "", f'{rule} specified when `type` is "{member_type}"')


def _is_too_long(errors: ErrorList, path: str, value: str, limit: int) -> bool:
    if len(value) > limit:
        errors.add("Too long", path, OMITTED, f"may not be more than {limit} characters")
    return len(value) > limit


def _reference_errors(reference: str) -> Messages:
    if reason := _parse_error(reference):
        return (f"must be a digest-pinned reference in canonical form {_PINNED}: {reason}",)
    name, _at, digest = reference.partition("@")
    if ":" in name.rpartition("/")[2]:
        return ("must not contain a tag",)
    return () if digest else (f"must be pinned by digest {_PINNED}",)


def _parse_error(reference: str) -> str:
    """Return the error of ParseNamed (github.com/distribution/reference), which has more for wrong digests."""
    if re.fullmatch("[0-9a-f]{64}", reference):
        return f"invalid repository name ({reference}), cannot specify 64-byte hexadecimal strings"
    registry, slash, rest = reference.partition("/")
    has_registry = slash and re.search("[.:A-Z]|^localhost$", registry)
    repository = (rest if has_registry else reference if slash else f"library/{reference}").partition(":")[0]
    if repository != repository.lower():
        return f"invalid reference format: repository name ({repository}) must be lowercase"
    if not _REFERENCE.fullmatch(reference):
        return "invalid reference format"
    if len(repository) > 255:
        return "repository name must not be more than 255 characters"
    return "" if has_registry else "repository name must be canonical"

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the names of certificate signers and trust bundles (kubernetes `pkg/apis/core/validation/names.go`)."""

from __future__ import annotations

from collections.abc import Sequence

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ..context import ValidationContext
from ..field import FormatCheck, Messages, go_quote

_MAX_DOMAIN_BYTES = 253
_MAX_NAME_BYTES = 571


def validate_signer_name(context: ValidationContext, name: str, path: str) -> None:
    """Validate a name such as `example.com/my-signer`."""
    errors = context.errors
    if not name:
        errors.required(path)
        return
    parts = name.split("/")
    if len(parts) != 2:
        errors.invalid(path, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'")
        return
    domain, rest = parts
    if len(domain) > _MAX_DOMAIN_BYTES:
        errors.too_long(path, _MAX_DOMAIN_BYTES)
    _validate_dns_labels(context, domain, dns1123_label_errors, path)
    if "." not in domain:
        errors.invalid(path, domain, "should be a domain with at least two segments separated by dots")
    _validate_dns_labels(context, rest, dns1123_subdomain_errors, path)
    if len(name) > _MAX_NAME_BYTES:
        errors.too_long(path, _MAX_NAME_BYTES)


def _validate_dns_labels(context: ValidationContext, name: str, check: FormatCheck, path: str) -> None:
    first_invalid = next(filter(check, name.split(".")), None)
    if first_invalid is not None:
        for message in check(first_invalid):
            context.errors.invalid(path, name, f"validating label {go_quote(first_invalid)}: {message}")


def trust_bundle_name_errors(name: str) -> Sequence[str]:
    """Check the name of a ClusterTrustBundle, which starts with that of its signer, with colons for slashes."""
    return signed_bundle_name_errors(name, name.rpartition(":")[0].replace(":", "/"))


def signed_bundle_name_errors(name: str, signer: str) -> Messages:
    """Check the name of a ClusterTrustBundle against the name of its signer, which may be empty."""
    prefix = signer.replace("/", ":") + ":"
    if not signer and ":" in name:
        return ('ClusterTrustBundle without signer name must not have ":" in its name',)
    if signer and not name.startswith(prefix):
        return (f"ClusterTrustBundle for signerName {signer} must be named with prefix {prefix}",)
    return dns1123_subdomain_errors(name.removeprefix(prefix))

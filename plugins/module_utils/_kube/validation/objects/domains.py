# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate qualified domain names (k8s.io/apimachinery 0.37 `pkg/util/validation/validation.go`)."""

from __future__ import annotations

import re

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors, regex_error
from ..context import ValidationContext

_HTTP_PATH = r"[A-Za-z0-9/\-._~%!$&'()*+,;=:]+"


def validate_domain_prefixed_path(context: ValidationContext, name: str, path: str) -> None:
    """Validate a name such as `example.com/controller`."""
    host, _slash, rest = name.partition("/")
    if not name:
        context.errors.required(path)
    elif not host or not rest:
        context.errors.invalid(path, name, 'must be a domain-prefixed path (such as "acme.io/foo")')
    else:
        context.errors.check_format(path, host, dns1123_subdomain_errors)
        if not re.fullmatch(_HTTP_PATH, rest):
            context.errors.invalid(path, rest, regex_error("Invalid path", _HTTP_PATH))


def validate_fully_qualified_name(context: ValidationContext, name: str, path: str) -> None:
    """Validate a name such as `hook.example.com`."""
    if not name:
        context.errors.required(path)
    elif messages := dns1123_subdomain_errors(name):
        context.errors.invalid(path, name, ",".join(messages))
    elif name.count(".") < 2:
        context.errors.invalid(path, name, "should be a domain with at least three segments separated by dots")


def validate_fully_qualified_domain(context: ValidationContext, domain: str, path: str) -> None:
    """Validate a domain such as `example.com`, which may end with a dot."""
    name = domain.removesuffix(".")
    if not domain:
        context.errors.required(path)
    elif messages := dns1123_subdomain_errors(name):
        context.errors.invalid(path, name, ",".join(messages))
    elif "." not in name:
        context.errors.invalid(path, name, "should be a domain with at least two segments separated by dots")
    elif label := next(filter(dns1123_label_errors, name.split(".")), ""):
        context.errors.invalid(path, label, ",".join(dns1123_label_errors(label)))

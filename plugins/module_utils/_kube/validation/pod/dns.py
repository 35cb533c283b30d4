# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `dnsConfig`, `hostAliases` and `hostnameOverride`.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validatePodDNSConfig, ValidateHostAliases,
validatePodHostName.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.names import byte_length, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from ..formats import ip_errors, subdomain_with_underscore_errors

_MAX_NAMESERVERS = 3
_MAX_SEARCHES = 32
_MAX_SEARCH_BYTES = 2048
_MAX_HOSTNAME_BYTES = 64


def validate_dns_config(context: ValidationContext, config: Optional[Object], path: str) -> None:
    errors = context.errors
    if context.spec.get("dnsPolicy") == "None":
        if config is None:
            errors.required(path, "must provide `dnsConfig` when `dnsPolicy` is None")
            return
        if not config.get("nameservers"):
            errors.required(f"{path}.nameservers", "must provide at least one DNS nameserver when `dnsPolicy` is None")
            return
    if not config:
        return
    servers = [server or "" for server in config.get("nameservers") or ()]
    if len(servers) > _MAX_NAMESERVERS:
        errors.invalid(f"{path}.nameservers", servers, f"must not have more than {_MAX_NAMESERVERS} nameservers")
    for index, server in enumerate(servers):
        _validate_ip(context, server, f"{path}.nameservers[{index}]")
    _validate_searches(context, [search or "" for search in config.get("searches") or ()], f"{path}.searches")
    for index, option in enumerate(config.get("options") or ()):
        if not (option or {}).get("name"):
            errors.required(f"{path}.options[{index}]", "must not be empty")


def _validate_searches(context: ValidationContext, searches: Sequence[str], path: str) -> None:
    if len(searches) > _MAX_SEARCHES:
        context.errors.invalid(path, list(searches), f"must not have more than {_MAX_SEARCHES} search paths")
    if byte_length(" ".join(searches)) > _MAX_SEARCH_BYTES:
        detail = f"must not have more than {_MAX_SEARCH_BYTES} characters (including spaces) in the search list"
        context.errors.invalid(path, list(searches), detail)
    relaxed = context.gates.enabled("RelaxedDNSSearchValidation")
    for index, search in enumerate(searches):
        if relaxed and search == ".":
            continue
        domain = search.removesuffix(".")
        messages = subdomain_with_underscore_errors(domain) if relaxed else dns1123_subdomain_errors(domain)
        context.errors.invalid_each(f"{path}[{index}]", domain, messages)


def validate_host_aliases(context: ValidationContext, aliases: Sequence[Any], path: str) -> None:
    for alias, item_path in indexed(aliases, path):
        _validate_ip(context, alias.get("ip") or "", f"{item_path}.ip")
        for index, name in enumerate(alias.get("hostnames") or ()):
            context.errors.check_format(f"{item_path}.hostnames[{index}]", name or "", dns1123_subdomain_errors)


def _validate_ip(context: ValidationContext, ip: str, path: str) -> None:
    context.errors.invalid_each(path, ip, ip_errors(ip, context.gates.enabled("StrictIPCIDRValidation")))


def validate_hostname_override(context: ValidationContext, name: str, path: str) -> None:
    for field in ("setHostnameAsFQDN", "hostNetwork"):
        if context.spec.get(field):
            context.errors.forbidden(path, f"may not be specified when {field} is true")
    context.errors.max_bytes(path, name, _MAX_HOSTNAME_BYTES)
    context.errors.check_format(path, name, dns1123_subdomain_errors)

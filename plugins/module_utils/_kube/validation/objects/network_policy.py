# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a NetworkPolicy (kubernetes 1.37 `pkg/apis/networking/validation/validation.go`)."""

from __future__ import annotations

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, indexed_strings, strings
from ..formats import parse_cidr, port_name_errors, port_number_errors
from ..label_selectors import validate_label_selector


def validate_network_policy(context: ValidationContext, policy: Object) -> None:
    spec = policy.get("spec") or {}
    validate_label_selector(context, spec.get("podSelector"), "spec.podSelector")
    for direction, peers in (("ingress", "from"), ("egress", "to")):
        for rule, path in indexed(spec.get(direction), f"spec.{direction}"):
            for port, item_path in indexed(rule.get("ports"), f"{path}.ports"):
                _validate_port(context, port, item_path)
            for peer, item_path in indexed(rule.get(peers), f"{path}.{peers}"):
                _validate_peer(context, peer, item_path)
    types = strings(spec.get("policyTypes"))
    if len(types) > 2:
        context.errors.invalid("spec.policyTypes", types, "may not specify more than two policyTypes")
        return
    for policy_type, path in indexed_strings(types, "spec.policyTypes"):
        context.errors.enum(path, policy_type, ("Ingress", "Egress"))


def _validate_port(context: ValidationContext, port: Object, path: str) -> None:
    errors, first, last = context.errors, port.get("port"), port.get("endPort")
    errors.enum(f"{path}.protocol", port.get("protocol"), ("TCP", "UDP", "SCTP"))
    if first is None or isinstance(first, str):
        if last is not None:
            state = "not specified" if first is None else "non-numeric"
            errors.invalid(f"{path}.endPort", last, f"may not be specified when `port` is {state}")
        errors.check_format(f"{path}.port", first, port_name_errors)
        return
    errors.check_format(f"{path}.port", first, port_number_errors)
    if last is not None and last < first:
        shown = last if context.gates.has("port range errors print the end") else first
        errors.invalid(f"{path}.endPort", shown, "must be greater than or equal to `port`")
    errors.check_format(f"{path}.endPort", last, port_number_errors)


def _validate_peer(context: ValidationContext, peer: Object, path: str) -> None:
    selectors = [name for name in ("podSelector", "namespaceSelector") if peer.get(name) is not None]
    for name in selectors:
        validate_label_selector(context, peer[name], f"{path}.{name}")
    if peer.get("ipBlock") is not None:
        _validate_ip_block(context, peer["ipBlock"], f"{path}.ipBlock")
        if selectors:
            context.errors.forbidden(path, "may not specify both ipBlock and another peer")
    elif not selectors:
        context.errors.required(path, "must specify a peer")


def _validate_ip_block(context: ValidationContext, block: Object, path: str) -> None:
    if not block.get("cidr"):
        context.declarative.required(f"{path}.cidr")
        return
    context.errors.check_format(f"{path}.cidr", block["cidr"], context.options.cidr_errors)
    if (network := parse_cidr(block["cidr"])) is None:
        return
    for cidr, item_path in indexed_strings(block.get("except"), f"{path}.except"):
        context.errors.check_format(item_path, cidr, context.options.cidr_errors)
        excluded = parse_cidr(cidr)
        if excluded and (excluded.network_address not in network or excluded.prefixlen <= network.prefixlen):
            context.errors.invalid(item_path, cidr, "must be a strict subset of `cidr`")

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reference by name to an object that does not exist: a role, a subject, a class, an issuer, a Gateway, a target."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...api.edits import Edit, either
from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.absence import unless_created
from ..support.configuration import used_objects
from ..support.ingresses import caution
from ..support.messages import namespace_fix, not_found
from ..support.partners import Wanted, named_partner
from ..support.references import RBAC, Reference, Target, other_scope, references

PRIORITY_LEVELS = "catch-all exempt global-default leader-election node-high system workload-high workload-low"
# Every cluster has these, and the roles and classes whose names start with `system`.
BUILT_IN = frozenset(
    [
        *(("ClusterRole", name) for name in ("admin", "cluster-admin", "edit", "view")),
        *(("PriorityLevelConfiguration", name) for name in PRIORITY_LEVELS.split()),
        ("Role", "extension-apiserver-authentication-reader"),
        ("ServiceAccount", "default"),
    ]
)
# Controllers often copy or generate these, so even a complete list of them proves little.
SUPPLIED = ("ConfigMap", "Secret")


class Release(NamedTuple):
    """What can show that a reference was meant for another object of the manifests."""

    used: set[tuple[str, str, str]]  # by kind, namespace and name
    namespaces: dict[tuple[str, str], str]  # by kind and name
    has_unbound_account: bool
    has_unbound_role: bool


def check(context: CheckContext) -> Diagnostics:
    found = [(obj, reference) for obj in context.objects for reference in references(obj)]
    missing = [(obj, reference) for obj, reference in found if not _exists(context, reference.target)]
    if not missing:
        return
    used = used_objects(context)
    release = Release(
        used,
        {(obj.kind, obj.name): obj.namespace for obj in context.objects},
        any(obj.identity[1:] not in used for obj in context.of_kind("ServiceAccount", "")),
        any(obj.identity[1:] not in used for obj in context.of_kind("Role", RBAC)),
    )
    reported = set()
    for obj, reference in missing:
        target = reference.target
        if (obj.identity, target) not in reported:
            reported.add((obj.identity, target))
            if diagnostic := _missing(context, obj, reference, release):
                yield unless_created(context, diagnostic, target.kind, target.namespace, target.name)


def _exists(context: CheckContext, target: Target) -> bool:
    is_system = target.kind in ("ClusterRole", "PriorityClass", "Role") and target.name.startswith(
        ("system:", "system-")
    )
    if is_system or (target.kind, target.name) in BUILT_IN:
        return True
    return context.exists(target.kind, target.namespace, target.name, target.group)


def _missing(context: CheckContext, obj: InputObject, reference: Reference, release: Release) -> Optional[Diagnostic]:
    """Without the cluster's objects of the kind, only a sign of a mistake makes it a warning."""
    field, link, target, _value = reference
    _group, kind, namespace, name = target
    certain = context.is_complete(kind) and kind not in SUPPLIED
    hint, fix = "", f"add the {kind}, or correct the name"
    partner = named_partner(context, Wanted(kind, namespace, name), release.used)
    if partner and (partner.candidate.is_elsewhere or (partner.candidate.is_used and not certain)):
        partner = None  # Most of these kinds are shared, so a second object with a similar name is no surprise.
    elsewhere = release.namespaces.get((kind, name))
    if (other := other_scope(target, obj.namespace)) and _exists(context, other):
        hint, fix = f", but {other.kind} {name} exists", f"refer to the kind {other.kind}, or add the {kind}"
    elif partner:
        hint = partner.hint
    elif elsewhere not in (None, namespace) and kind not in SUPPLIED:
        hint, fix = f", but namespace {elsewhere} has one", f"correct the namespace, or add the {kind}"
        if namesake := context.by_identity.get((target.group, kind, elsewhere, name)):
            fix = namespace_fix(namesake, namespace) or fix
    if kind == "IngressClass":
        classes = context.after_apply(kind, target.group)
        warning = caution(obj.value, classes.values())
        edits = (Edit(f"set {field} to {each}", {field: each}) for _namespace, each in sorted(classes))
        install = f"install an ingress controller with the class {name}"  # A class alone has no controller.
        fix = either(*edits, install + warning) if certain else fix + warning
    is_local = namespace and namespace == obj.namespace and (kind not in SUPPLIED or context.names(kind, namespace))
    if not (certain or hint or is_local):
        return None
    message = f"{not_found(kind, namespace, name, certain)}{hint}; without it, {link.effect}"
    # Charts grant rights in advance to accounts that the user or a later release creates.
    is_early = link.path == "subjects[]" and not release.has_unbound_account
    # A release brings the Roles that it needs. Charts often keep a binding after its Role has become optional.
    is_leftover = kind == "Role" and not release.has_unbound_role
    is_note = not hint and (is_early or is_leftover or not certain)
    return Diagnostic(obj, link.certainty if certain else DEAD, field, message, fix, is_note)


RULE = Rule("reference-missing", scope=RELEASE, check=check)

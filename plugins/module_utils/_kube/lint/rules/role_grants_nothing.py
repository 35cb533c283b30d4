# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A verb or a resource in a role that no request has (Kubernetes plugin/pkg/auth/authorizer/rbac, 1.28 - 1.38).

The API server accepts any text here. Only built-in API groups are checked, since extensions can define their own.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from ...api.edits import edit
from ...api.findings import DEAD
from ...api.names import resource_of
from ...api.objects import items, mappings, text
from ...api.scopes import CLUSTER_SCOPED
from ...validation.objects.served_apis import built_in_kinds, is_built_in_group
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import misspelled_name
from ..support.references import RBAC

SPECIAL_VERBS = ("approve", "attest", "bind", "escalate", "impersonate", "proxy", "sign", "use")
VERBS = sorted(["*", "create", "delete", "deletecollection", "get", "list", "patch", "update", "watch", *SPECIAL_VERBS])
# Commands of kubectl and methods of HTTP, with the verb of their requests.
MEANT = {"apply": "patch", "describe": "get", "edit": "patch", "post": "create", "put": "update", "read": "get"}
SUBRESOURCES = {"pods/logs": "pods/log", "pods/port-forward": "pods/portforward"}


def check(context: CheckContext) -> Diagnostics:
    cluster_roles = context.of_kind("ClusterRole", RBAC)
    for role in context.of_kind("Role", RBAC) + cluster_roles:
        for path, rule in indexed(role.value, "rules"):
            groups = _strings(rule, "apiGroups")
            yield from _check_verbs(role, path, rule, all(each != "*" and is_built_in_group(each) for each in groups))
            if groups and all(each != "*" and is_built_in_group(each) for each in groups):
                yield from _check_resources(role, path, rule, cluster_roles)


def _strings(rule: Object, field: str) -> list[str]:
    return [text(each) for each in items(rule.get(field))]


def _check_verbs(role: InputObject, path: str, rule: Object, is_built_in: bool) -> Diagnostics:
    verbs = _strings(rule, "verbs") if rule.get("resources") else []
    for index, verb in enumerate(verbs):
        if verb in VERBS or not verb.isalpha():  # Newer verbs have a colon or a dash.
            continue
        meant = MEANT.get(verb) or (verb.lower() if verb.lower() in VERBS else misspelled_name(verb, VERBS))
        if meant or is_built_in:
            message = f"no request has the verb {verb}, so it grants nothing"
            is_covered = meant in verbs or "*" in verbs
            field, fix = f"{path}.verbs[{index}]", "remove it, or use a verb such as get"
            if meant and not is_covered:
                fix = edit(f"use the verb {meant}", field, meant)
            yield Diagnostic(role, DEAD, field, message, fix, note=is_covered or not is_built_in)


def _check_resources(role: InputObject, path: str, rule: Object, cluster_roles: list[InputObject]) -> Diagnostics:
    groups, known = _strings(rule, "apiGroups"), _resources()
    for index, resource in enumerate(_strings(rule, "resources")):
        field, (name, slash, subresource) = f"{path}.resources[{index}]", resource.partition("/")
        if name not in known or resource in SUBRESOURCES:
            meant = SUBRESOURCES.get(resource) or next((each + slash + subresource for each in _spellings(name)), "")
            if meant and not _grants(role, meant, known[meant.partition("/")[0]][0]):
                message = f"there is no resource {resource}, so the rule does not grant it"
                yield Diagnostic(role, DEAD, field, message, edit(f"write {meant}", field, meant))
            continue
        own_groups, is_cluster_scoped = known[name]
        if own_groups.isdisjoint(groups) and not _grants(role, resource, own_groups):
            listed = " or ".join(f'"{each}"' for each in groups)
            message = f"the API group {listed} has no resource {resource}, so the rule does not grant it"
            yield Diagnostic(role, DEAD, field, message, f'if it is needed, grant it in the group "{min(own_groups)}"')
            continue
        # A Role can grant access to its own Namespace.
        is_beyond_role = is_cluster_scoped and role.kind == "Role" and name != "namespaces"
        if is_beyond_role and not any(_grants(each, resource, own_groups) for each in cluster_roles):
            fix = "if it is needed, use a ClusterRole and a ClusterRoleBinding"
            yield Diagnostic(role, DEAD, field, f"{name} are cluster-scoped, so a Role cannot grant them", fix)


def _grants(role: InputObject, resource: str, groups: set[str]) -> bool:
    """Charts that support old versions list a resource in its old group, too."""
    return any(
        {"*", resource}.intersection(_strings(rule, "resources"))
        and {"*", *groups}.intersection(_strings(rule, "apiGroups"))
        for rule in mappings(role.value.get("rules"))
    )


def _spellings(name: str) -> Iterator[str]:
    """Yield the resources that a kind, a singular or a typo stands for."""
    known = _resources()
    candidates = (name.lower(), resource_of(name), misspelled_name(name, sorted(known)))
    return (each for each in candidates if each in known)


@cache
def _resources() -> dict[str, tuple[set[str], bool]]:
    """Return the API groups of each built-in resource, and whether it is cluster-scoped."""
    resources: dict[str, tuple[set[str], bool]] = {}
    for group, kind in built_in_kinds():
        resources.setdefault(resource_of(kind), (set(), kind in CLUSTER_SCOPED))[0].add(group)
    return resources


RULE = Rule("role-grants-nothing", scope=RELEASE, check=check)

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the IP families of a new or updated Service against its policy, and against those of the cluster.

Upstream: kubernetes 1.34 `pkg/registry/core/service/storage`: initIPFamilyFields in `alloc.go`, and beginUpdate.
"""

from __future__ import annotations

from typing import NamedTuple

from ...api.applied_fields import applied_fields
from ...api.objects import Object, items, mapping, text
from ..context import ValidationContext
from ..field import ErrorList
from ..formats import ip_family

PREFER, REQUIRE, SINGLE = POLICIES = ("PreferDualStack", "RequireDualStack", "SingleStack")
_POLICY_PATH = "spec.ipFamilyPolicy"


class FamilyFields(NamedTuple):
    """The fields of a Service that decide about its IP families. The defaults stand for a Service that is not there."""

    type: str = ""
    cluster_ip: str = ""
    cluster_ips: tuple[str, ...] = ()
    families: tuple[str, ...] = ()
    policy: str = ""
    has_selector: bool = False

    @classmethod
    def from_spec(cls, spec: Object) -> FamilyFields:
        addresses, families = (tuple(map(text, items(spec.get(name)))) for name in ("clusterIPs", "ipFamilies"))
        address, policy = text(spec.get("clusterIP")), text(spec.get("ipFamilyPolicy"))
        if address and not addresses:
            addresses = (address,)
        return cls(text(spec.get("type")), address, addresses, families, policy, bool(spec.get("selector")))

    @property
    def allows_any_family(self) -> bool:
        """Whether it is headless and has no selector: then the cluster gives it neither an address nor endpoints."""
        return self.cluster_ip == "None" and not self.has_selector


def fields_after_apply(spec: Object, stored: Object) -> tuple[FamilyFields, FamilyFields]:
    """Return the fields that the API server sees when a manifest is applied, and those that it has stored.

    An omitted field keeps its value, unless the last manifest has set it. The cluster IPs stay even then.
    """
    old_spec = mapping(stored.get("spec"))
    old = FamilyFields.from_spec(old_spec)
    if not (old.cluster_ip and old.families):  # a new Service, an ExternalName, or an excerpt
        return FamilyFields.from_spec(spec), FamilyFields()
    applied = (applied_fields(stored) or {}).get("spec", {})
    kept = {name: value for name, value in old_spec.items() if name not in applied}
    merged = {**kept, **{name: value for name, value in spec.items() if value is not None}}
    merged["clusterIP"] = spec.get("clusterIP") or old.cluster_ip
    merged["clusterIPs"] = spec.get("clusterIPs") or list(old.cluster_ips)
    if merged["clusterIP"] != old.cluster_ip and tuple(merged["clusterIPs"]) == old.cluster_ips:
        merged["clusterIPs"] = [merged["clusterIP"]]
    return FamilyFields.from_spec(merged), old


def validate_families(context: ValidationContext, spec: Object, new: FamilyFields, old: FamilyFields) -> None:
    """Add the errors of well-formed fields. Name those that depend on the cluster if its families are unknown."""
    if new.policy == PREFER and new._replace(has_selector=old.has_selector) == old:
        return  # It keeps its families, even if the cluster has gained or lost one.
    new = _with_policy(new, old)
    errors, configured = context.errors, context.service_network.families
    _validate_policy(errors, new, old)
    if configured and new.cluster_ip != "None":
        for index, address in enumerate(new.cluster_ips):
            if index >= len(new.families) and ip_family(address) not in configured:
                detail = f"{ip_family(address)} is not configured on this cluster"
                errors.invalid(f"spec.clusterIPs[{index}]", list(new.cluster_ips), detail)
    if errors or new.allows_any_family:
        return
    if configured:
        _validate_configured(errors, new, configured)
        return
    for name, depends in (("ipFamilies", bool(new.families)), ("ipFamilyPolicy", new.policy == REQUIRE)):
        # The cluster has accepted a stored value before, unless the Service was free to have any family.
        if depends and (spec.get(name) or old.allows_any_family):
            errors.skip(f"spec.{name}", "the gate does not know the IP families of the cluster")


def _with_policy(new: FamilyFields, old: FamilyFields) -> FamilyFields:
    """Return the fields with the default policy. SingleStack releases a second entry that an update leaves as it is."""
    new = new._replace(policy=new.policy or old.policy or (REQUIRE if new.allows_any_family else SINGLE))
    if new.policy == SINGLE and new.cluster_ips == old.cluster_ips:
        new = new._replace(cluster_ips=new.cluster_ips[:1])
    if new.policy == SINGLE and new.families == old.families:
        new = new._replace(families=new.families[:1])
    return new


def _validate_policy(errors: ErrorList, new: FamilyFields, old: FamilyFields) -> None:
    for singular, plural, values, stored in (
        ("cluster IP", "cluster IPs", new.cluster_ips, old.cluster_ips),
        ("IP family", "IP families", new.families, old.families),
    ):
        if new.policy == SINGLE and len(values) == 2:
            detail = f"must be 'RequireDualStack' or 'PreferDualStack' when multiple {plural} are specified"
            errors.invalid(_POLICY_PATH, new.policy, detail)
        if new.policy != SINGLE and 0 < len(values) < len(stored):
            errors.invalid(_POLICY_PATH, new.policy, f"must be 'SingleStack' to release the secondary {singular}")


def _validate_configured(errors: ErrorList, new: FamilyFields, configured: frozenset[str]) -> None:
    if new.policy == REQUIRE and len(configured) < 2:
        errors.invalid(_POLICY_PATH, new.policy, "this cluster is not configured for dual-stack services")
    for index, family in enumerate(new.families):
        if family not in configured:
            errors.invalid(f"spec.ipFamilies[{index}]", family, "not configured on this cluster")

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warnings that kube-apiserver returns for a built-in kind, apart from those of its pod template.

Upstream: `WarningsOnCreate` in kubernetes `pkg/registry/*/*/strategy.go`, and `pkg/api/*` (1.28 - 1.38).
"""

from __future__ import annotations

from contextlib import suppress
from typing import Callable

from ...api.objects import Object, field_at, fields_at, int_or_default, items, mapping, text
from ...api.quantity import QuantityError, parse_quantity
from ...api.versions import FeatureGates
from ...api.workloads import api_group
from ..field import go_quote
from .deprecations import deprecation_warnings
from .tls_secrets import secret_warnings
from .values import Warnings, address_warnings, claim_spec_warnings, plugin_warnings

_STORAGE_CLASS = "volume.beta.kubernetes.io/storage-class"
_USE_CLASS_NAME = 'deprecated since v1.8; use "storageClassName" attribute instead'
_NOT_ADMITTED = (
    ("authentication.k8s.io", "selfsubjectreviews"),
    ("authentication.k8s.io", "tokenreviews"),
    ("authorization.k8s.io", "localsubjectaccessreviews"),
    ("authorization.k8s.io", "selfsubjectaccessreviews"),
    ("authorization.k8s.io", "selfsubjectrulesreviews"),
    ("authorization.k8s.io", "subjectaccessreviews"),
)


def object_warnings(manifest: Object, gates: FeatureGates) -> Warnings:
    """Yield the warnings of an object of a built-in API group. Fields of a wrong type are ignored."""
    kind = text(manifest.get("kind"))
    yield from deprecation_warnings(text(manifest.get("apiVersion")), kind, gates)
    if api_group(manifest) == "admissionregistration.k8s.io":
        yield from _admission(manifest, gates)
    elif kind in _BY_KIND:
        yield from _BY_KIND[kind](manifest, gates)


def _annotation(manifest: Object, key: str, message: str) -> Warnings:
    if key in mapping(field_at(manifest, "metadata.annotations")):
        yield f"metadata.annotations[{key}]", message


def _admission(manifest: Object, gates: FeatureGates) -> Warnings:
    is_reserved = text(field_at(manifest, "metadata.name")).endswith(".static.k8s.io")
    is_rejected = gates.enabled("ManifestBasedAdmissionControlConfig")
    if is_reserved and not is_rejected and gates.has("names of static admission objects are reserved"):
        purpose = "static manifest-based configurations and cannot be managed via the API"
        yield "metadata.name", f'names ending with ".static.k8s.io" are reserved for {purpose}'
    if gates.enabled("ExcludeAdmissionWebhookVirtualResources"):
        for path, rule in fields_at(manifest, "", "webhooks[].rules[]"):
            groups, resources = items(field_at(rule, "apiGroups")), items(field_at(rule, "resources"))
            for group, name in _NOT_ADMITTED:
                if group in groups and name in resources and "*" not in resources:
                    yield path, f"{name}.{group} is excluded from admission webhooks; this rule will have no effect"


def _claim(claim: Object, gates: FeatureGates) -> Warnings:
    yield from _annotation(claim, _STORAGE_CLASS, _USE_CLASS_NAME)
    yield from claim_spec_warnings(claim.get("spec"), "spec", gates)


def _cron_job(cron_job: Object, gates: FeatureGates) -> Warnings:
    for path, message in _job(mapping(field_at(cron_job, "spec.jobTemplate")), gates):
        yield f"spec.jobTemplate.{path}", message
    if "TZ" in text(field_at(cron_job, "spec.schedule")) and not gates.has("time zones in schedules are rejected"):
        link = "see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details"
        yield "spec.schedule", f"CRON_TZ or TZ used in spec.spec.schedule is not officially supported, {link}"


def _csi_driver(driver: Object, gates: FeatureGates) -> Warnings:
    path = "spec.serviceAccountTokenInSecrets"
    is_unset = field_at(driver, "spec.tokenRequests") and field_at(driver, path) is None
    if is_unset and gates.enabled("CSIServiceAccountTokenSecrets"):
        advice = "set to true to prevent possible logging of tokens in volume attributes"
        yield path, f"{path} is unset; if supported by this CSI driver, {advice}"


def _endpoint_slice(endpoints: Object, gates: FeatureGates) -> Warnings:
    if endpoints.get("addressType") == "FQDN":
        yield "spec.addressType", "FQDN endpoints are deprecated"
    yield from address_warnings(gates, endpoints, "", "endpoints[].addresses[]")


def _endpoints(endpoints: Object, gates: FeatureGates) -> Warnings:
    return address_warnings(gates, endpoints, "", "subsets[].addresses[].ip", "subsets[].notReadyAddresses[].ip")


def _ingress(ingress: Object, _gates: FeatureGates) -> Warnings:
    if field_at(ingress, "spec.ingressClassName") is None:
        key, advice = "kubernetes.io/ingress.class", "please use 'spec.ingressClassName' instead"
        yield from _annotation(ingress, key, f'annotation "{key}" is deprecated, {advice}')


def _job(job: Object, _gates: FeatureGates) -> Warnings:
    completions, parallelism = (
        int_or_default(field_at(job, f"spec.{name}")) for name in ("completions", "parallelism")
    )
    if field_at(job, "spec.completionMode") == "Indexed" and completions > 10**5 and parallelism > 10**4:
        message = (
            "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, "
            "Kubernetes might not be able to track completedIndexes when a big number of indexes fail"
        )
        yield "spec", message


def _network_policy(policy: Object, gates: FeatureGates) -> Warnings:
    for path, block in fields_at(policy, "", "spec.ingress[].from[].ipBlock", "spec.egress[].to[].ipBlock"):
        yield from address_warnings(gates, block, path, "cidr", "except[]")


def _node(node: Object, gates: FeatureGates) -> Warnings:
    spec = mapping(node.get("spec"))
    if spec.get("externalID"):
        yield "spec.externalID", "this field is deprecated, and is unused by Kubernetes"
    yield from address_warnings(gates, {"podCIDRs": [spec.get("podCIDR")], **spec}, "spec", "podCIDRs[]")


def _quota(quota: Object, gates: FeatureGates) -> Warnings:
    hard = mapping(field_at(quota, "spec.hard")) if gates.has("quotas above their limit cause warnings") else {}
    for name in ("cpu", "memory", "storage", "ephemeral-storage"):
        request, limit = f"requests.{name}", f"limits.{name}"
        request = name if request not in hard and name in ("cpu", "memory") else request
        with suppress(KeyError, QuantityError):
            low, high = (parse_quantity(hard[key]).rounded_to_milli() for key in (request, limit))
            if low > high:
                yield f"spec.hard[{request}]", f"ResourceQuota {request} ({low}) should be less than {limit} ({high})"


def _resource_slice(devices: Object, gates: FeatureGates) -> Warnings:
    driver = text(field_at(devices, "spec.driver"))
    if driver != driver.lower() and gates.has("uppercase driver names cause warnings"):
        yield "spec.driver", f"driver names should be lowercase; {go_quote(driver)} contains uppercase characters"


def _service(service: Object, gates: FeatureGates) -> Warnings:
    old, new = "service.kubernetes.io/topology-aware-hints", "service.kubernetes.io/topology-mode"
    yield from _annotation(service, old, f"annotation {old} is deprecated, please use {new} instead")
    spec = {"clusterIPs": [field_at(service, "spec.clusterIP")], **mapping(service.get("spec"))}
    addresses = ("clusterIPs[]", "externalIPs[]", "loadBalancerIP", "loadBalancerSourceRanges[]")
    yield from address_warnings(gates, spec, "spec", *addresses, always=True)
    is_alias, is_headless = spec.get("type") == "ExternalName", spec.get("clusterIP") == "None"
    if is_headless and gates.has("ignored fields of headless services cause warnings"):
        for name in filter(spec.get, ("loadBalancerIP", "externalIPs")):
            yield f"spec.{name}", f"spec.{name} is ignored for headless services"
        if spec.get("sessionAffinity") == "ClientIP":
            yield "spec.sessionAffinity", "spec.SessionAffinity is ignored for headless services"
    if spec.get("externalIPs") and is_alias:
        yield "spec.externalIPs", 'spec.externalIPs is ignored when spec.type is "ExternalName"'
    elif spec.get("externalIPs") and not is_headless and gates.has("external ips are deprecated"):
        yield "spec.externalIPs", "spec.externalIPs is deprecated and may no longer be implemented in some clusters"
    if spec.get("externalName") and not is_alias:
        yield "spec.externalName", 'spec.externalName is ignored when spec.type is not "ExternalName"'
    if spec.get("trafficDistribution") == "PreferClose" and gates.has("prefer close is deprecated"):
        yield "spec.trafficDistribution", '"PreferClose" is deprecated; use "PreferSameZone"'


def _service_account(account: Object, gates: FeatureGates) -> Warnings:
    if gates.has("mountable secrets are deprecated"):
        message = "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets"
        yield from _annotation(account, "kubernetes.io/enforce-mountable-secrets", message)


def _stateful_set(stateful_set: Object, gates: FeatureGates) -> Warnings:
    for path, claim in fields_at(stateful_set, "", "spec.volumeClaimTemplates[]"):
        yield from claim_spec_warnings(field_at(claim, "spec"), path, gates)
    path = "spec.revisionHistoryLimit"
    if int_or_default(field_at(stateful_set, path)) < 0 and gates.has("history limits of stateful sets are mutable"):
        yield path, "a negative value retains all historical revisions; a value >= 0 is recommended"


def _device_taint_rule(rule: Object, gates: FeatureGates) -> Warnings:
    selector = field_at(rule, "spec.deviceSelector")
    is_empty = isinstance(selector, dict) and all(value is None for value in selector.values())
    if is_empty and gates.has("device taints can select all"):
        advice = "set `all: true` to make this explicit and silence this warning"
        yield (
            "spec.deviceSelector",
            f"an empty selector matches every device from every driver in the cluster; {advice}",
        )


def _volume(volume: Object, gates: FeatureGates) -> Warnings:
    spec = mapping(volume.get("spec"))
    yield from _annotation(volume, _STORAGE_CLASS, _USE_CLASS_NAME)
    if gates.has("annotations for mount options are deprecated"):
        message = 'deprecated since v1.31; use "mountOptions" attribute instead'
        yield from _annotation(volume, "volume.beta.kubernetes.io/mount-options", message)
    if spec.get("persistentVolumeReclaimPolicy") == "Recycle" and gates.has("recycling causes a warning"):
        advice = "Instead, the recommended approach is to use dynamic provisioning."
        yield "spec.persistentVolumeReclaimPolicy", f"The Recycle reclaim policy is deprecated. {advice}"
    yield from plugin_warnings({**spec, "flocker": None, "quobyte": None}, "spec")  # Upstream omits these two.


_BY_KIND: dict[str, Callable[[Object, FeatureGates], Warnings]] = {
    "CSIDriver": _csi_driver,
    "CronJob": _cron_job,
    "DeviceTaintRule": _device_taint_rule,
    "EndpointSlice": _endpoint_slice,
    "Endpoints": _endpoints,
    "Ingress": _ingress,
    "Job": _job,
    "NetworkPolicy": _network_policy,
    "Node": _node,
    "PersistentVolume": _volume,
    "PersistentVolumeClaim": _claim,
    "ResourceQuota": _quota,
    "ResourceSlice": _resource_slice,
    "Secret": secret_warnings,
    "Service": _service,
    "ServiceAccount": _service_account,
    "StatefulSet": _stateful_set,
}

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict which changes to an existing object kube-apiserver rejects.

Upstream: the functions `Validate…Update` in kubernetes `pkg/apis/*/validation` (1.28 - 1.38).
"""

from __future__ import annotations

import base64
from typing import Callable, NamedTuple

from ...api.objects import Object, field_at, fields_at, items, mapping, string_map, text
from ...api.versions import FeatureGates
from ...api.workloads import WORKLOADS
from ..objects.strategies import strategy_of
from ..schema.check import SchemaCache
from ..server_warnings.tls_secrets import has_certificate
from . import storage, workloads
from .changes import EXACT, IMMUTABLE, Rejection, Update

_SET_ONCE = "may not change once set"


class _Strategy(NamedTuple):
    required: str  # Every stored object has this field. An excerpt without it cannot be compared.
    check: Callable[[Update], None]


def update_rejections(manifest: Object, stored: Object, gates: FeatureGates, schemas: SchemaCache) -> list[Rejection]:
    """Return the errors of applying the manifest of a built-in kind to the stored object; none if it is malformed."""
    kind, creation = manifest["kind"], strategy_of(manifest)
    if kind not in _STRATEGIES or field_at(stored, _STRATEGIES[kind].required) is None:
        return []
    type_name = creation.schema if creation else kind if kind in (*WORKLOADS, "Node") else "PartialObjectMetadata"
    update = Update(manifest, stored, type_name, gates)
    if not schemas.of(manifest, type_name)[0]:
        _STRATEGIES[kind].check(update)
    return update.rejections


def _immutable(*paths: str) -> _Strategy:
    def check(update: Update) -> None:
        for path in paths:
            update.immutable(path)

    return _Strategy(paths[0], check)


def _binding(update: Update) -> None:
    if update.gates.has("role references are called immutable"):
        update.immutable("roleRef")
    else:
        update.immutable("roleRef", detail="cannot change roleRef")


def _config_map(update: Update, paths: tuple[str, ...] = ("data", "binaryData")) -> None:
    if update.old.get("immutable") is not True:
        return
    for path in ("immutable", *paths):
        update.reject(update.changed(path, EXACT), path, "field is immutable when `immutable` is set")


def _secret(update: Update) -> None:
    def encoded(secret: Object) -> Object:
        data = {key: "".join(value.split()) for key, value in string_map(secret.get("data")).items()}
        for key, value in string_map(secret.get("stringData")).items():
            data[key] = base64.b64encode(value.encode(errors="replace")).decode()
        return {**secret, "data": data or None}

    update.new, update.old = encoded(update.new), {"type": "Opaque", **encoded(update.old)}
    update.immutable("type")
    _config_map(update, ("data",))


def _definition(update: Update) -> None:
    update.immutable("spec.scope")
    update.immutable("spec.names.kind")
    bundle = "spec.conversion.webhook.clientConfig.caBundle"
    is_invalid, was_invalid = (text(each) and not has_certificate(each) for each in update.values(bundle))
    if is_invalid and not was_invalid and update.gates.has("ca bundles of crds are checked"):
        detail = "unable to load root certificates: unable to parse bytes as PEM block"
        update.reject(bundle, "spec.conversion.webhookClientConfig.caBundle", detail, "Invalid value")
    names = [name for _path, name in fields_at(update.new, "", "spec.versions[].name")]
    for path, name in fields_at(update.old, "", "status.storedVersions[]"):
        detail = "must appear in spec.versions"
        if update.gates.has("stored versions are explained"):
            detail = (
                f"missing from spec.versions; {name} was previously a storage version, and must remain in "
                f"spec.versions until a storage migration ensures no data remains persisted in {name} and removes "
                f"{name} from status.storedVersions"
            )
        if name not in names:
            update.reject("spec.versions", path, detail, "Invalid value", text(name))


def _node(update: Update) -> None:
    detail = 'node updates may not change {} except from "" to valid'
    changed = (update.changed(path) for path in ("spec.podCIDR", "spec.podCIDRs") if field_at(update.old, path))
    update.reject(max(changed, default=""), "spec.podCIDRs", detail.format("podCIDR"))
    path = "spec.providerID"
    if field_at(update.old, path) and update.gates.has("provider ids are validated declaratively"):
        update.reject(update.changed(path), path, "field cannot be modified once set", "Invalid value", None)
    elif field_at(update.old, path):
        update.reject(update.changed(path), path, detail.format("providerID"))


def _priority_class(update: Update) -> None:
    if update.gates.has("priority values are called immutable"):
        update.reject(update.changed("value"), "value", IMMUTABLE, "Invalid value", update.new.get("value") or 0)
    else:
        update.reject(update.changed("value"), "value", "may not be changed in an update.")
    update.immutable("preemptionPolicy")


def _quota(update: Update) -> None:
    new, old = (set(map(text, items(scopes))) for scopes in update.values("spec.scopes"))
    if new != old:
        update.immutable("spec.scopes")


def _service(update: Update) -> None:
    new, old = map(mapping, update.values("spec"))
    types = (new.get("type") or old.get("type"), old.get("type"))
    if "ExternalName" in types:
        return
    addresses, stored = (items(each.get("clusterIPs")) or [each.get("clusterIP")] for each in (new, old))
    lists = [("clusterIP", "clusterIPs", addresses, stored)]
    if stored != ["None"]:
        lists.append(("ipFamilies", "ipFamilies", items(new.get("ipFamilies")), items(old.get("ipFamilies"))))
    elif types[0] in ("LoadBalancer", "NodePort") and not addresses[0]:  # The Service keeps its clusterIP.
        detail = f"may not be set to 'None' for {types[0]} services"
        update.reject("spec.type", "spec.clusterIPs[0]", detail, "Invalid value", "None")
    for changed, name, values, previous in lists:
        for index, (value, before) in enumerate(zip(values, previous)):
            if value and before and value != before:
                update.reject(f"spec.{changed}", f"spec.{name}[{index}]", _SET_ONCE, "Invalid value", values)
    if types == ("LoadBalancer", "LoadBalancer"):
        update.immutable("spec.loadBalancerClass", detail=_SET_ONCE)
        if old.get("healthCheckNodePort") and new.get("externalTrafficPolicy") != "Cluster":
            update.reject(update.changed("spec.healthCheckNodePort"), "spec.healthCheckNodePort", IMMUTABLE)


def _service_cidr(update: Update) -> None:
    new, old = map(items, update.values("spec.cidrs"))
    if len(new) < len(old):
        update.immutable("spec.cidrs")
        return
    for index, (cidr, before) in enumerate(zip(new, old)):  # A second IP family can be added.
        if cidr != before:
            update.reject("spec.cidrs", f"spec.cidrs[{index}]", IMMUTABLE, "Invalid value", cidr)


_STRATEGIES = {
    "CSIDriver": _Strategy("spec", storage.check_csi_driver),
    "CSIStorageCapacity": _immutable("storageClassName", "nodeTopology"),
    "ClusterRoleBinding": _Strategy("roleRef", _binding),
    "ConfigMap": _Strategy("immutable", _config_map),
    "CustomResourceDefinition": _Strategy("spec.scope", _definition),
    "DaemonSet": _immutable("spec.selector"),
    "Deployment": _Strategy("spec.selector", workloads.check_replicas),
    "EndpointSlice": _immutable("addressType"),
    "IPAddress": _immutable("spec.parentRef"),
    "IngressClass": _immutable("spec.controller"),
    "Job": _Strategy("spec.template", workloads.check_job),
    "Node": _Strategy("spec", _node),
    "PersistentVolume": _Strategy("spec.capacity", storage.check_volume),
    "PersistentVolumeClaim": _Strategy("spec.accessModes", storage.check_claim),
    "Pod": _Strategy("spec.containers", workloads.check_pod),
    "PriorityClass": _Strategy("value", _priority_class),
    "ReplicaSet": _Strategy("spec.selector", workloads.check_replicas),
    "ResourceClaim": _immutable("spec"),
    "ResourceClaimTemplate": _immutable("spec"),
    "ResourceQuota": _Strategy("spec", _quota),
    "ResourceSlice": _immutable("spec.driver", "spec.nodeName", "spec.pool.name"),
    "RoleBinding": _Strategy("roleRef", _binding),
    "RuntimeClass": _immutable("handler"),
    "Secret": _Strategy("metadata", _secret),
    "Service": _Strategy("spec", _service),
    "ServiceCIDR": _Strategy("spec.cidrs", _service_cidr),
    "StatefulSet": _Strategy("spec.selector", workloads.check_stateful_set),
    "StorageClass": _Strategy("provisioner", storage.check_storage_class),
    "VolumeAttributesClass": _Strategy("driverName", storage.check_attributes_class),
}

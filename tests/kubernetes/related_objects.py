# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random objects that affect pods: LimitRanges, quotas, budgets, claims, Services and classes."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kube.tests.kubernetes.generators import BAD_NAMES, STRANGE_RESOURCES, Generator, Object

RESOURCES = ("cpu", "memory", "storage", "example.com/dongle", "hugepages-2Mi", "ephemeral-storage")
COUNTED = ("pods", "requests.cpu", "limits.memory", "cpu", "services", "persistentvolumeclaims", "requests.storage")
SCOPES = (
    "Terminating",
    "NotTerminating",
    "BestEffort",
    "NotBestEffort",
    "PriorityClass",
    "CrossNamespacePodAffinity",
    "VolumeAttributesClass",
)


class RelatedObjects(Generator):
    """Generates objects. `KINDS` lists the methods."""

    KINDS = ("budget", "claim", "limit_range", "priority_class", "quota", "runtime_class", "service")

    def amounts(self, names: tuple[str, ...]) -> Object:
        drawn = self.some(lambda: self.good_or_bad(names, STRANGE_RESOURCES), 3)
        return {name: self.quantity(name) for name in drawn}

    def limit_range(self) -> Object:
        return _named("v1", "LimitRange", spec={"limits": self.some(self._limit, 3)})

    def _limit(self) -> Object:
        kind = self.good_or_bad(
            ("Container", "Pod", "PersistentVolumeClaim"), ("", "container", "a b", "example.com/x")
        )
        limit: Object = {"type": kind}
        for name in ("min", "max", "default", "defaultRequest"):
            self.maybe(limit, name, 0.5, lambda: self.amounts(RESOURCES))
        self.maybe(
            limit, "maxLimitRequestRatio", 0.3, lambda: {self.one(RESOURCES): self.one((1, "2", "1500m", "0.5"))}
        )
        return limit

    def quota(self) -> Object:
        spec: Object = {"hard": self.amounts(COUNTED)}
        self.maybe(spec, "scopes", 0.4, lambda: self.some(self._scope, 3))
        self.maybe(spec, "scopeSelector", 0.4, lambda: {"matchExpressions": self.some(self._requirement, 3)})
        return _named("v1", "ResourceQuota", spec=spec)

    def _scope(self) -> str:
        return self.good_or_bad(SCOPES, ("", "besteffort"))

    def _requirement(self) -> Object:
        drawn: Object = {
            "scopeName": self._scope(),
            "operator": self.one(("Exists", "Exists", "In", "DoesNotExist", "is")),
        }
        self.maybe(drawn, "values", 0.5, lambda: self.some(self.value, 2))
        return drawn

    def claim(self) -> Object:
        return _named("v1", "PersistentVolumeClaim", spec=self.claim_spec())

    def service(self) -> Object:
        spec: Object = {"ports": self.some(self._service_port, 3), "selector": self.labels()}
        types = ("ClusterIP", "NodePort", "LoadBalancer"), ("", "Internal")
        self.maybe(spec, "type", 0.4, lambda: self.good_or_bad(*types))
        self.maybe(spec, "clusterIP", 0.2, lambda: "None")
        self.maybe(spec, "sessionAffinity", 0.2, lambda: self.good_or_bad(("ClientIP", "None"), ("", "IP")))
        drawn = _named("v1", "Service", spec=spec)
        drawn["metadata"]["name"] = self.good_or_bad(("web", "1a"), ("A", "a.b"))
        return drawn

    def _service_port(self) -> Object:
        port = self.port()
        drawn: Object = {
            "port": port.pop("containerPort"),
            **{key: port[key] for key in ("name", "protocol") if key in port},
        }
        self.maybe(drawn, "targetPort", 0.4, self.port_reference)
        self.maybe(drawn, "appProtocol", 0.2, self.key)
        return drawn

    def budget(self) -> Object:
        spec: Object = {"selector": self.label_selector()}
        for name in ("minAvailable", "maxUnavailable"):
            self.maybe(spec, name, 0.6, self.amount)
        policies = ("IfHealthyBudget", "AlwaysAllow"), ("", "Never")
        self.maybe(spec, "unhealthyPodEvictionPolicy", 0.3, lambda: self.good_or_bad(*policies))
        return _named("policy/v1", "PodDisruptionBudget", spec=spec)

    def priority_class(self) -> Object:
        drawn = _named(
            "scheduling.k8s.io/v1", "PriorityClass", value=self.one((0, 1000, -5, 10**9, 10**9 + 1, 2 * 10**9))
        )
        drawn["metadata"]["name"] = self.one(("gold", "system-gold", "system-node-critical", "system-cluster-critical"))
        self.maybe(drawn, "globalDefault", 0.3, lambda: self.chance(0.5))
        policies = ("Never", "PreemptLowerPriority"), ("", "Always")
        self.maybe(drawn, "preemptionPolicy", 0.3, lambda: self.good_or_bad(*policies))
        return drawn

    def runtime_class(self) -> Object:
        drawn = _named("node.k8s.io/v1", "RuntimeClass", handler=self.good_or_bad(("runc", "kata"), BAD_NAMES))
        self.maybe(drawn, "overhead", 0.4, lambda: {"podFixed": self.resource_list()})
        self.maybe(
            drawn, "scheduling", 0.5, lambda: {"nodeSelector": self.labels(), "tolerations": self.some(self.toleration)}
        )
        return drawn


def _named(version: str, kind: str, **fields: Any) -> Object:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "drawn"}, **fields}

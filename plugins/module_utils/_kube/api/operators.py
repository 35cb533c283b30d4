# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One table of the custom resources that most clusters have: their pods, what else they create, and their references.

Sources: Argo Rollouts 1.9 `pkg/apis/rollouts/validation`, CloudNativePG 1.30 `pkg/specs`, the Prometheus operator 0.93
`pkg/{alertmanager,prometheus,thanos}`, and the API references of cert-manager, External Secrets, Gateway API, KEDA and
the Vertical Pod Autoscaler. Paths have the syntax of `objects.fields_at`. A setting is a path, or `path=value`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import NamedTuple, Optional

from . import operator_jobs
from .findings import BLOCKED, DEAD
from .objects import Object
from .workloads import PodGroup

ARGO, CERT_MANAGER, CNPG = "argoproj.io", "cert-manager.io", "postgresql.cnpg.io"
EXTERNAL_SECRETS, GATEWAY_API = "external-secrets.io", "gateway.networking.k8s.io"
KEDA, MONITORING, VPA = "keda.sh", "monitoring.coreos.com", "autoscaling.k8s.io"

ROLLOUT, ROLLOUT_HASH = "Rollout", "rollouts-pod-template-hash"
ROUTES = ("GRPCRoute", "HTTPRoute", "TCPRoute", "TLSRoute", "UDPRoute")


class Pods(NamedTuple):
    """The pods that an operator builds from settings. In `labels`, `{name}` is the name of the custom resource."""

    container: str
    counts: tuple[str, ...]  # The product of these fields is the number of pods. Each defaults to 1.
    labels: Mapping[str, str]  # They identify the pods of one custom resource.
    fields: Mapping[str, str]  # a field of the pod spec, `image`, `resources` or `labels`, and the path that sets it
    anti_affinity: str = ""  # the path of CloudNativePG's settings for a generated term


class Keys(NamedTuple):
    """The keys of a generated Secret."""

    fixed: tuple[str, ...] = ()
    listed: tuple[str, ...] = ()  # the paths of more keys, or of mappings with them
    unless: tuple[str, ...] = ()  # With one of these settings, there may be any other key.


class Product(NamedTuple):
    """An object that the operator creates in the same namespace. In `name`, `*` matches any text."""

    kind: str
    name: str = "{name}"
    path: str = ""  # If this field is set, it replaces `name`.
    keys: Optional[Keys] = None
    needs: str = ""  # a setting without which it is not created
    unless: tuple[str, ...] = ()  # the settings with which it is not created


class Link(NamedTuple):
    """A field with the name of another object, or with a mapping of `name` and optionally kind, group and namespace."""

    path: str
    kind: str  # the default
    effect: str  # what happens without the object
    certainty: str = DEAD


class CustomKind(NamedTuple):
    """What the gate knows about a kind. A kind without `pods` and `creates` creates nothing."""

    pods: Optional[Pods] = None
    creates: tuple[Product, ...] = ()
    links: tuple[Link, ...] = ()
    is_cluster_scoped: bool = False
    saved: Optional[tuple[str, ...]] = None  # the fields of `spec` in a snapshot; None if it omits the kind
    group: Optional[Callable[[Object], PodGroup]] = None  # reads the pod templates
    defaulted: tuple[str, ...] = ()  # the fields that the CRD requires, and that a webhook fills in
    counts: tuple[
        str, ...
    ] = ()  # the numbers of its pods, besides those of `pods`; `*` stands for each key of a mapping


def _named(kind: str, names: str) -> tuple[Product, ...]:
    return tuple(Product(kind, name) for name in names.split())


def _with_templates(group: Callable[[Object], PodGroup], counts: tuple[str, ...]) -> CustomKind:
    """Return a kind of `operator_jobs`. Its operator names all that it creates after the custom resource."""
    kinds = ("ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount")
    return CustomKind(creates=tuple(Product(kind, "*{name}*") for kind in kinds), group=group, counts=counts)


def _monitoring(kind: str, container: str, label: str, service: str, saved: Optional[tuple[str, ...]]) -> CustomKind:
    """Return a kind from which the Prometheus operator builds StatefulSets."""
    copied = "affinity image nodeSelector priorityClassName resources schedulerName tolerations"
    fields = {name: f"spec.{name}" for name in (*copied.split(), "topologySpreadConstraints")}
    labels = {"app.kubernetes.io/name": kind, "app.kubernetes.io/instance": "{name}", label: "{name}"}
    prefix = "prom-agent" if kind == "prometheus-agent" else kind
    no_pods = "the operator's pods do not start"
    return CustomKind(
        Pods(container, ("spec.replicas", "spec.shards"), labels, {**fields, "labels": "spec.podMetadata.labels"}),
        creates=(
            Product("Service", service),
            *(Product(each, f"*{prefix}-{{name}}*") for each in ("ConfigMap", "PersistentVolumeClaim", "Secret")),
            Product("StatefulSet", f"{prefix}-{{name}}*"),
        ),
        links=(
            Link("spec.serviceAccountName", "ServiceAccount", no_pods, BLOCKED),
            Link("spec.priorityClassName", "PriorityClass", no_pods, BLOCKED),
            Link("spec.storage.volumeClaimTemplate.spec.storageClassName", "StorageClass", _NO_VOLUME),
            Link("spec.secrets[]", "Secret", no_pods),
            Link("spec.configMaps[]", "ConfigMap", no_pods),
            Link("spec.alerting.alertmanagers[]", "Service", "no alert is sent"),
        ),
        saved=saved,
    )


_NO_VOLUME = "no volume is provisioned"
_INVALID_ROLLOUT = "the Rollout is degraded (InvalidSpec) and starts no new pod"
_SELECTORS = tuple(
    f"{each}{suffix}"
    for each in ("podMonitor", "probe", "rule", "scrapeConfig", "serviceMonitor")
    for suffix in ("NamespaceSelector", "Selector")
)
_ROLLOUT_LINKS = (
    Link("spec.workloadRef", "Deployment", _INVALID_ROLLOUT, BLOCKED),
    *(
        Link(f"spec.strategy.{path}", kind, _INVALID_ROLLOUT, BLOCKED)
        for path, kind in (
            ("blueGreen.activeService", "Service"),
            ("blueGreen.previewService", "Service"),
            ("canary.canaryService", "Service"),
            ("canary.stableService", "Service"),
            ("canary.trafficRouting.alb.ingress", "Ingress"),
            ("canary.trafficRouting.nginx.stableIngress", "Ingress"),
            ("blueGreen.postPromotionAnalysis.templates[]", "AnalysisTemplate"),
            ("blueGreen.prePromotionAnalysis.templates[]", "AnalysisTemplate"),
            ("canary.analysis.templates[]", "AnalysisTemplate"),
            ("canary.steps[].analysis.templates[]", "AnalysisTemplate"),
        )
    ),
)
_CREDENTIALS = Keys(
    ("dbname", "fqdn-jdbc-uri", "fqdn-uri", "host", "jdbc-uri", "password", "pgpass", "port", "uri", "user", "username")
)
_OWN_CREDENTIALS = tuple(f"spec.bootstrap.{each}.secret.name" for each in ("initdb", "pg_basebackup", "recovery"))
_TLS_KEYS = Keys(("ca.crt", "tls.crt", "tls.key"), unless=("spec.additionalOutputFormats", "spec.keystores"))
_EXTERNAL_KEYS = Keys(
    listed=("spec.data[].secretKey", "spec.target.template.data"),
    unless=("spec.dataFrom", "spec.target.creationPolicy=Merge", "spec.target.template.templateFrom"),
)
_POSTGRES_PODS = Pods(
    "postgres",
    ("spec.instances",),
    {"cnpg.io/cluster": "{name}", "cnpg.io/podRole": "instance"},
    {
        **{name: f"spec.{name}" for name in ("priorityClassName", "resources", "schedulerName")},
        "affinity.nodeAffinity": "spec.affinity.nodeAffinity",
        "affinity.podAffinity": "spec.affinity.additionalPodAffinity",
        "affinity.podAntiAffinity": "spec.affinity.additionalPodAntiAffinity",
        "image": "spec.imageName",
        "labels": "spec.inheritedMetadata.labels",
        "nodeSelector": "spec.affinity.nodeSelector",
        "tolerations": "spec.affinity.tolerations",
        "topologySpreadConstraints": "spec.topologySpreadConstraints",
    },
    anti_affinity="spec.affinity",
)
_IN_CLUSTER = (Link("spec.cluster", "Cluster", "the operator does nothing with it"),)
_ROUTE = CustomKind(links=(Link("spec.parentRefs[]", "Gateway", "the route gets no traffic"),))
_TRIGGERS = Link("spec.triggers[].authenticationRef", "TriggerAuthentication", "the trigger has no credentials")
_KUBEFLOW_JOBS = {"JAX": "jax", "MPI": "mpi", "Paddle": "paddle", "PyTorch": "pytorch", "TF": "tf", "XGBoost": "xgb"}
_NAME_ONLY, _CLUSTER_WIDE = CustomKind(saved=()), CustomKind(is_cluster_scoped=True, saved=())

CUSTOM_KINDS: Mapping[tuple[str, str], CustomKind] = {
    (ARGO, "AnalysisTemplate"): _NAME_ONLY,
    (ARGO, "AppProject"): CustomKind(),
    (ARGO, "ClusterAnalysisTemplate"): _CLUSTER_WIDE,
    (ARGO, ROLLOUT): CustomKind(  # It has a pod template. An experiment runs more pods, with labels of its own.
        creates=(Product("Pod", "*", needs="spec.strategy.canary.steps[].experiment"),),
        links=_ROLLOUT_LINKS,
        saved=("replicas",),
        counts=("spec.replicas",),
    ),
    (CERT_MANAGER, "Certificate"): CustomKind(
        creates=(Product("Secret", "", "spec.secretName", _TLS_KEYS),),
        links=(Link("spec.issuerRef", "Issuer", "no certificate is issued"),),
    ),
    (CERT_MANAGER, "ClusterIssuer"): _CLUSTER_WIDE,
    (CERT_MANAGER, "Issuer"): CustomKind(
        creates=(Product("Secret", "", "spec.acme.privateKeySecretRef.name"),),
        links=(Link("spec.ca.secretName", "Secret", "the issuer is not ready"),),
        saved=(),
    ),
    (CNPG, "Backup"): CustomKind(links=_IN_CLUSTER),
    (CNPG, "Cluster"): CustomKind(
        _POSTGRES_PODS,
        creates=(
            *_named("PersistentVolumeClaim", "{name}-*"),
            Product("Secret", "{name}-app", keys=_CREDENTIALS, unless=_OWN_CREDENTIALS),
            Product(
                "Secret",
                "{name}-superuser",
                keys=_CREDENTIALS,
                needs="spec.enableSuperuserAccess",
                unless=("spec.superuserSecret.name",),
            ),
            *_named("Secret", "{name}-ca {name}-replication {name}-server"),
            *_named("Service", "{name}-any {name}-r {name}-ro {name}-rw"),
            Product("Service", "", "spec.managed.services.additional[].serviceTemplate.metadata.name"),
            Product("ServiceAccount"),
        ),
        links=(
            Link("spec.bootstrap.initdb.secret", "Secret", "the database is not created"),
            Link("spec.priorityClassName", "PriorityClass", "the operator's pods do not start", BLOCKED),
            Link("spec.storage.storageClass", "StorageClass", _NO_VOLUME),
            Link("spec.walStorage.storageClass", "StorageClass", _NO_VOLUME),
        ),
        saved=(),
    ),
    (CNPG, "Database"): CustomKind(links=_IN_CLUSTER),
    (CNPG, "Pooler"): CustomKind(
        Pods(
            "pgbouncer",
            ("spec.instances",),
            {"cnpg.io/poolerName": "{name}"},
            {
                **{name: f"spec.template.spec.{name}" for name in ("affinity", "nodeSelector", "tolerations")},
                "labels": "spec.template.metadata.labels",
                "resources": "spec.template.spec.containers[].resources",
            },
        ),
        creates=(Product("Deployment"), Product("Service"), Product("ServiceAccount")),
        links=_IN_CLUSTER,
    ),
    (CNPG, "ScheduledBackup"): CustomKind(links=_IN_CLUSTER),
    (EXTERNAL_SECRETS, "ClusterSecretStore"): _CLUSTER_WIDE,
    (EXTERNAL_SECRETS, "ExternalSecret"): CustomKind(
        creates=(Product("Secret", path="spec.target.name", keys=_EXTERNAL_KEYS),),
        links=(Link("spec.secretStoreRef", "SecretStore", "the Secret is not created"),),
    ),
    (EXTERNAL_SECRETS, "PushSecret"): CustomKind(
        links=(Link("spec.secretStoreRefs[]", "SecretStore", "nothing is pushed"),)
    ),
    (EXTERNAL_SECRETS, "SecretStore"): _NAME_ONLY,
    (GATEWAY_API, "BackendTLSPolicy"): CustomKind(links=(Link("spec.targetRefs[]", "Service", "it has no effect"),)),
    (GATEWAY_API, "Gateway"): CustomKind(
        # Each implementation has its own names, such as `<name>-istio` or `cilium-gateway-<name>`.
        creates=tuple(Product(kind, "*{name}*") for kind in ("Deployment", "Pod", "Service", "ServiceAccount")),
        links=(
            Link("spec.gatewayClassName", "GatewayClass", "no controller serves the Gateway"),
            Link("spec.listeners[].tls.certificateRefs[]", "Secret", "the listener does not serve TLS"),
        ),
        saved=("gatewayClassName", "listeners"),
    ),
    (GATEWAY_API, "GatewayClass"): _CLUSTER_WIDE,
    (GATEWAY_API, "ReferenceGrant"): CustomKind(saved=("from", "to")),
    **{(GATEWAY_API, kind): _ROUTE for kind in ROUTES},
    (GATEWAY_API, "HTTPRoute"): _ROUTE._replace(saved=("hostnames", "parentRefs", "rules")),
    (KEDA, "ClusterTriggerAuthentication"): _CLUSTER_WIDE,
    (KEDA, "ScaledJob"): CustomKind(creates=(Product("Pod", "{name}-*"),), links=(_TRIGGERS,)),
    (KEDA, "ScaledObject"): CustomKind(links=(Link("spec.scaleTargetRef", "Deployment", "nothing scales"), _TRIGGERS)),
    (KEDA, "TriggerAuthentication"): CustomKind(
        links=(Link("spec.secretTargetRef[]", "Secret", "the trigger has no credentials"),), saved=()
    ),
    (MONITORING, "Alertmanager"): _monitoring(
        "alertmanager", "alertmanager", "alertmanager", "alertmanager-operated", None
    ),
    (MONITORING, "Prometheus"): _monitoring(
        "prometheus", "prometheus", "operator.prometheus.io/name", "prometheus-operated", _SELECTORS
    ),
    (MONITORING, "PrometheusAgent"): _monitoring(
        "prometheus-agent", "prometheus", "operator.prometheus.io/name", "prometheus-agent-operated", _SELECTORS
    ),
    (MONITORING, "ThanosRuler"): _monitoring(
        "thanos-ruler", "thanos-ruler", "thanos-ruler", "thanos-ruler-operated", _SELECTORS
    ),
    (VPA, "VerticalPodAutoscaler"): CustomKind(links=(Link("spec.targetRef", "Deployment", "it has no effect"),)),
    ("batch.volcano.sh", "Job"): _with_templates(operator_jobs.volcano_job, operator_jobs.VOLCANO_COUNTS),
    ("jobset.x-k8s.io", "JobSet"): _with_templates(operator_jobs.job_set, operator_jobs.JOB_SET_COUNTS)._replace(
        defaulted=("spec.failurePolicy.rules[].name",)
    ),
    **{
        ("kubeflow.org", f"{name}Job"): _with_templates(
            partial(operator_jobs.kubeflow_job, f"{field}ReplicaSpecs"),
            operator_jobs.kubeflow_counts(f"{field}ReplicaSpecs"),
        )
        for name, field in _KUBEFLOW_JOBS.items()
    },
    ("leaderworkerset.x-k8s.io", "LeaderWorkerSet"): _with_templates(
        operator_jobs.leader_worker_set, operator_jobs.LEADER_SET_COUNTS
    ),
    ("ray.io", "RayCluster"): _with_templates(operator_jobs.ray_cluster, operator_jobs.ray_counts("spec")),
    ("ray.io", "RayJob"): _with_templates(operator_jobs.ray_job, operator_jobs.ray_counts("spec.rayClusterSpec")),
    ("ray.io", "RayService"): _with_templates(
        operator_jobs.ray_service, operator_jobs.ray_counts("spec.rayClusterConfig")
    ),
    ("bitnami.com", "SealedSecret"): CustomKind(
        creates=(Product("Secret", keys=Keys(listed=("spec.encryptedData", "spec.template.data"))),)
    ),
}
"""By API group and kind."""

# The other kinds of these groups only configure something. Any other custom resource may create any object.
_CONFIGURING_GROUPS = frozenset(
    [GATEWAY_API, MONITORING, "cilium.io", "configuration.konghq.com", "crd.projectcalico.org", "elbv2.k8s.aws"]
).union(
    ["gateway.envoyproxy.io", "metallb.io", "networking.istio.io", "policy.linkerd.io", "projectcontour.io"],
    ["route.openshift.io", "security.istio.io", "snapshot.storage.k8s.io", "source.toolkit.fluxcd.io"],
    ["telemetry.istio.io", "traefik.containo.us", "traefik.io"],
)
# These kinds install whole releases, in any namespace.
INSTALLERS = frozenset(["Application", "ApplicationSet", "HelmChart", "HelmRelease", "Kustomization", "Subscription"])


def custom_kind(group: str, kind: str) -> Optional[CustomKind]:
    """Return what the gate knows about a kind, or None if it does not know what its operator does."""
    return CUSTOM_KINDS.get((group, kind), CustomKind() if group in _CONFIGURING_GROUPS else None)

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create pods as a dry run, from a control plane node. Tenants write the templates, so those only go into the body."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import lru_cache

from ..._base.host.timeouts import duration, scaled
from ..._kube.api.objects import Object, field_at, mapping, mappings
from ..._kube.api.snapshot_fields import server_version
from ..._kube.api.versions import known_version, parse_feature_gates
from ..._kubeadm.host.kubectl import get_raw
from ..._linux.host import Host
from ..admission import (
    CREATORS,
    DRY_RUN_POD,
    Response,
    Verdict,
    held_revision,
    needs_webhook,
    replacement_pod,
)
from ..drain import controller_of, pods_to_evict
from ..replacements import DryRuns, describe, quota_status, waits_for_quota
from .dry_run import dry_run

MAX_DRY_RUNS = 500
MAX_SECONDS = 60
"""After this time, no further dry run starts."""
PARALLEL = 4
_READ_SECONDS = 60

_Group = tuple[str, str, str]
"""The pods with the same replacement: their namespace, and the UID and held revision of their controller."""


def cluster_version(host: Host) -> str:
    """Return the version of the host's API server, such as `1.34.3`. Raise OSError without an API."""
    return server_version(get_raw(host, "/version", seconds=_READ_SECONDS))


def try_replacements(host: Host, pods: Iterable[Object], objects: Iterable[Object]) -> DryRuns:
    """Send one dry run for each controller of the pods that a drain evicts. `objects` include these controllers.

    Raise OSError without an API. A failure of one dry run only makes its result unknown.
    """
    controllers = {_key(item): item for item in objects if item["kind"] in CREATORS}
    groups = _groups(pods, controllers)
    if not groups:
        return DryRuns()
    namespaces = {namespace for namespace, _uid, _revision in groups}
    quotas = defaultdict(list)
    for quota in _list(host, "/api/v1/resourcequotas"):
        if quota["metadata"]["namespace"] in namespaces:
            quotas[quota["metadata"]["namespace"]].append(quota)
    gates = parse_feature_gates(known_version(cluster_version(host))[0], None)
    waiting = {key: item for key, item in controllers.items() if waits_for_quota(item)}
    own_webhooks = _own_webhooks(host, [pod for group in groups.values() for pod in group])
    sender = _Sender(host)

    def attempt(number: int, group: _Group) -> tuple[Object, Response]:
        controller = controllers.get(group[:2], {})
        template, response = sender.send(number, groups[group][0], controller, group[2])
        if response.verdict is Verdict.QUOTA_FULL:
            for rival in [item for key, item in waiting.items() if key[0] == group[0] and item is not controller][:1]:
                reason = f"{rival['kind']} {rival['metadata']['name']} also waits for the full quota {response.quota}"
                response = response._replace(verdict=Verdict.UNKNOWN, reason=reason)
        names = (own_webhooks.get((group[0], pod["metadata"]["name"])) for pod in groups[group])
        if response.verdict not in (Verdict.REJECTED, Verdict.UNAVAILABLE) and (name := next(filter(None, names), "")):
            response = Response(Verdict.UNKNOWN, f"they need the webhook {name}, which has no pod on another node")
        return template, response

    with ThreadPoolExecutor(PARALLEL) as pool:
        results = list(pool.map(attempt, range(len(groups)), groups))
    replacements = [
        describe(pod, controllers.get(group[:2], {}), template, response, quotas[group[0]], gates)
        for group, (template, response) in zip(groups, results)
        for pod in groups[group]
        if response.verdict is not Verdict.ADMITTED or quotas[group[0]]
    ]
    return DryRuns(replacements, *quota_status([quota for own in quotas.values() for quota in own]))


def _groups(pods: Iterable[Object], controllers: dict[tuple[str, str], Object]) -> dict[_Group, list[Object]]:
    """Return the pods that need a replacement. The namespaces take turns, so that no tenant uses up the limits."""
    groups: dict[_Group, list[Object]] = {}
    turns: dict[_Group, int] = {}
    counts: Counter[str] = Counter()
    for pod in pods_to_evict(list(pods)):
        namespace, owner = pod["metadata"]["namespace"], controller_of(pod)
        controller = controllers.get((namespace, owner.get("uid", "")), {})
        is_leaving = any(field_at(item, "metadata.deletionTimestamp") for item in (pod, controller))
        if not owner or is_leaving or field_at(pod, "status.phase") in ("Succeeded", "Failed"):
            continue
        # Without a controller, one plain pod serves the whole namespace.
        group = namespace, "", ""
        if controller:
            group = namespace, owner["uid"], held_revision(controller, pod["metadata"]["name"])
        if group not in groups:
            counts[namespace] += 1
            groups[group], turns[group] = [], counts[namespace]
        groups[group].append(pod)
    return {group: groups[group] for group in sorted(groups, key=turns.__getitem__)}


def _own_webhooks(host: Host, evicted: Sequence[Object]) -> dict[tuple[str, str], str]:
    """Return the name of a webhook by namespace and name of its pods, if they need it and all run on one node.

    Their dry run passes, but the real request races with the shutdown of the last pod.
    """
    pods = {(pod["metadata"]["namespace"], pod["metadata"]["name"]): pod for pod in evicted}
    namespaces, found = {namespace for namespace, _name in pods}, {}
    paths = (
        f"/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations" for kind in ("mutating", "validating")
    )
    configurations = [item for path in paths for item in _list(host, path)]
    for webhook in (entry for item in configurations for entry in mappings(item.get("webhooks"))):
        service = mapping(field_at(webhook, "clientConfig.service"))
        if (namespace := service.get("namespace", "")) not in namespaces:
            continue
        endpoints = [
            endpoint
            for item in _list(host, f"/apis/discovery.k8s.io/v1/namespaces/{namespace}/endpointslices")
            if item["metadata"].get("labels", {}).get("kubernetes.io/service-name") == service["name"]
            for endpoint in mappings(item.get("endpoints"))
            if field_at(endpoint, "conditions.ready") is not False
        ]
        if len({endpoint.get("nodeName") for endpoint in endpoints}) == 1:
            key = namespace, field_at(endpoints[0], "targetRef.name")
            if key in pods and needs_webhook(
                webhook, pods[key], get_raw(host, f"/api/v1/namespaces/{namespace}", seconds=_READ_SECONDS)
            ):
                found[key] = webhook["name"]
    return found


class _Sender:
    """Sends dry runs until it reaches a limit."""

    def __init__(self, host: Host) -> None:
        self._host, self._deadline = host, host.clock.monotonic() + scaled(MAX_SECONDS)
        self._revisions = lru_cache(maxsize=None)(self._read_revisions)

    def send(self, number: int, pod: Object, controller: Object, revision: str) -> tuple[Object, Response]:
        """Return the template of a pod's replacement, which is empty if unknown, and the response to it."""
        if number >= MAX_DRY_RUNS or self._host.clock.monotonic() > self._deadline:
            reason = f"the dry runs end after {MAX_DRY_RUNS} requests or {duration(MAX_SECONDS)}"
            return {}, Response(Verdict.UNKNOWN, reason)
        namespace = pod["metadata"]["namespace"]
        template = self._revisions(namespace).get(revision) if revision else field_at(controller, "spec.template")
        if template:
            manifest = replacement_pod(controller, template, pod)
            return template, dry_run(self._host, namespace, manifest, controller["kind"])
        response = dry_run(self._host, namespace, DRY_RUN_POD)
        if response.verdict is not Verdict.UNAVAILABLE:
            response = Response(Verdict.UNKNOWN, "their controller has no pod template that Kubernetes defines")
        return {}, response

    def _read_revisions(self, namespace: str) -> dict[str, Object]:
        try:
            revisions = _list(self._host, f"/apis/apps/v1/namespaces/{namespace}/controllerrevisions")
        except (OSError, RecursionError):  # A tenant can put any JSON into a revision.
            return {}
        return {item["metadata"]["name"]: mapping(field_at(item, "data.spec.template")) for item in revisions}


def _list(host: Host, path: str) -> list[Object]:
    return list(get_raw(host, path, seconds=_READ_SECONDS)["items"])


def _key(item: Object) -> tuple[str, str]:
    return item["metadata"]["namespace"], item["metadata"]["uid"]


def pods_on(objects: Sequence[Object], nodes: Iterable[str]) -> list[Object]:
    """Return the pods among `objects` that run on these nodes."""
    names = set(nodes)
    return [item for item in objects if item["kind"] == "Pod" and item["spec"].get("nodeName") in names]

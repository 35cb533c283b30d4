# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the API server for one pod of each workload, because only it knows what webhooks and policies do to pods."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping

from ....module_utils._drain.admission import Response, Verdict
from ....module_utils._kube.api.objects import Object, mapping
from ....module_utils._kube.api.snapshot_fields import prune_object
from ....module_utils._kube.api.workloads import WORKLOADS, PodTemplateRef, WorkloadKey, pod_templates
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.lint.framework.objects import Workload
from ....module_utils._kube.results.apply import ObjectResult
from ....module_utils._kube.results.gate import GATED
from ....module_utils._kube.scheduling.cluster.pod_answers import PodAnswer
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.results.replicas import with_daemon_tolerations
from ..request.request import Request
from .admitted_pods import admitted_answer
from .pod_sender import PodSender, next_pod
from .release_changes import DryRun, ReleaseChanges

_MISSING = {
    "PriorityClass": re.compile(r"no PriorityClass with name \S+ was found"),
    "RuntimeClass": re.compile(r'pod rejected: RuntimeClass "\S+" not found'),
    "ServiceAccount": re.compile(r'error looking up service account \S+ serviceaccount "\S+" not found'),
}
_PLACEHOLDER = re.compile(r"\$\{|ENC\[AES256_GCM")


def pod_answers(
    request: Request, context: CheckContext, dry_run: DryRun, sender: PodSender
) -> Mapping[WorkloadKey, PodAnswer]:
    """Return the answer for each workload whose controller is part of Kubernetes, unless the server rejects it."""
    workloads = [
        workload
        for workload in context.by_key.values()
        if workload.owner.is_built_in and workload.kind in WORKLOADS and workload.kind != "PodTemplate"
    ]
    results = dry_run([workload.owner for workload in workloads])
    asker = _Asker(request, context, ReleaseChanges(context, dry_run), sender)
    answers = {workload.key: asker.ask(workload, result) for workload, result in zip(workloads, results, strict=True)}
    return {key: answer for key, answer in answers.items() if answer}


class _Asker:
    def __init__(self, request: Request, context: CheckContext, changes: ReleaseChanges, sender: PodSender) -> None:
        self._context, self._changes, self._sender = context, changes, sender
        self._snapshot, self._is_applied = request.snapshot, request.options.state != GATED
        self._node = min(self._snapshot.by_name("Node"), default="node")
        self._pod_names: dict[str, set[str]] = defaultdict(set)
        for pod in self._snapshot.with_all_pods().of("Pod"):
            namespace, name = namespaced_name(pod)
            self._pod_names[namespace].add(name)

    def ask(self, workload: Workload, result: ObjectResult | None) -> PodAnswer | None:
        """`result` is the dry run of the workload itself, in which a webhook may have changed the template."""
        ref = workload.ref
        changed, has_failed = self._changes.before_pod(ref), bool(result and result.error)
        if changed and ref.is_pod and has_failed and changed.kind != "Namespace":
            return None  # The dry run of the objects reports that one.
        if changed:
            return PodAnswer(not_asked=f"the release creates or changes the {changed}")
        if has_failed:
            return None
        stored = pod_templates(result.result)[0] if result and result.result else ref
        if ref.is_pod:  # Its own dry run has the answer, unless it exists.
            is_created = result and result.result and result.method == "create"
            return self._admitted(workload, stored, stored.owner) if is_created else None
        response, is_impersonated = self._send(stored)
        if response.pod:
            return self._admitted(workload, stored, response.pod)
        if reason := self._doubt(ref, response):
            return PodAnswer(not_asked=reason)
        return PodAnswer(denial=response.reason, is_impersonated=is_impersonated)

    def _send(self, template: PodTemplateRef) -> tuple[Response, bool]:
        taken, running = self._pod_names[template.namespace], self._snapshot.replaced.get(template.key, ())
        return self._sender.send(next_pod(template, running, taken, self._node), template.namespace)

    def _admitted(self, workload: Workload, stored: PodTemplateRef, pod: Object) -> PodAnswer:
        spec = with_daemon_tolerations(workload.spec) if workload.kind == "DaemonSet" else workload.spec
        predicted = self._context.admission.admit(spec, workload.namespace)[0]
        return admitted_answer(workload.ref, predicted, stored.spec, pod)

    def _doubt(self, template: PodTemplateRef, response: Response) -> str:
        """Return why an error says nothing about the pods of the release, or ""."""
        if response.verdict is Verdict.QUOTA_FULL:
            return f"the ResourceQuota {response.quota} admits no extra pod, although a rollout may free its share"
        if response.verdict is Verdict.ADMITTED:
            return "a pod with the name of the dry run exists"
        if response.verdict is Verdict.UNKNOWN or self._lacks_object(response.reason):
            return response.reason
        webhooks = self._sender.silent.webhooks if "webhook" in response.reason else ()
        if changed := self._changes.behind_denial(response.reason, template.namespace, webhooks):
            return f"it denies them today, but the release creates or changes the {changed}"
        if not self._is_applied and _has_placeholder(template):
            return "it denies them with a placeholder, whose value is unknown"
        return ""

    def _lacks_object(self, message: str) -> bool:
        """The lint rules know whether an operator or another release creates it. A controller adds `default`."""
        kinds = [kind for kind, pattern in _MISSING.items() if pattern.match(message)]
        return any(self._snapshot.is_complete(kind) or 'serviceaccount "default"' in message for kind in kinds)


def _has_placeholder(template: PodTemplateRef) -> bool:
    """In a command or a variable, `${NAME}` is usually meant for a shell."""
    whole = {"kind": "ReplicaSet", "spec": {"template": mapping(template.written)}}
    return bool(_PLACEHOLDER.search(str(prune_object(whole))))

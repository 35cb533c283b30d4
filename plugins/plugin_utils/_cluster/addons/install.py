# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Install, update and remove add-ons: dry run, gate, apply, wait, delete what a new release has dropped."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.change_classes import Difference, in_place
from ....module_utils._base.errors import InputError
from ....module_utils._input.manifests import load
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings
from ....module_utils._kube.api.versions import known_version
from ....module_utils._kube.results.apply import ObjectResult, RolloutFailure
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube_api.kube_api import cluster_version, list_objects
from ..._gate.apply.apply import server_findings, without_answered
from ..._gate.apply.dependencies import lacks_webhook
from ..._gate.apply.rollout import rollout_finding, wait_for_rollouts
from ..._gate.request.helm_output import delete_hook_findings
from ..._gate.request.request import Request
from ..inventory.findings import abbreviate
from ..inventory.variables.addons import Addon
from . import helm, release_policy
from .build import BuiltAddon, build_addon, with_namespace
from .checks import AddonError, gate_findings, gate_request
from .cluster import FIELD_MANAGER, Cluster, revision_number
from .crashes import crash_finding
from .named import Site, resolve
from .records import KEPT_KINDS, Record, Reference, dropped, read_records, record_reference
from .silent_nodes import Hold, hold, silent_nodes

REJECTED = "it is rejected, and nothing of it was applied"
CRASHES = "it was applied, but does not start; undo the change of kube_addons or of the collection, and repeat the run"
UNPROTECTED = "was not protected from users who may write Secrets there"
PULL_FACTOR = 6
"""A pull may take so many times the timeout. By default, that is as long as for the cluster's own images."""
_BEFORE_HELM = ("CustomResourceDefinition", "Namespace")  # Helm never updates the CRDs in `crds/`.
_WORKLOADS = ("DaemonSet", "Deployment", "StatefulSet")
_WEBHOOK_OWNERS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")


class Outcome(NamedTuple):
    """What has happened to an add-on, or would happen. `verb` is empty if nothing changes."""

    verb: str = ""
    changes: Sequence[ObjectResult] = ()
    findings: Sequence[Finding] = ()
    kept: Sequence[Reference] = ()
    held_up: Sequence[str] = ()  # a line for each workload that waits for a node that is down

    @property
    def difference(self) -> Difference:
        """The line of the plan for an installation or an update."""
        if self.verb == "installed":
            return Difference("is missing", "installs it")
        titles = [change.subject.title for change in self.changes]
        workloads = [change.subject.title for change in self.changes if change.subject.kind in _WORKLOADS]
        cost = f"can replace the pods of {abbreviate(workloads)}" if workloads else str(in_place())
        return Difference(f"differs in {abbreviate(titles) if titles else 'its source or its record'}", cost)


class Installer:
    """Handles the add-ons of one run in their order. Its methods raise `AddonError` or `InputError`.

    `announce` gets the name of an add-on and its difference, before the first change.
    """

    def __init__(
        self,
        cluster: Cluster,
        check_mode: bool,
        scheduler_config: Mapping[str, Any] | None = None,
        announce: Callable[[str, Difference], None] = lambda _name, _difference: None,
    ) -> None:
        self._announce = announce
        self._cluster = cluster
        self._check_mode = check_mode
        self._scheduler_config = scheduler_config or None
        self._records = read_records(cluster.client)
        version, self.warnings = known_version(cluster_version(cluster.client))
        self._version = version or ""
        self._pending: list[Document] = []  # In check mode, what the earlier add-ons would have applied.

    def install(self, addon: Addon) -> Outcome:
        """Make the cluster match an add-on. One that is unchanged and was ready before costs only a dry run."""
        crds = self._crds() if addon.chart else ()
        with build_addon(addon, self._version, crds) as built:
            return self._install(built, self._records.get(addon.name, Record()))

    def remove(self, name: str) -> Outcome:
        """Delete the recorded objects, except `KEPT_KINDS`. `helm uninstall` would delete those, too."""
        if (record := self._records.get(name)) is None:
            return Outcome()
        self._announce(name, Difference("has state: absent", "deletes its objects, except those with data"))
        changes = self._delete(dropped(record.objects, self._objects_of_others(name)))
        self._delete_release(name, record.release_namespace)
        self._delete([record_reference(name)])
        del self._records[name]
        return Outcome("removed", changes, kept=[each for each in record.objects if each.kind in KEPT_KINDS])

    def _install(self, built: BuiltAddon, old: Record) -> Outcome:
        addon, cluster = built.addon, self._cluster
        owner, namespace = f"{FIELD_MANAGER}/{addon.name}", addon.target_namespace
        params = cluster.params(namespace, helm.FIELD_MANAGER if built.chart else owner)
        if built.chart and old.release_namespace not in ("", namespace):
            raise AddonError(f"its release is in the namespace {old.release_namespace}; first run with state: absent")
        release = self._recorded_release(addon, old) if built.chart else None
        is_current = old.digest == built.digest and (not built.chart or release is not None)
        documents, hooks = self._documents(built, release if is_current else None)
        references = [Reference.of(subject_of(each, namespace)) for each in documents]
        if addon.is_named and addon.name not in self._records:
            self._refuse_takeover(addon, references)
        context = self._context(references)

        answers = self._dry_run([*context, *documents], params, owner)
        plan = [each for each in answers if Reference.of(each.subject) in references]
        changes = [result for result in plan if result.changed]
        if is_current and not changes and not any(each.error for each in plan):
            return Outcome()
        settings = {**params, "scheduler_config": self._scheduler_config}
        request = gate_request([*context, *documents, *hooks], settings, cluster.client)
        request = cluster.with_admitted_pods(request, answers)
        findings = [*gate_findings(addon, request), *delete_hook_findings(documents, namespace)]
        findings = without_answered(findings, documents, plan)
        _raise_errors(REJECTED, findings, plan)

        obsolete = self._obsolete(addon.name, dropped(old.objects, references), plan)
        changes += self._delete(obsolete, check_mode=True)
        outcome = Outcome("updated" if addon.name in self._records else "installed", changes, findings)
        self._announce(addon.name, outcome.difference)
        if self._check_mode:
            self._pending += (_in_namespace(each, namespace) for each in documents)
            return outcome

        silent = silent_nodes(list_objects(cluster.client, "v1", "Node"))  # The add-on cannot have caused these.
        old_pods = self._pod_uids(plan) if addon.is_named and outcome.verb == "updated" else None
        # First, so that the next run knows all objects of an interrupted one.
        everything = tuple(dict.fromkeys((*old.objects, *references)))
        self._save(addon.name, Record(everything, "", old.release_namespace))
        if built.chart and not is_current:
            self._apply([each for each in documents if each.value["kind"] in _BEFORE_HELM], params, owner)
            self._protect_release(addon)
            self._prepare_upgrade(addon, old, references)
            release = built.chart.install(cluster.kubeconfig, cluster.timeout, cluster.proxy)
        else:
            self._apply(documents, params, owner)
        if held_up := self._wait(request, plan, silent, old_pods, findings):
            return outcome._replace(held_up=held_up)  # Old pods may need the obsolete objects. The next run goes on.
        self._delete(obsolete)
        record = Record(tuple(references), built.digest)
        if release:
            record = Record(record.objects, record.digest, namespace, release.revision, release.digest)
        elif old.release_namespace:
            self._delete_release(addon.name, old.release_namespace)
        self._save(addon.name, record)
        return outcome

    def _refuse_takeover(self, addon: Addon, references: Sequence[Reference]) -> None:
        """A name would replace the version and the settings of an installation by hand."""
        candidates = dropped(references, self._objects_of_others(addon.name))
        if existing := [reference.title for reference in candidates if self._cluster.find(reference)]:
            raise AddonError(
                f"the cluster already has {abbreviate(existing)}, which no run has installed; remove {addon.name} "
                "from kube_addons, or give it your own src or chart to take these over"
            )
        if addon.network and any(map(_has_network, list_objects(self._cluster.client, "v1", "Node"))):
            raise AddonError(
                f"the cluster already has a pod network, and no playbook replaces one; remove {addon.name} "
                "from kube_addons"
            )

    def _recorded_release(self, addon: Addon, old: Record) -> helm.Release | None:
        """Return the last revision if a run has installed it. An administrator's upgrade or rollback adds another."""
        name, namespace = addon.name, addon.target_namespace
        if not (revisions := self._cluster.revisions(name, namespace)):
            return None
        if not old.release_namespace or not release_policy.is_enforced(self._cluster, name, namespace):
            raise release_policy.untrusted(name, namespace, UNPROTECTED)
        if revision_number(revisions[-1]) != old.revision:
            return None
        release = helm.stored_release(name, namespace, old.revision, self._cluster.kubeconfig, self._cluster.proxy)
        if release.digest != old.manifest_digest:
            raise release_policy.untrusted(name, namespace, "differs from the one that was installed")
        return release

    def _protect_release(self, addon: Addon) -> None:
        """The record names the release's namespace only after the policy has been seen to guard an empty history."""
        name, namespace, record = addon.name, addon.target_namespace, self._records[addon.name]
        if record.release_namespace and release_policy.is_enforced(self._cluster, name, namespace):
            return
        self._save(name, record._replace(release_namespace=""))
        written = self._cluster.write(release_policy.policy_objects(name, namespace))
        _raise_errors("cannot protect its release", (), written)
        release_policy.wait_until_enforced(self._cluster, name, namespace)
        if self._cluster.revisions(name, namespace):
            raise release_policy.untrusted(name, namespace, UNPROTECTED)
        self._save(name, record._replace(release_namespace=namespace))

    def _documents(self, built: BuiltAddon, release: helm.Release | None) -> tuple[list[Document], list[Document]]:
        """Return the objects and Helm's hooks. An installed chart keeps the random values of its release."""
        addon = built.addon
        if not built.chart:
            return [each._replace(value=_without_aggregated_rules(each.value)) for each in built.documents], []
        hooks = [each for each in built.documents if "helm.sh/hook" in _annotations(each.value)]
        documents = [each for each in built.documents if each not in hooks]
        if release:
            stored = load(definition=release.manifest).documents
            names = {(each.value["kind"], field_at(each.value, "metadata.name")) for each in stored}
            crds = (each for each in documents if each.value["kind"] == "CustomResourceDefinition")
            stored += [each for each in crds if (each.value["kind"], each.value["metadata"]["name"]) not in names]
            documents, hooks = with_namespace(addon, stored), []
        owned = (
            each._replace(value=_owned_by_helm(_without_aggregated_rules(each.value), addon)) for each in documents
        )
        return list(owned), hooks

    def _context(self, references: Iterable[Reference]) -> list[Document]:
        """Return the objects of earlier add-ons that only check mode has kept out of the cluster."""
        own = {each.key for each in references}
        by_key = {Reference.of(subject_of(each, "")).key: each for each in self._pending}
        return [each for key, each in by_key.items() if key not in own]

    def _dry_run(self, documents: Sequence[Document], params: Mapping[str, Any], owner: str) -> list[ObjectResult]:
        """A release may be the repair of its own webhook, so it does not wait for that."""
        applier = self._cluster.applier(documents, params, owner)
        if any(each.value["kind"] in _WEBHOOK_OWNERS for each in documents):
            return [each._replace(error=None) if lacks_webhook(each) else each for each in applier.dry_run()]
        return self._cluster.until_webhooks_respond(applier.dry_run)

    def _apply(self, documents: Sequence[Document], params: Mapping[str, Any], owner: str) -> None:
        applied = self._cluster.until_webhooks_respond(self._cluster.applier(documents, params, owner).apply)
        _raise_errors("only a part of it was applied", (), applied)

    def _pod_uids(self, plan: Sequence[ObjectResult]) -> set[str]:
        namespaces = {each.subject.namespace for each in plan if each.subject.kind in _WORKLOADS}
        pods = (pod for namespace in namespaces for pod in list_objects(self._cluster.client, "v1", "Pod", namespace))
        return {pod["metadata"]["uid"] for pod in pods}

    def _wait(
        self,
        request: Request,
        plan: Sequence[ObjectResult],
        silent: set[str],
        old_pods: set[str] | None,
        findings: list[Finding],
    ) -> list[str]:
        """Wait for the pods on all nodes but the `silent` ones. Return `Outcome.held_up`, and add to the `findings`.

        With the UIDs of the `old_pods`, give up when another pod keeps crashing. That is only for the update of a
        named add-on: other programs may crash until their database is up, and so may those of a new cluster.
        """
        holds: dict[str, Hold] = {}

        def is_held_up(subject: Subject, workload: Object) -> bool:
            if not silent and old_pods is None:
                return False
            pods = list_objects(self._cluster.client, "v1", "Pod", subject.namespace)
            if old_pods is not None:
                new_pods = [pod for pod in pods if pod["metadata"]["uid"] not in old_pods]
                if crash := crash_finding(subject, new_pods):
                    raise AddonError(CRASHES, [crash])
            if found := hold(workload, pods, silent):
                holds[subject.title] = found
            return bool(found)

        applied, was_pulling = [result._replace(error=None) for result in plan], False
        deadline = time.monotonic() + PULL_FACTOR * self._cluster.timeout
        while failures := wait_for_rollouts(request, applied, is_held_up, findings.append):
            is_pulling = any(map(self._is_pulling, failures))
            if not (is_pulling or was_pulling) or time.monotonic() > deadline:  # After a pull, a pod must still start.
                break
            was_pulling = is_pulling
        errors = [rollout_finding(each, self._cluster.timeout) for each in failures]
        _raise_errors("it was applied, but is not ready (kube_timeout_factor extends the wait)", errors)
        return [f"{title}: {found}" for title, found in holds.items()]

    def _is_pulling(self, failure: RolloutFailure) -> bool:
        """Return whether the last event of one of the unready pods is the start of a pull."""
        if failure.status.failed:
            return False
        events = list_objects(self._cluster.client, "v1", "Event", failure.subject.namespace)
        events.sort(key=lambda event: event.get("lastTimestamp") or "")
        last = {field_at(event, "involvedObject.uid"): event.get("reason") for event in events}
        return any(last.get(field_at(pod.value, "metadata.uid")) == "Pulling" for pod in failure.pods)

    def _prepare_upgrade(self, addon: Addon, old: Record, references: Sequence[Reference]) -> None:
        """Protect data from Helm's deletions, and drop the revision of an interrupted run, which would block Helm."""
        doomed = {each.key for each in dropped(old.objects, [*references, *self._objects_of_others(addon.name)])}
        doomed |= {each.key for each in references}
        kept = [each.manifest for each in old.objects if each.key not in doomed and self._cluster.find(each)]
        protected = [_with_metadata(each, "annotations", {"helm.sh/resource-policy": "keep"}) for each in kept]
        _raise_errors("cannot protect its volumes and CRDs", (), self._cluster.write(protected))
        for latest in self._cluster.revisions(addon.name, addon.target_namespace)[-1:]:
            if old.release_namespace and not old.digest and latest["labels"]["status"].startswith("pending"):
                self._delete([Reference("v1", "Secret", addon.target_namespace, latest["name"])])

    def _obsolete(self, name: str, candidates: Sequence[Reference], plan: Sequence[ObjectResult]) -> list[Reference]:
        """A custom resource without a namespace is still the same object if the add-on's namespace changes."""
        wanted = {None, *(field_at(each.result, "metadata.uid") for each in plan)}
        unused = dropped(candidates, self._objects_of_others(name))
        return [each for each in unused if field_at(self._cluster.find(each), "metadata.uid") not in wanted]

    def _delete(self, references: Sequence[Reference], check_mode: bool = False) -> list[ObjectResult]:
        results = self._cluster.delete(references, check_mode or self._check_mode)
        _raise_errors("cannot delete its objects", (), results)
        return [each for each in results if each.changed]

    def _save(self, name: str, record: Record) -> None:
        _raise_errors("cannot save its record", (), self._cluster.write([record.as_secret(name)]))
        self._records[name] = record

    def _objects_of_others(self, name: str) -> list[Reference]:
        return [each for other, record in self._records.items() if other != name for each in record.objects]

    def _delete_release(self, name: str, namespace: str) -> None:
        revisions = self._cluster.revisions(name, namespace) if namespace else ()
        self._delete([Reference("v1", "Secret", namespace, revision["name"]) for revision in revisions])
        self._delete(release_policy.policy_references(name))

    def _crds(self) -> list[Object]:
        live = list_objects(self._cluster.client, "apiextensions.k8s.io/v1", "CustomResourceDefinition")
        return [*live, *(each.value for each in self._pending if each.value["kind"] == "CustomResourceDefinition")]


def preview(addons: Iterable[Addon], version: str, site: Site) -> Iterable[tuple[Addon, Outcome]]:
    """Check the add-ons of a cluster that does not exist yet. Each knows the CRDs of the earlier ones."""
    crds: list[Document] = []
    for addon in addons:
        try:
            with build_addon(resolve(addon, site), version, [crd.value for crd in crds]) as built:
                documents = built.documents
        except InputError as error:
            raise AddonError(f"the add-on {addon.name}: {error}") from None
        request = gate_request(documents, {"namespace": addon.target_namespace, "kubernetes_version": version})
        findings = gate_findings(addon, request._replace(crds=crds))
        _raise_errors(f"the add-on {addon.name}: {REJECTED}", findings)
        crds += [each for each in documents if each.value["kind"] == "CustomResourceDefinition"]
        created = [
            ObjectResult(subject_of(each, addon.target_namespace), each.value, True, "create") for each in documents
        ]
        yield addon, Outcome("installed", created, findings)


def _raise_errors(summary: str, findings: Iterable[Finding], results: Iterable[ObjectResult] = ()) -> None:
    """Prefer the gate's explanation to the API server's."""
    errors = [each for each in findings if each.is_blocking]
    explained = {each.object.title for each in errors}
    rejected = server_findings(map(_without_secret_values, results))
    errors += (each for each in rejected if each.is_blocking and each.object.title not in explained)
    if errors:
        raise AddonError(summary, errors)


def _has_network(node: Object) -> bool:
    """The kubelet reports its node as ready only once that has a CNI configuration."""
    conditions = mappings(field_at(node, "status.conditions"))
    return any((condition.get("type"), condition.get("status")) == ("Ready", "True") for condition in conditions)


def _without_secret_values(result: ObjectResult) -> ObjectResult:
    """The API server quotes a value of the wrong type."""
    if result.subject.kind != "Secret" or not result.error:
        return result
    message = result.error.message
    for value in (each for key in ("data", "stringData") for each in mapping(result.manifest.get(key)).values()):
        message = message.replace(str(value), "(hidden)") if value else message
    return result._replace(error=result.error._replace(message=message))


def _without_aggregated_rules(value: Object) -> Object:
    """kube-controller-manager writes these rules, so each run would delete them."""
    is_aggregated = value["kind"] == "ClusterRole" and value.get("aggregationRule")
    return {key: each for key, each in value.items() if key != "rules"} if is_aggregated else value


def _owned_by_helm(value: Object, addon: Addon) -> Object:
    """Add what Helm adds to each object. Source: Helm 4.2, `pkg/action/validate.go`."""
    if value["kind"] == "Namespace":
        return value
    release = {"meta.helm.sh/release-name": addon.name, "meta.helm.sh/release-namespace": addon.target_namespace}
    labeled = _with_metadata(value, "labels", {"app.kubernetes.io/managed-by": "Helm"})
    return _with_metadata(labeled, "annotations", release)


def _in_namespace(document: Document, namespace: str) -> Document:
    name = subject_of(document, namespace).namespace
    metadata = {**document.value["metadata"], **({"namespace": name} if name else {})}
    return document._replace(value={**document.value, "metadata": metadata})


def _annotations(value: Object) -> Mapping[str, Any]:
    return mapping(field_at(value, "metadata.annotations"))


def _with_metadata(value: Object, field: str, entries: Mapping[str, str]) -> Object:
    metadata = mapping(value.get("metadata"))
    return {**value, "metadata": {**metadata, field: {**mapping(metadata.get(field)), **entries}}}

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stages of an apply, their retries and their findings."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ApiError
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.apply import Applier, server_findings
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options

NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", "namespace": "shop"}}
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": "shop"}, "spec": {}}
WIDGET = {"apiVersion": "x.example/v1", "kind": "Widget", "metadata": {"name": "w", "namespace": "shop"}}
DEFINITION = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "widgets.x.example"},
    "spec": {"group": "x.example", "names": {"kind": "Widget"}},
}
NO_NAMESPACE = {
    "message": 'namespaces "shop" not found',
    "code": 404,
    "details": {"name": "shop", "kind": "namespaces"},
}


class Cluster:
    """A `Send` with errors by kind and namespace. It accepts all other objects."""

    def __init__(self, errors):
        self.calls = []
        self._errors = errors

    def __call__(self, objects, options, check):
        self.calls.append((check, options.state, [each.subject.kind for each in objects]))
        return list(map(self._result, objects))

    def _result(self, sent):
        error = self._errors.get((sent.subject.kind, sent.manifest["metadata"].get("namespace")))
        if error is None:
            return sent._replace(changed=True, method="create", result=sent.manifest)
        return sent._replace(error=ApiError(**error))


def applier(objects, send):
    return Applier(load(definition=objects).documents, options(state="present"), send)


def findings(results):
    return [(each.rule, each.severity, each.object.kind, each.message) for each in server_findings(results)]


def test_a_dry_run_is_one_call_and_another_for_what_has_no_namespace_yet():
    objects = [POD, CONFIG, NAMESPACE]
    cluster = Cluster({("ConfigMap", "shop"): NO_NAMESPACE, ("Pod", "shop"): NO_NAMESPACE})

    results = applier(objects, cluster).dry_run()

    assert [
        (True, "present", ["Namespace", "ConfigMap", "Pod"]),
        (True, "present", ["ConfigMap", "Pod"]),
    ] == cluster.calls
    assert [True] * 3 == [result.changed for result in results]
    assert ["shop", "shop"] == [each.manifest["metadata"]["namespace"] for each in results[1:]]
    assert [] == findings(results)


@pytest.mark.parametrize(
    ("expected", "error"),
    [
        ([("refused", "error", "Pod", "spec.containers: Required value")], ("spec.containers: Required value", 422)),
        ([], ("exceeded quota", 403)),
        ([], ('admission webhook "policy.example" denied the request: not in default', 400)),
    ],
)
def test_only_validation_errors_count_in_the_substitute_namespace(expected, error):
    objects = [POD, NAMESPACE]
    message, code = error
    cluster = Cluster({("Pod", "shop"): NO_NAMESPACE, ("Pod", "default"): {"message": message, "code": code}})

    assert expected == findings(applier(objects, cluster).dry_run())


def test_a_missing_namespace_is_an_error():
    objects = [POD]

    found = findings(applier(objects, Cluster({("Pod", "shop"): NO_NAMESPACE})).dry_run())

    assert [("refused", "error", "Pod", 'namespaces "shop" not found')] == found


def test_a_custom_resource_waits_for_its_definition_in_the_same_input():
    sentence = 'no matches for kind "Widget" in version "x.example/v1"'
    with_definition, without = [WIDGET, DEFINITION], [WIDGET]
    cluster = Cluster({("Widget", "shop"): ApiError.for_unknown_kind(WIDGET)._asdict()})

    noted = findings(applier(with_definition, cluster).dry_run())
    refused = findings(applier(without, cluster).dry_run())

    needed = "the dry run needs the CustomResourceDefinition widgets.x.example, which is not applied yet"
    assert [("not-asked", "note", "Widget", f"{needed}: {sentence}")] == noted
    assert [("refused", "error", "Widget", sentence)] == refused


def late(sentence, times, code=403):
    """Return a cluster that rejects the pod a number of times and then accepts it."""
    errors = {("Pod", "shop"): {"message": sentence, "code": code}}
    cluster = Cluster(errors)

    def execute(*arguments):
        if sum("Pod" in kinds for _check, _state, kinds in cluster.calls) == times:
            errors.clear()
        return cluster(*arguments)

    return cluster, execute


HIGH = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1}
NO_CLASS = 'pods "p" is forbidden: no PriorityClass with name high was found'


def test_an_object_is_retried_until_its_dependency_is_visible():
    objects, pauses = [POD, HIGH], []
    cluster, execute = late(NO_CLASS, 2)

    results = applier(objects, execute).apply(pauses.append)

    assert [["PriorityClass"], ["Pod"], ["Pod"], ["Pod"]] == [kinds for _check, _state, kinds in cluster.calls]
    assert [1.0, 1.0] == pauses
    assert [None, None] == [result.error for result in results]
    message = "retried until the API server saw the PriorityClass high"
    assert [("seen-late", "note", "Pod", message)] == findings(results)


def test_a_lasting_error_reports_the_number_of_attempts():
    objects, pauses = [POD, HIGH], []
    cluster, execute = late(NO_CLASS, 99)

    results = applier(objects, execute).apply(pauses.append)

    assert 10 == sum("Pod" in kinds for _check, _state, kinds in cluster.calls) == len(pauses) + 1
    message = f"{NO_CLASS} (tried 10 times after applying the PriorityClass high)"
    assert [("refused", "error", "Pod", message)] == findings(results)


@pytest.mark.parametrize(
    "sentence", [NO_CLASS, "exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1"]
)
def test_no_retry_without_a_dependency_in_the_input(sentence):
    objects = [POD, CONFIG]
    _cluster, execute = late(sentence, 99)

    results = applier(objects, execute).apply(pytest.fail)

    assert [("refused", "error", "Pod", sentence)] == findings(results)


def test_an_error_finishes_its_stage_and_skips_the_others():
    objects = [WIDGET, POD, {**POD, "kind": "Job", "apiVersion": "batch/v1"}, CONFIG]
    cluster = Cluster({("Pod", "shop"): {"message": "exceeded quota", "code": 403}})

    results = applier(objects, cluster).apply()

    assert [["ConfigMap"], ["Pod", "Job"]] == [kinds for _check, _state, kinds in cluster.calls]
    assert [True, False, True] == [result.changed for result in results]
    assert ["Widget"] == [each["kind"] for each in objects if each not in [sent.manifest for sent in results]]
    assert [("refused", "error", "Pod", "exceeded quota")] == findings(results)


def test_after_an_outage_only_the_object_in_flight_is_unknown():
    objects = [{**CONFIG, "metadata": {"name": name}} for name in "abcd"]

    def goes_away(sent, *arguments):
        yield from Cluster({})(sent[:1], *arguments)
        raise InputError([Problem("the live cluster", "connection reset", "a cluster")])

    results = applier(objects, goes_away).apply()

    outcomes = [(each.subject.name, each.changed, bool(each.error and each.error.may_have_acted)) for each in results]
    assert [("a", True, False), ("b", False, True)] == outcomes


def test_a_failed_call_keeps_the_earlier_results():
    objects = [POD, CONFIG, WIDGET]

    def broken(sent, *arguments):
        if sent[0].manifest == POD:
            raise InputError([Problem("the live cluster", "connection reset", "a cluster")])
        return Cluster({})(sent, *arguments)

    results = applier(objects, broken).apply()

    assert [("ConfigMap", True), ("Pod", False)] == [(each.manifest["kind"], each.changed) for each in results]
    assert ["Widget"] == [each["kind"] for each in objects if each not in [sent.manifest for sent in results]]
    message = "the request failed, and the state of the object is unknown: connection reset"
    assert [("refused", "error", "Pod", message)] == findings(results)

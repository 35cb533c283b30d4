# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a gate run, and its result after a failure."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.gate import PRESENT
from ansible_collections.quorum.kube.plugins.plugin_utils._gate import run
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply import rollout
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.diffs import ansible_diff
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import text
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import node, resource

CONFIG = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}}
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "P"},
    "spec": {"containers": [{"name": "c", "image": "i"}]},
}


@pytest.fixture
def gate(monkeypatch):
    """Return a function that runs the gate against a fake `Send`, and returns its calls too."""
    calls = []
    monkeypatch.setattr(run, "_server", lambda _options: "https://api:6443")

    def execute(objects, _options, check):
        calls.append(check)
        changed = [each.manifest for each in objects] != [{**CONFIG, "metadata": {"name": "there"}}]
        return [each._replace(changed=changed, method="create" if changed else "apply") for each in objects]

    return lambda definition, check=False, **more: (
        run.run_gate(options(definition=definition, state=PRESENT, live=False, **more), execute, check),
        calls,
    )


def test_a_dry_run_precedes_the_apply(gate):
    returned, calls = gate(CONFIG)

    assert [True, False] == calls
    assert (True, True, "no findings; 1 of 1 objects changed") == (
        returned.passed,
        bool(returned.changes),
        returned.message,
    )
    assert ["create"] == [each["method"] for each in returned.result.as_dict()["applied"]]


def test_an_apply_warns_of_unchecked_pods_and_goes_on(gate):
    job = resource("example.com/v1", "TrainJob", "tune", spec={"resources": {"limits": {"nvidia.com/gpu": 8}}})

    returned, calls = gate(job, cluster_objects=[node("n1")])

    assert ([True, False], True, "incomplete") == (calls, returned.passed, returned.result.status)
    assert ["pods not checked for TrainJob default/tune"] == [each.partition(";")[0] for each in returned.warnings]


def test_check_mode_stops_after_the_dry_run(gate):
    returned, calls = gate(CONFIG, check=True)

    assert [True] == calls
    assert (True, None, "no findings; 1 of 1 objects would change") == (
        bool(returned.changes),
        returned.result.as_dict()["applied"],
        returned.message,
    )
    assert ["ConfigMap default/c"] == [each["after_header"] for each in map(ansible_diff, returned.changes)]


def test_what_is_there_already_is_sent_and_is_no_change(gate):
    returned, calls = gate({**CONFIG, "metadata": {"name": "there"}})

    assert [True, False] == calls
    assert (False, "no findings; 0 of 1 objects changed") == (bool(returned.changes), returned.message)


@pytest.mark.parametrize(("definition", "status"), [(CONFIG, "applied (no findings"), (POD, "rejected (1 error")])
def test_the_last_line_names_the_server(gate, definition, status):
    last = text.render_brief(gate(definition)[0].result).splitlines()[-1]

    assert last.startswith(f"gate: {status}")
    assert last.endswith("; server https://api:6443)")


def test_an_error_prevents_all_writes(gate):
    returned, calls = gate([CONFIG, POD])

    assert [True] == calls  # The checks of a pod need its dry run.
    assert (False, False, None) == (returned.passed, bool(returned.changes), returned.result.as_dict()["applied"])
    assert returned.message.endswith("nothing was applied")


def test_a_cluster_that_goes_away_takes_no_result_with_it(gate, monkeypatch):
    def watch(_request, _changes, note):
        raise InputError([Problem("the live cluster", "connection refused", "a cluster")])

    monkeypatch.setattr(rollout, "wait_for_rollouts", watch)

    returned, _calls = gate(CONFIG)

    assert (False, True) == (returned.passed, bool(returned.changes))
    assert ["create"] == [each["method"] for each in returned.result.as_dict()["applied"]]
    assert ["rollout-unknown"] == [each["rule"] for each in returned.result.as_dict()["findings"]]


def test_a_report_that_cannot_be_written_fails_the_task_and_loses_nothing(gate):
    returned, _calls = gate(CONFIG, report=[{"format": "html", "path": "/dev/full"}])

    assert not returned.passed
    assert (
        "no findings; 1 of 1 objects changed; cannot write the report /dev/full: No space left on device"
    ) == returned.message
    assert ["create"] == [each["method"] for each in returned.result.as_dict()["applied"]]


def test_the_message_counts_waived_findings(gate):
    waiver = "[{rules: [trap], reason: a debugger, until: 2999-12-31}]"
    metadata = {"name": "p", "annotations": {"quorum.kube/waive": waiver}}
    pod = {**POD, "metadata": metadata, "spec": {**POD["spec"], "nodeName": "n"}}

    returned, _calls = gate(pod, check=True)

    assert "1 waived; scheduling not checked without a cluster; 1 of 1 objects would change" == returned.message


def test_the_terminal_and_the_report_show_the_same_line(tmp_path):
    file = tmp_path / "pod.yml"
    file.write_text("apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec:\n  restartPolicy: Never\n  containers: []\n")

    outcome = run.run_gate(options(src=[str(file)], report=[str(tmp_path / "gate.txt")]), None, False)

    assert "  6  error    invalid  spec.containers" in text.render(outcome.result).splitlines()
    assert text.render(outcome.result) == (tmp_path / "gate.txt").read_text()
    assert [6] == [each["lines"]["line"] for each in outcome.result.as_dict()["findings"]]


@pytest.mark.parametrize(("check", "expected"), [(True, ["spec.ports[0].nodePort"]), (False, [])])
def test_a_field_that_the_api_server_has_validated_is_no_longer_unknown(gate, check, expected):
    spec = {"type": "NodePort", "clusterIP": "10.0.0.9", "ports": [{"port": 80, "nodePort": 80}]}
    returned, _calls = gate({**CONFIG, "kind": "Service", "spec": spec}, check=check)

    assert expected == [each.field for each in returned.result.findings]

"""What `make new-version` derives from the source of Kubernetes and from a report of the comparisons."""

from __future__ import annotations

from datetime import date

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import MINORS, Minor
from ansible_collections.quorum.kube.tests.kubernetes import new_version, role_facts
from ansible_collections.quorum.kube.tests.kubernetes.differences import differences, upstream_messages
from ansible_collections.quorum.kube.tests.kubernetes.openapi import TableError
from quorum_assets.minors import TABLE

CONSTANTS = """
\tMinExternalEtcdVersion = "3.5.24-0"
\tDefaultEtcdVersion = "3.9.1-0"
\tCoreDNSVersion = "v1.20.0"
\tPauseVersion = "3.11"
"""


def write(root, name, text):
    (root / name).parent.mkdir(parents=True, exist_ok=True)
    (root / name).write_text(text)


def test_a_release_replaces_the_row_of_its_candidate(tmp_path):
    write(tmp_path, role_facts.CONSTANTS, CONSTANTS)
    minor, text, table = max(MINORS)[1] + 1, TABLE.read_text(), {}
    for version in (f"1.{minor}.0-rc.1", f"1.{minor}.0"):
        facts = role_facts.minor_facts(version, tmp_path)
        text = role_facts.with_minor(text, facts)
    exec(text, table)

    assert {**MINORS, (1, minor): Minor(f"1.{minor}.0", "3.9.1", "1.20.0", "3.11", facts.end_of_life)} == table[
        "MINORS"
    ]
    assert "-rc.1" not in text


@pytest.mark.parametrize(("minor", "expected"), [(35, date(2027, 2, 28)), (36, date(2027, 6, 28))])
def test_the_end_of_life_is_four_months_after_the_previous_one(tmp_path, monkeypatch, minor, expected):
    write(tmp_path, role_facts.CONSTANTS, CONSTANTS)
    # A copy: a deleted row would come back at the end of the table, whose order other tests need.
    monkeypatch.setattr(role_facts, "MINORS", {key: row for key, row in MINORS.items() if key != (1, minor)})

    assert expected.isoformat()[:7] == role_facts.minor_facts(f"1.{minor}.0", tmp_path).end_of_life.isoformat()[:7]


def test_a_renamed_constant_is_an_error(tmp_path):
    write(tmp_path, role_facts.CONSTANTS, CONSTANTS.replace("Pause", "Sandbox"))

    with pytest.raises(TableError, match="has no PauseVersion"):
        role_facts.minor_facts("1.37.0", tmp_path)


@pytest.mark.parametrize(
    ("gates", "expected"), [("", set()), ('\n\tOne: {\n\t\tMessage: "",\n\t},\n\tTwo: {},\n', {"One", "Two"})]
)
def test_the_feature_gates_of_kubeadm(tmp_path, gates, expected):
    write(tmp_path, role_facts.FEATURES, f"var InitFeatureGates = FeatureList{{{gates}}}\nvar x = y{{\n\tz: 1,\n}}\n")

    assert expected == role_facts.kubeadm_gates(tmp_path)


def test_each_difference_names_its_upstream_file(tmp_path):
    source = '// "must be a closed lid" in a comment\nf("must be an old message")\nf("%q must be a closed lid", x)\n'
    write(tmp_path, "pkg/apis/lid.go", source)
    write(tmp_path, "pkg/apis/a_test.go", source)
    report = """<testsuite>
      <testcase classname="a.test_tables" name="passed"/>
      <testcase classname="a.test_tables" name="new">
        <failure message="must be an old message; a must be a closed lid"/>
      </testcase>
      <testcase classname="a.test_tables" name="old"><error message="cut">E  must be an old message</error></testcase>
      <testcase classname="a.test_scheduling" name="score"><failure message="1 != 2"/></testcase>
    </testsuite>"""

    found = differences(report, upstream_messages({"k8s.io/kubernetes": tmp_path}), "must be an old message")

    assert [
        'test_tables.py::new\n    "must be a closed lid": k8s.io/kubernetes/pkg/apis/lid.go:3',
        'test_tables.py::old\n    "must be an old message": k8s.io/kubernetes/pkg/apis/lid.go:2',
        "test_scheduling.py::score\n    1 != 2: k8s.io/kubernetes/pkg/scheduler/framework/plugins/",
    ] == list(found)


def test_the_documentation_gets_the_new_end_of_the_range():
    minor = new_version.NEWEST_MINOR + 1
    documents = new_version.documents(minor)

    assert f"Kubernetes 1.28 to 1.{minor}" in documents[new_version.ROOT / "docs/gate_coverage.md"]
    assert f"V(1.28) to V(1.{minor})" in documents[new_version.ROOT / "plugins/doc_fragments/manifests.py"]
    assert "most of 1.28 to 1.32" in documents[new_version.ROOT / "docs/support.md"]

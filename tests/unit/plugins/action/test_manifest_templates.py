# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options `template` and `values` of the action `manifest`."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.action import manifest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import FORMATS
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.k8s_options import INSTEAD_OF_HELM
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.options import DETAILS, GATE_ARGUMENT_SPEC
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.conftest import (  # noqa: F401
    builders,
    path_with_builders,
)

SECRET = "correct-horse"
POD = """{% for line in range(3) %}
# a comment
{% endfor %}
{# Rendering drops these two lines. #}
{# So the line of the mistake shifts. #}
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
    - {name: c, image: "app:1", args: ["{{ password }}"], imagePullPolicy: Sometimes}
"""
VALID = "apiVersion: v1\nkind: Pod\nspec:\n  containers: [{name: c, image: i}]\nmetadata:\n  name: NAME\n"
CHART = {
    "chart/Chart.yaml": "{apiVersion: v2, name: demo, version: 1.0.0}",
    "chart/values.yaml": "{first: a, second: a}",
    "chart/templates/pod.yaml": VALID.replace("NAME", "{{ .Values.first }}-{{ .Values.second }}"),
    "prod.yml": "{first: file, second: file}",
}


@pytest.fixture
def gate(controller, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(files, **options):
        for name, content in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(content, encoding="utf-8")
        variables = {"app": "web", "password": SECRET, "pin": 73519864, "ansible_search_path": [str(tmp_path)]}
        return controller.run(manifest, variables, state="gated", **options)

    return run


def names(result):
    assert result["passed"], result["msg"]
    return [each["name"] for each in result["objects"]]


@pytest.mark.parametrize(
    ("name", "entry"),
    [
        ("{{ app }}", "a.j2"),
        ("{{ app }}", ["templates/a.j2"]),
        ("{% include 'name.txt' %}", [{"path": "a.j2", "newline_sequence": "\r\n"}]),
        ("[[ app ]]", {"path": "a.j2", "variable_start_string": "[[", "variable_end_string": "]]"}),
        ("<% include 'name.txt' %>", {"path": "a.j2", "block_start_string": "<%", "block_end_string": "%>"}),
        ("\n\t{% if true %}    {{ app }}{% endif %}", {"path": "a.j2", "lstrip_blocks": "yes"}),
    ],
)
def test_a_template_has_the_forms_of_kubernetes_core(gate, name, entry):
    files = {"templates/a.j2": VALID.replace("NAME", name), "templates/name.txt": "{{ app }}"}

    assert ["web"] == names(gate(files, template=entry))


def test_templates_join_the_other_manifests_and_may_be_empty(gate):
    files = {name: VALID.replace("NAME", name[0]) for name in ("a.yml", "c.j2")}
    files["empty.j2"] = "{% if false %}\na\n{% endif %}\n"
    files["value.j2"] = "{{ lookup('file', 'a.yml') | from_yaml | combine({'metadata': {'name': 'd'} }) }}"

    result = gate(files, src="a.yml", definition=VALID.replace("NAME", "b"), template=["c.j2", "empty.j2", "value.j2"])

    assert ["a", "b", "c", "d"] == names(result)
    assert "template: no object (expected at least one manifest)" == gate({}, template="empty.j2")["msg"]


@pytest.mark.parametrize("report", FORMATS)
def test_each_report_names_the_template_and_quotes_no_rendered_line(gate, controller, report):
    result = gate({"templates/pod.yml.j2": POD}, template="pod.yml.j2", report=[{"format": report, "path": "out"}])

    written = Path("out").read_text(encoding="utf-8")
    assert {"file": "templates/pod.yml.j2", "line": 9, "rendered": True} == result["findings"][0]["source"]
    assert "templates/pod.yml.j2" in written
    assert ('"rendered": true' if report == "json" else "rendered text)") in written
    assert SECRET not in json.dumps([written, result, controller.lines])


@pytest.mark.parametrize("content", ["a: b\n c: d", "password: {{ password }}", "- {{ password }}"])
def test_a_template_that_is_no_manifest_is_an_error_and_is_not_skipped(gate, content):
    result = gate({"a.j2": VALID.replace("NAME", "a"), "b.j2": content}, template=["a.j2", "b.j2"])

    assert [("unreadable", "b.j2")] == [(each["rule"], each["source"]["file"]) for each in result["findings"]]


IN_SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: "
IN_CONTAINER = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: c\n    image: i\n    "


@pytest.mark.parametrize(
    "content",
    [
        IN_SECRET + "{password:{{ password }}}",
        IN_SECRET + "{password: x,{{ password }}!}",
        IN_CONTAINER + "env: [{name: PW, value:{{ password }}}]",
        IN_CONTAINER + "env: [{name: PW={{ password }}}]",
        IN_CONTAINER + "env: [{name: PW, valueFrom: {{ password }}}]",
        IN_CONTAINER + "args: --password={{ password }}",
        IN_CONTAINER + "args: 'a\": {{ password }}'",
        IN_CONTAINER + "args: [--pin, {{ pin }}]",
        IN_CONTAINER + "args: [echo password: {{ password }}]",
        IN_CONTAINER + "imagePullPolicy: {{ password }}",
    ],
)
def test_a_slip_never_shows_the_value_of_a_variable(gate, controller, content):
    reports = [{"format": name, "path": f"out/{name}"} for name in FORMATS]

    result = gate({"a.j2": content}, template="a.j2", report=reports, return_values=DETAILS)

    shown = json.dumps([result, controller.lines, [path.read_text("utf-8") for path in Path("out").iterdir()]])
    assert (False, False) == (SECRET in shown, "73519864" in shown)
    assert content.count("\n") + 1 == result["findings"][0]["source"]["line"]
    assert "(left out)" in result["findings"][0]["field"] + result["findings"][0]["message"]


@pytest.mark.parametrize(
    ("field", "quoted"), [("imagePullPolicy: Sometimes", '"Sometimes"'), ("args: {{ 6 * 7 }}", "42")]
)
def test_a_written_or_a_short_value_is_quoted(gate, field, quoted):
    assert f"value: {quoted}: " in gate({"a.j2": IN_CONTAINER + field}, template="a.j2")["findings"][0]["message"]


def test_no_report_has_a_secret_that_ansible_knows(gate):
    secret = pytest.importorskip("ansible.module_utils.secrets").register_secret("from-a-vault")

    gate({}, definition=f"{IN_CONTAINER}args: --password={secret}", report=["a.json"])

    assert secret not in Path("a.json").read_text("utf-8")
    assert "--password=$REDACTED$" in Path("a.json").read_text("utf-8")


@pytest.mark.parametrize(("second", "passed"), [("'tty': true", True), ("tty: false", False), ("tty: 1", False)])
def test_a_repeated_key_is_an_error_only_if_a_value_is_lost(gate, second, passed):
    result = gate({"a.j2": f"{IN_CONTAINER}tty: true\n    {second}"}, template="a.j2")

    assert passed != any(each["rule"] == "unreadable" for each in result["findings"])


@pytest.mark.parametrize(("value", "lines"), [("!{{ password }}", [5]), ("'!{{ password }}'", []), ("!!str 1", [])])
def test_a_value_that_becomes_a_tag_is_an_error(gate, value, lines):
    result = gate({"a.j2": f"{IN_SECRET}\n  password: {value}\n"}, template="a.j2")

    assert lines == [each["source"]["line"] for each in result["findings"]]
    assert SECRET not in json.dumps(result)


def test_no_kustomization_completes_a_template_of_the_role_base(gate):
    incomplete = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {}}}}"

    assert gate({"roles/base/templates/a.j2": incomplete}, template="roles/base/templates/a.j2")["failed"]


def test_all_templates_that_do_not_render_are_named(gate):
    files = {"undefined.j2": "a: {{ nowhere }}", "syntax.j2": "a: {{ app"}
    entries = [*files, "missing.j2", {"src": "a"}, ["a"], {"path": "syntax.j2", "trim_blocks": "often"}]

    problems = gate(files, template=entries)["problems"]

    places = ["template[2]", "template[3].src", "template[3].path", "template[4]", "template[5].trim_blocks"]
    assert [*files, *places] == [problem["place"] for problem in problems]
    assert "'nowhere' is undefined" in problems[0]["found"]


def test_a_report_never_replaces_a_template(gate):
    result = gate({"a.txt": "{# no object today #}"}, definition=VALID, template="a.txt", report=["a.txt"])

    assert ["report[0]"] == [problem["place"] for problem in result["problems"]]


@pytest.mark.usefixtures("builders")
def test_a_template_is_checked_beside_a_chart(gate):
    result = gate({**CHART, "pod.j2": POD}, chart="chart", template="pod.j2")

    assert ("invalid", "pod.j2", 9, True) == (result["findings"][0]["rule"], *result["findings"][0]["source"].values())


@pytest.mark.usefixtures("builders")
@pytest.mark.parametrize(
    ("values", "name"),
    [
        ({"second": "map"}, "a-map"),
        ("prod.yml", "file-file"),
        (["prod.yml", {"second": "early"}, {"second": "late"}], "file-late"),
    ],
)
def test_values_are_files_and_mappings(gate, values, name):
    assert [name] == names(gate(CHART, chart="chart", values=values))


def test_values_in_an_order_that_would_mislead_are_refused(gate):
    problems = gate(CHART, chart="chart", values=[{"first": "map"}, "prod.yml", ["prod.yml"]])["problems"]

    found = [(problem["place"], problem["found"]) for problem in problems]
    assert [("values[1]", "a file after a mapping"), ("values[2]", "a list")] == found


def test_a_helm_task_gets_what_to_write_instead(gate):
    options = {"name": "a", "release_values": {"password": SECRET}, "set_values": [{"value": f"a={SECRET}"}]}

    result = gate({}, chart_ref="example/shop", **options)

    advice = [problem["expected"].split()[0] for problem in result["problems"]]
    assert ["chart,", "release_name", "values,", "strings"] == advice
    assert SECRET not in json.dumps(result)


def test_each_option_of_the_helm_module_is_accepted_or_explained():
    module = pytest.importorskip("ansible_collections.kubernetes.core.plugins.modules.helm", exc_type=ImportError)

    def all_names(specs):
        return {name for option, spec in specs.items() for name in (option, *spec.get("aliases", ()))}

    assert all_names(module.argument_spec()) - all_names(GATE_ARGUMENT_SPEC) == set(INSTEAD_OF_HELM)

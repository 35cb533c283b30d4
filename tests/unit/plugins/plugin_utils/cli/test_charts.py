# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Charts, rendered with the real helm."""

from __future__ import annotations

import json

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: web
      resources:
        {{- toYaml .Values.resources | nindent 8 }}
"""
CHART = {
    "app/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}",
    "app/values.yaml": "resources: {limits: {cpu: 1}}",
    "app/templates/pod.yaml": POD,
    "large.yaml": "resources: {requests: {cpu: 2}}",
}


def test_values_change_the_release(kubectl_gate):
    assert [0, 1] == [kubectl_gate(each, CHART)[0] for each in ("--chart app", "--chart app --values large.yaml")]


def test_a_chart_gets_the_version_apis_and_namespace_of_the_cluster(kubectl_gate):
    name = """{{ .Release.Namespace }}-{{ .Capabilities.KubeVersion.Minor }}
        {{- range list "policy/v1/PodDisruptionBudget" "resource.k8s.io/v1/DeviceClass" "example.com/v1/Thing" -}}
        -{{ $.Capabilities.APIVersions.Has . }}{{ end }}"""
    crd = {"group": "example.com", "names": {"kind": "Thing"}, "versions": [{"name": "v1", "served": True}]}
    files = {
        **CHART,
        "app/templates/pod.yaml": POD.replace("web", name, 1),
        "cluster.json": json.dumps({"kind": "CustomResourceDefinition", "spec": crd}),
        "nodes.json": json.dumps({"kind": "Node", "metadata": {"name": "a"}}),
    }

    _code, output, errors = kubectl_gate(
        "--chart app -n shop --kubernetes-version 1.33 --snapshot *.json -o json", files
    )

    assert "" == errors
    assert ["shop-33-true-false-true"] == [each["name"] for each in json.loads(output)["objects"]]

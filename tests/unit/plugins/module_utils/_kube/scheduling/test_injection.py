# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next pods get what admission has added to the running ones."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.injection import Injection
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot

WEB, PROXY = {"name": "web", "image": "web:1"}, {"name": "proxy", "image": "proxy:1"}
GPU = {**WEB, "resources": {"limits": {"example.com/gpu": 1}}}
SPOT, FOR_GPU = {"key": "spot"}, {"key": "example.com/gpu", "operator": "Exists", "effect": "NoSchedule"}
PLAIN = {"containers": [WEB]}
INJECTED = {"containers": [WEB, PROXY], "nodeSelector": {"pool": "a"}, "tolerations": [SPOT]}


def stateful_set(spec, name="web", labels=None):
    template = {"metadata": {"labels": labels or {}}, "spec": spec}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": {"template": template}}


def next_spec(stored, pods, manifest):
    snapshot = Snapshot([stateful_set(stored)])
    metadata = {"ownerReferences": [{"kind": "StatefulSet", "name": "web"}]}
    snapshot.replaced["StatefulSet", "default", "web"] = [{"metadata": metadata, "spec": each} for each in pods]
    (template,) = pod_templates(manifest)
    return Injection(snapshot).spec_of(template)


@pytest.mark.parametrize(
    ("expected", "stored", "pods"),
    [
        pytest.param(INJECTED, PLAIN, [INJECTED, INJECTED], id="all pods have it"),
        pytest.param(PLAIN, PLAIN, [INJECTED, PLAIN], id="one pod lacks it"),
        pytest.param(PLAIN, INJECTED, [INJECTED], id="the release removes it from the template"),
        pytest.param(PLAIN, {"containers": [{**WEB, "image": "web:2"}]}, [INJECTED], id="the pods are outdated"),
    ],
)
def test_additions(expected, stored, pods):
    assert expected == next_spec(stored, pods, stateful_set(PLAIN))


def test_the_release_turns_injection_off():
    assert PLAIN == next_spec(PLAIN, [INJECTED], stateful_set(PLAIN, labels={"sidecar.istio.io/inject": "false"}))


@pytest.mark.parametrize(("expected", "written"), [([FOR_GPU], []), (None, [FOR_GPU])])
def test_another_workload_shows_that_extended_resources_are_tolerated(expected, written):
    stored, pod = {"containers": [GPU], "tolerations": written}, {"containers": [GPU], "tolerations": [FOR_GPU]}

    assert expected == next_spec(stored, [pod], stateful_set({"containers": [GPU]}, "new")).get("tolerations")

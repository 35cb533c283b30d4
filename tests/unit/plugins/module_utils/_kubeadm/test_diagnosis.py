# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One cause for each way in which kubeadm fails; the lines are those of kubeadm and kubelet 1.37."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.diagnosis import (
    Evidence,
    KubeadmFailure,
    diagnose,
    unrecoverable,
)

RUNNING = {"ActiveState": "active", "SubState": "running", "NRestarts": "0", "ExecMainStatus": "0"}
CRASHING = {"ActiveState": "activating", "SubState": "auto-restart", "NRestarts": "4", "ExecMainStatus": "1"}
ENDPOINT = "api.k8s.example.com"


def evidence(*output, started=True, kubelet=None, journal=(), pods=None, endpoint=""):
    return Evidence(output, started, kubelet or RUNNING, journal, pods or {}, ENDPOINT, endpoint)


UNHEALTHY = "error: error execution phase kubelet-start: the kubelet is not healthy after 2m0s"
NO_ROUTE = (
    "error: error execution phase preflight: couldn't validate the identity of the API Server: "
    'failed to request the cluster-info ConfigMap: Get "https://api.k8s.example.com:8443/api/v1/namespaces/'
    'kube-public/configmaps/cluster-info?timeout=10s": dial tcp 172.19.170.100:8443: connect: no route to host'
)
PULL = (
    'E1130 17:41:02.114213    2201 pod_workers.go:1324] "Error syncing pod, skipping" err="failed to '
    '\\"StartContainer\\" for \\"kube-apiserver\\" with ErrImagePull: \\"failed to pull image '
    '\\\\\\"registry.k8s.io/kube-apiserver:v1.37.2\\\\\\": dial tcp: lookup registry.k8s.io: no such host\\"" '
    'pod="kube-system/kube-apiserver-master-1"'
)
WRONG_NAME = (
    'error: Get "https://10.0.0.9:8443/healthz": tls: failed to verify certificate: x509: '
    "certificate is valid for 10.96.0.1, 172.19.170.183, not 10.0.0.9"
)
NO_TOKEN = (
    "error: error execution phase preflight: couldn't validate the identity of the API Server: could not find "
    'a JWS signature in the cluster-info ConfigMap for token ID "abcdef"'
)
NO_API = 'E1130 10:00:00.1 7 event.go:368] "Unable to write event" err="dial tcp 10.0.0.1:6443: connection refused"'
CGROUP = (
    'E1130 17:43:10.000001     911 run.go:72] "command failed" err="failed to run Kubelet: kubelet is configured '
    'to not run on a host using cgroup v1"'
)

RUNTIME_ERROR = (
    'E1130 22:33:49.503244    6078 remote_runtime.go:325] "RunPodSandbox from runtime service failed" err="rpc error: '
    'code = Unknown desc = failed to start sandbox \\"ec59\\": failed to create containerd task: failed to create shim '
    'task: OCI runtime create failed: unknown version specified"'
)

CASES = {
    "kubelet crash loop": (
        evidence(UNHEALTHY, kubelet=CRASHING, journal=["I1130 starting", CGROUP, CGROUP, NO_API]),
        KubeadmFailure(
            "the kubelet keeps crashing (5 times): failed to run Kubelet: kubelet is configured to not run "
            "on a host using cgroup v1",
            "kubelet",
            ["failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1"],
        ),
    ),
    "OCI runtime error": (
        evidence("error: error execution phase wait-control-plane: connection refused", journal=[RUNTIME_ERROR]),
        KubeadmFailure(
            "the container runtime cannot start containers: OCI runtime create failed: unknown version specified",
            "kubelet",
            [RUNTIME_ERROR],
        ),
    ),
    "the kubelet cannot pull an image": (
        evidence("[wait-control-plane] Waiting", journal=["I1130 starting", PULL]),
        KubeadmFailure(
            "the image registry.k8s.io/kube-apiserver:v1.37.2 is not on the host and cannot be pulled "
            "(expected it in containerd's namespace k8s.io, or in a reachable registry)",
            "kubelet",
            [PULL],
        ),
    ),
    "kubeadm cannot pull an image": (
        evidence(
            "[preflight] Some fatal errors occurred:",
            "\t[ERROR ImagePull]: failed to pull image registry.k8s.io/etcd:3.7.0-0: failed to resolve image",
        ),
        KubeadmFailure(
            "the image registry.k8s.io/etcd:3.7.0-0 is not on the host and cannot be pulled "
            "(expected it in containerd's namespace k8s.io, or in a reachable registry)",
            "kubeadm",
            ["\t[ERROR ImagePull]: failed to pull image registry.k8s.io/etcd:3.7.0-0: failed to resolve image"],
        ),
    ),
    "missing SAN": (
        evidence(WRONG_NAME),
        KubeadmFailure(
            "the API server certificate is not valid for 10.0.0.9 (only for 10.96.0.1, 172.19.170.183): "
            "restore the original kube_ha_name and kube_ha_address, or renew the certificate",
            "kubeadm",
            [WRONG_NAME],
        ),
    ),
    "expired token": (
        evidence(NO_TOKEN),
        KubeadmFailure(
            "the cluster has not accepted the bootstrap token; repeat the run to get a new one, "
            "and run quorum.kube.status if that fails too",
            "kubeadm",
            [NO_TOKEN],
        ),
    ),
    "all preflight errors": (
        evidence("[ERROR NumCPU]: the number of available CPUs 1 is less than 2", "\t[ERROR Swap]: swap is on"),
        KubeadmFailure(
            "preflight checks failed: the number of available CPUs 1 is less than 2 [NumCPU]; swap is on [Swap]",
            "kubeadm",
            ["NumCPU: the number of available CPUs 1 is less than 2", "Swap: swap is on"],
        ),
    ),
    "wrong endpoint address": (
        evidence(NO_ROUTE, endpoint="api.k8s.example.com:8443: No route to host"),
        KubeadmFailure(
            "the API endpoint api.k8s.example.com is unreachable from this host: "
            "api.k8s.example.com:8443: No route to host (expected a load balancer that forwards to an API server)",
            "kubeadm",
            [NO_ROUTE],
        ),
    ),
    "unreachable etcd": (
        evidence(
            "error: kube-apiserver check failed at https://172.19.170.183:6443/livez: context deadline exceeded",
            pods={"kube-apiserver": ["I1130 starting", "F1130 17:44:01.1 1 instance.go:232] Error creating leases"]},
        ),
        KubeadmFailure(
            "kubeadm has timed out; the last error in the log of kube-apiserver is: "
            "F1130 17:44:01.1 1 instance.go:232] Error creating leases",
            "kube-apiserver",
            ["I1130 starting", "F1130 17:44:01.1 1 instance.go:232] Error creating leases"],
        ),
    ),
    "unknown error": (
        evidence("[init] Using Kubernetes version: v1.37.2", "error: cannot do that", "To see the stack trace …"),
        KubeadmFailure(
            "kubeadm failed: error: cannot do that",
            "kubeadm",
            ["[init] Using Kubernetes version: v1.37.2", "error: cannot do that", "To see the stack trace …"],
        ),
    ),
    "no output": (evidence(), KubeadmFailure("kubeadm failed: no output", "kubeadm", [])),
}


@pytest.mark.parametrize(("observed", "expected"), CASES.values(), ids=CASES.keys())
def test_each_failure_has_one_cause_and_its_log(observed, expected):
    assert expected == diagnose(observed)


def test_waiting_ends_when_kubelet_crashes_or_an_image_is_missing():
    crashing = evidence(kubelet=CRASHING, journal=[CGROUP])
    missing = evidence(journal=[PULL])

    assert ["kubelet", "kubelet"] == [unrecoverable(crashing).log_name, unrecoverable(missing).log_name]


@pytest.mark.parametrize(
    "observed",
    [
        evidence("[certs] Generating"),
        evidence(started=False, kubelet=CRASHING, journal=[CGROUP]),
        evidence(kubelet={**RUNNING, "NRestarts": "4"}),
        evidence(kubelet={**CRASHING, "NRestarts": "1"}),
        evidence(kubelet={**CRASHING, "ActiveState": "inactive", "SubState": "dead", "ExecMainStatus": "0"}),
        evidence(kubelet={}),
    ],
    ids=[
        "no error",
        "kubeadm has not started kubelet yet",
        "kubelet runs again",
        "one restart",
        "kubeadm has stopped it and starts it again",
        "no systemd",
    ],
)
def test_waiting_continues_while_kubeadm_can_succeed(observed):
    assert unrecoverable(observed) is None


def test_an_endpoint_that_accepts_connections_is_not_called_unreachable():
    assert "now, but a request of kubeadm has failed: no route to host" in diagnose(evidence(NO_ROUTE)).cause

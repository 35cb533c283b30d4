# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Differences in validation between Kubernetes versions."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.feature_gates import GATES
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    CHANGES,
    NEWEST_MINOR,
    OLDEST_MINOR,
    parse_feature_gates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation import validator
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.pod_security.policy import Policy
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.validation import table_cases

KEY = (
    "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric "
    "character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is "
    "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
)


def pod(**spec: Any) -> dict[str, Any]:
    containers = [{"name": "a", "image": "b"}]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": {"containers": containers, **spec}}


def lines(value: dict[str, Any], version: str, gates: dict[str, bool] | None = None) -> list[str]:
    return table_cases.lines(value, parse_feature_gates(version, gates))


def terms(*expressions: Any) -> dict[str, Any]:
    required = {"nodeSelectorTerms": [{"matchExpressions": list(expressions)}]}
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}


VALUE_PATH = (
    "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]"
    ".matchExpressions[0].values[0]"
)
LONG = pod(nodeSelector={"n" * 64: "x"})
SIDECAR = pod(initContainers=[{"name": "s", "image": "b", "restartPolicy": "Sometimes"}])
GREATER = pod(tolerations=[{"key": "a", "operator": "Gt", "value": "1"}])
GPU = pod(containers=[{"name": "a", "image": "b", "resources": {"limits": {"gpu": "1"}, "requests": {"gpu": "1"}}}])
SPREAD = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}
MERGED = pod(
    topologySpreadConstraints=[{**SPREAD, "labelSelector": {"matchLabels": {"a": "b"}}, "matchLabelKeys": ["a"]}]
)
MERGED["metadata"]["labels"] = {"a": "b"}
OWNED = pod()
OWNED["metadata"]["ownerReferences"] = [{"apiVersion": "v1", "kind": "", "name": "n", "uid": "u"}]

TWICE = "exists in both matchLabelKeys and labelSelector"
RESTART = 'spec.initContainers[0].restartPolicy: Unsupported value: "Sometimes": supported values: '
OPERATOR = 'spec.tolerations[0].operator: Unsupported value: "Gt": supported values: '

ROWS = [
    (
        "lengths in characters",
        LONG,
        "1.34",
        [f'spec.nodeSelector: Invalid value: "{"n" * 64}": name part must be no more than 63 characters'],
    ),
    (
        "lengths in bytes",
        LONG,
        "1.35",
        [f'spec.nodeSelector: Invalid value: "{"n" * 64}": name part must be no more than 63 bytes'],
    ),
    (
        "sidecars only always",
        SIDECAR,
        "1.33",
        [RESTART + '"Always"'],
    ),
    (
        "three restart policies",
        SIDECAR,
        "1.36",
        [RESTART + '"Always", "Never", "OnFailure"'],
    ),
    ("no sidecars", SIDECAR, "1.28", []),
    (
        "Gt is unknown",
        GREATER,
        "1.34",
        [OPERATOR + '"Equal", "Exists"'],
    ),
    (
        "Gt is known but off",
        GREATER,
        "1.35",
        [OPERATOR + '"Equal", "Exists", "Lt", "Gt"'],
    ),
    (
        "a merged label key stands at the list",
        MERGED,
        "1.34",
        [f'spec.topologySpreadConstraints[0][0]: Invalid value: "a": {TWICE}'],
    ),
    (
        "a label key stands at its own place",
        MERGED,
        "1.33",
        [f'spec.topologySpreadConstraints[0].matchLabelKeys[0]: Invalid value: "a": {TWICE}'],
    ),
    ("owners without an index", OWNED, "1.36", ['metadata.ownerReferences.kind: Invalid value: "": must not be empty']),
    ("owners with their index", OWNED, "1.37", ["metadata.ownerReferences[0].kind: Required value: must not be empty"]),
    ("no pod level before its gate", pod(resources={"limits": {"gpu": "1"}}), "1.33", []),
]


@pytest.mark.parametrize(("title", "value", "version", "expected"), ROWS, ids=[f"{row[2]}: {row[0]}" for row in ROWS])
def test_versions_differ(title: str, value: dict[str, Any], version: str, expected: list[str]) -> None:
    assert expected == lines(value, version)


def test_names_of_resources_were_not_quoted() -> None:
    path = "spec.containers[0].resources.limits[gpu]: Invalid value: "
    text = "must be a standard resource type or fully qualified"

    assert f"{path}gpu: {text}" == lines(GPU, "1.33")[0]
    assert f'{path}"gpu": {text}' == lines(GPU, "1.34")[0]


def test_a_feature_gate_enables_numeric_tolerations() -> None:
    gates = {"TaintTolerationComparisonOperators": True}
    wrong = pod(tolerations=[{"key": "a", "operator": "Gt", "value": "09"}])

    assert [] == lines(GREATER, "1.37", gates)
    assert [
        'spec.tolerations[0].value: Invalid value: "09": must be a valid decimal integer in canonical form'
    ] == lines(wrong, "1.37", gates)


def test_the_label_key_message_of_older_versions() -> None:
    value = pod(nodeSelector={"a/b/c": "x"})
    tail = KEY[len("name part ") :] + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"

    assert [f'spec.nodeSelector: Invalid value: "a/b/c": a qualified name {tail}'] == lines(value, "1.34")
    assert [f'spec.nodeSelector: Invalid value: "a/b/c": a valid label key {tail}'] == lines(value, "1.35")


@pytest.mark.parametrize("minor", range(OLDEST_MINOR, NEWEST_MINOR + 1))
def test_every_version_accepts_a_plain_pod(minor: int) -> None:
    """The baseline of all other cases."""
    assert [] == lines(pod(), f"1.{minor}")


def workload(kind: str, spec: Any, **more: Any) -> dict[str, Any]:
    template = {"metadata": {"labels": {"a": "b"}}, "spec": spec}
    body = {"selector": {"matchLabels": {"a": "b"}}, "template": template, **more}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "w"}, "spec": body}


PLAIN = {"name": "a", "image": "b"}
RESTARTING = {"resizePolicy": [{"resourceName": "cpu", "restartPolicy": "RestartContainer"}]}
RULE = {"action": "Restart", "exitCodes": {"operator": "In", "values": [1]}}
CLAIM = {"metadata": {"name": "c"}, "spec": {"accessModes": ["ReadWriteOnce"]}}
VALUE = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and "
    "end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is "
    "'(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
)
LABEL = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with "
    "an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is "
    "'[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
)
RESIZE = "spec.containers[0].resizePolicy: Invalid value: \"RestartContainer\": must be 'NotRequired' when "
RULES = "spec.containers[0].restartPolicyRules: "
SLEEP = (
    "spec.containers[0].lifecycle.preStop.sleep: Invalid value: 0: must be greater than 0 and less than "
    "terminationGracePeriodSeconds (30)"
)
SHARED = "Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled"
EMPTY = "value must be empty when `operator` is 'Exists'"
OLD_LABEL = (
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, "
    "and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is "
    "'[a-z]([-a-z0-9]*[a-z0-9])?')"
)
TOLERATED = {"tolerations": [{"key": "a", "operator": "Has"}]}
HAS = 'operator: Unsupported value: "Has": supported values: "Equal", "Exists"'
ONLY = "when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, "
ONLY += "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"


def other(version: str, kind: str, name: str = "a", **fields: Any) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


FROM = [
    (
        "empty fields of owners have no detail",
        38,
        OWNED,
        ["metadata.ownerReferences[0].kind: Required value: must not be empty"],
        ["metadata.ownerReferences[0].kind: Required value"],
    ),
    (
        "pods have a network mode",
        38,
        pod(podNetwork="Isolated"),
        [],
        ["spec.podNetwork: Forbidden: the NetworkIsolatedPods feature gate is disabled"],
    ),
    (
        "quotas count by the attributes of volumes",
        33,
        other("v1", "ResourceQuota", spec={"scopes": ["VolumeAttributesClass"]}),
        ['spec.scopes: Invalid value: ["VolumeAttributesClass"]: unsupported scope'],
        [],
    ),
    (
        "a selector of scopes says Exists",
        31,
        other(
            "v1",
            "ResourceQuota",
            spec={"scopeSelector": {"matchExpressions": [{"scopeName": "BestEffort", "operator": "DoesNotExist"}]}},
        ),
        [f"spec.scopeSelector.matchExpressions.operator: Invalid value: \"DoesNotExist\": must be 'Exist' {ONLY}"],
        [f"spec.scopeSelector.matchExpressions.operator: Invalid value: \"DoesNotExist\": must be 'Exists' {ONLY}"],
    ),
    (
        "a runtime class needs a handler",
        36,
        other("node.k8s.io/v1", "RuntimeClass"),
        [f'handler: Invalid value: "": {LABEL}'],
        ["handler: Required value"],
    ),
    (
        "tolerations of a runtime class are at their path",
        35,
        other("node.k8s.io/v1", "RuntimeClass", handler="a", scheduling=TOLERATED),
        [f"scheduling.tolerations.tolerations[0].{HAS}"],
        [f"scheduling.tolerations[0].{HAS}"],
    ),
    (
        "the name of a service can begin with a digit",
        36,
        other("v1", "Service", "1a", spec={"ports": [{"port": 80}]}),
        [
            f'metadata.name: Invalid value: "1a": {OLD_LABEL}',
        ],
        [],
    ),
    (
        "an image volume of a template needs a reference",
        37,
        workload("Deployment", {"containers": [PLAIN], "volumes": [{"name": "v", "image": {}}]}),
        [],
        ["spec.template.spec.volumes[0].image.reference: Required value"],
    ),
    (
        "shareProcessNamespace errors are under spec",
        37,
        pod(hostPID=True, shareProcessNamespace=True),
        [f"spec.securityContext.shareProcessNamespace: {SHARED}"],
        [f"spec.shareProcessNamespace: {SHARED}"],
    ),
    (
        "policies of resizes name the pod",
        36,
        pod(restartPolicy="Never", containers=[{**PLAIN, **RESTARTING}]),
        [f"{RESIZE}`restartPolicy` is 'Never'"],
        [f"{RESIZE}pod `restartPolicy` is 'Never'"],
    ),
    (
        "a resize does not restart init containers",
        36,
        pod(initContainers=[{**PLAIN, "name": "i", **RESTARTING}]),
        [],
        [
            (
                'spec.initContainers[0].resizePolicy[0].restartPolicy: Invalid value: "RestartContainer": must not be '
                "set to 'RestartContainer' for non-sidecar initContainers"
            )
        ],
    ),
    (
        "rules of restarts are counted",
        36,
        pod(containers=[{**PLAIN, "restartPolicy": "Never", "restartPolicyRules": [RULE] * 21}]),
        [f"{RULES}Too long: may not be more than 20 bytes"],
        [f"{RULES}Too many: 21: must have at most 20 items"],
    ),
    (
        "zero sleep errors name the feature gate",
        32,
        pod(containers=[{**PLAIN, "lifecycle": {"preStop": {"sleep": {"seconds": 0}}}}]),
        [SLEEP],
        [f"{SLEEP}. Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep."],
    ),
    (
        "names of a StatefulSet's service are looked at",
        33,
        workload("StatefulSet", {"containers": [PLAIN]}, serviceName="A_b"),
        [],
        [f'spec.serviceName: Invalid value: "A_b": {LABEL}'],
    ),
    (
        "claims of a StatefulSet are looked at",
        34,
        workload("StatefulSet", {"containers": [PLAIN]}, serviceName="a", volumeClaimTemplates=[CLAIM]),
        [],
        ["spec.volumeClaimTemplates[0].spec.resources[storage]: Required value"],
    ),
    (
        "the template of a StatefulSet is looked at",
        34,
        workload("StatefulSet", {"containers": [{"name": "a"}]}, serviceName="a"),
        [],
        ["spec.template.spec.containers[0].image: Required value"],
    ),
    (
        "a toleration of any value shows its value alone",
        32,
        pod(tolerations=[{"key": "a", "operator": "Exists", "value": "x"}]),
        [
            (
                'spec.tolerations[0].operator: Invalid value: core.Toleration{Key:"a", Operator:"Exists", Value:"x", '
                f'Effect:"", TolerationSeconds:(*int64)(nil)}}: {EMPTY}'
            )
        ],
        [f'spec.tolerations[0].operator: Invalid value: "x": {EMPTY}'],
    ),
    (
        "AppArmor has fields",
        30,
        pod(securityContext={"appArmorProfile": {"type": "X"}}),
        [],
        [
            (
                'spec.securityContext.appArmorProfile.type: Unsupported value: "X": supported values: "Localhost", '
                '"RuntimeDefault", "Unconfined"'
            )
        ],
    ),
    (
        "values of required node affinity are looked at",
        32,
        pod(affinity=terms({"key": "zone", "operator": "In", "values": ["-x"]})),
        [],
        [f'{VALUE_PATH}: Invalid value: "-x": {VALUE}'],
    ),
]


@pytest.mark.parametrize(("title", "minor", "value", "before", "since"), FROM, ids=[row[0] for row in FROM])
def test_an_error_changes_in_one_version(
    title: str, minor: int, value: dict[str, Any], before: list[str], since: list[str]
) -> None:
    gates = {"ContainerRestartRules": True} if RULES in "".join(since) else None

    assert [before, since] == [lines(value, f"1.{each}", gates) for each in (minor - 1, minor)]


def test_pod_level_hugepages_start_in_1_33() -> None:
    value = pod(
        containers=[{**PLAIN, "resources": {"requests": {"cpu": "1"}}}],
        resources={"limits": {"hugepages-2Mi": "2Mi", "cpu": "1"}},
    )
    raised = 'spec.resources.limits[hugepages-2Mi]: Unsupported value: hugepages-2Mi: supported values: "cpu", "memory"'

    assert [[raised], []] == [lines(value, version, {"PodLevelResources": True}) for version in ("1.32", "1.33")]


def test_toleration_values_beyond_64_bits_report_the_go_error() -> None:
    found = pod(tolerations=[{"key": "a", "operator": "Lt", "value": "9223372036854775808"}])

    assert [
        (
            'spec.tolerations[0].value: Invalid value: "9223372036854775808": strconv.ParseInt: parsing '
            '"9223372036854775808": value out of range'
        )
    ] == lines(found, "1.37", {"TaintTolerationComparisonOperators": True})


def test_repeated_errors_are_reported_once_from_1_37_on() -> None:
    found = pod(
        containers=[{**PLAIN, "resources": {"requests": {"cpu": "1", "hugepages-2Mi": "64Mi", "example.com/d": "2"}}}]
    )
    line = "spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources"

    assert [[line] * 2, [line]] == [lines(found, version) for version in ("1.36", "1.37")]


@pytest.mark.parametrize(
    ("value", "until"),
    [
        (
            pod(os={"name": "windows"}, hostPID=True, securityContext={"runAsUser": 1}),
            ["spec.hostPID", "spec.securityContext.runAsUser"],
        ),
        (
            {"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": "w"}, "spec": {"replicas": -1}},
            ["spec.replicas", "spec.selector", "spec.template"],
        ),
    ],
    ids=["hosts of Windows pods", "amounts of a ReplicationController"],
)
def test_declarative_errors_come_last_from_1_37_on(value: dict[str, Any], until: list[str]) -> None:
    first, *others = until

    assert [until, [*others, first]] == [
        [line.partition(":")[0] for line in lines(value, version)] for version in ("1.36", "1.37")
    ]


def test_disabled_image_volumes_are_dropped_with_their_mounts() -> None:
    mount = {"name": "files", "mountPath": "/files"}
    found = pod(
        volumes=[{"name": "files", "image": {}}, {"name": "rest", "secret": {}}],
        containers=[{"name": "a", "image": "b", "volumeMounts": [mount, {"name": "rest"}]}],
    )
    later = [
        "spec.volumes[0].image.reference: Required value",
        "spec.volumes[1].secret.secretName: Required value",
        'spec.containers[0].volumeMounts[0].name: Not found: "files"',
        'spec.containers[0].volumeMounts[1].name: Not found: "rest"',
        "spec.containers[0].volumeMounts[1].mountPath: Required value",
    ]
    earlier = [
        "spec.volumes[0].secret.secretName: Required value",
        'spec.containers[0].volumeMounts[0].name: Not found: "rest"',
        "spec.containers[0].volumeMounts[0].mountPath: Required value",
    ]

    assert [earlier, later, later] == [
        lines(found, "1.34"),
        lines(found, "1.35"),
        lines(found, "1.34", {"ImageVolume": True}),
    ]


def test_an_unnamed_csi_driver_is_reported_twice_up_to_1_34() -> None:
    found = pod(volumes=[{"name": "v", "csi": {}}])
    once = "spec.volumes[0].csi.driver: Required value"
    form = (
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start "
        "and end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
        "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
    )

    assert [[once, f'spec.volumes[0].csi.driver: Invalid value: "": {form}'], [once]] == [
        lines(found, version) for version in ("1.34", "1.35")
    ]


def test_disabled_restart_rules_of_ephemeral_containers_are_dropped() -> None:
    debug = {"name": "d", "image": "b", "terminationMessagePolicy": "File", "imagePullPolicy": "Always"}
    found = pod(ephemeralContainers=[{**debug, "restartPolicy": "Never", "restartPolicyRules": []}])
    create = "spec.ephemeralContainers: Forbidden: cannot be set on create"
    restarts = [
        f"spec.ephemeralContainers[0].{field}: Forbidden: cannot be set for an Ephemeral Container"
        for field in ("restartPolicy", "restartPolicyRules")
    ]

    assert [[create], [*restarts, create]] == [lines(found, version) for version in ("1.34", "1.35")]


def test_rules_of_init_containers_need_a_policy_from_1_35_on() -> None:
    rule = {"action": "Restart", "exitCodes": {"operator": "In", "values": [1]}}
    found = pod(initContainers=[{"name": "i", "image": "b", "restartPolicyRules": [rule]}])
    needed = (
        "spec.initContainers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used"
    )

    assert [[], [needed]] == [lines(found, version, {"ContainerRestartRules": True}) for version in ("1.34", "1.35")]


def test_the_restart_of_all_containers_is_listed_from_1_36_on() -> None:
    rule = {"action": "Stop", "exitCodes": {"operator": "In", "values": [1]}}
    found = pod(containers=[{"name": "a", "image": "b", "restartPolicy": "Never", "restartPolicyRules": [rule]}])
    raised = 'spec.containers[0].restartPolicyRules[0].action: Unsupported value: "Stop": supported values: "Restart"'
    gates = {"RestartAllContainersOnContainerExits": True, "NodeDeclaredFeatures": True}

    assert [[raised], [f'{raised}, "RestartAllContainers"']] == [
        lines(found, version, gates) for version in ("1.35", "1.36")
    ]


def test_names_of_replication_controllers_are_measured_in_bytes_from_1_35_on() -> None:
    name = "x" * 254
    template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [PLAIN]}}
    found = {
        "apiVersion": "v1",
        "kind": "ReplicationController",
        "metadata": {"name": name},
        "spec": {"selector": {"a": "b"}, "template": template},
    }

    assert [
        [f'metadata.name: Invalid value: "{name}": must be no more than 253 {unit}'] for unit in ("characters", "bytes")
    ] == [lines(found, version) for version in ("1.34", "1.35")]


@pytest.mark.parametrize("url", ["https://a:b:443", "HTTPS://a:b:443"])
def test_the_port_of_a_webhook_begins_at_the_first_colon_from_1_36_on(url: str) -> None:
    webhook = {"name": "a.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None"}
    webhooks = [{**webhook, "clientConfig": {"url": url}}]
    found = other("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", webhooks=webhooks)
    invalid = (
        f'webhooks[0].clientConfig.url: Required value: url must be a valid URL: parse "{url}": '
        'invalid port ":b:443" after host; desired format: https://host[/path]'
    )

    assert [[], [invalid]] == [lines(found, version) for version in ("1.35", "1.36")]


CGROUPS = {"CgroupOptions": True, "CgroupNamespacesSupport": True}
WRITABLE = {"cgroupOptions": {"mountMode": "ReadWrite"}}
MODE = "spec.containers[0].securityContext.cgroupOptions.mountMode: "
REQUESTS = "spec.containers[0].resources.requests"
PROFILE = {"type": "OCI", "oci": {"ref": f"example.com/a@sha256:{'0' * 64}"}}


@pytest.mark.parametrize(
    ("gates", "value", "expected"),
    [
        (
            CGROUPS,
            pod(hostUsers=False, containers=[{**PLAIN, "hostCgroupNamespace": True, "securityContext": WRITABLE}]),
            [
                (
                    f'{MODE}Invalid value: "ReadWrite": cannot be set to ReadWrite when `hostCgroupNamespace` is true, '
                    "unless `privileged` is true"
                ),
                "spec.containers[0].hostCgroupNamespace: Forbidden: when `hostUsers` is false",
            ],
        ),
        (
            CGROUPS,
            pod(containers=[{**PLAIN, "securityContext": {"cgroupOptions": {"mountMode": "a"}}}]),
            [f'{MODE}Unsupported value: "a": supported values: "ReadOnly", "ReadWrite"'],
        ),
        (
            CGROUPS,
            pod(ephemeralContainers=[{**PLAIN, "name": "e", "hostCgroupNamespace": False}]),
            [
                "spec.ephemeralContainers[0].hostCgroupNamespace: Forbidden: cannot be set for an Ephemeral Container",
                "spec.ephemeralContainers: Forbidden: cannot be set on create",
            ],
        ),
        (
            {"SecurityProfileOCI": True},
            pod(
                securityContext={"seccompProfile": PROFILE},
                containers=[{**PLAIN, "securityContext": {"privileged": True}}],
            ),
            [
                (
                    "spec.containers[0].securityContext.privileged: Forbidden: privileged containers cannot use a "
                    "seccomp profile of type OCI; set a seccompProfile of another type on the container"
                )
            ],
        ),
        (
            {"PerPodPIDLimit": True},
            pod(resources={"limits": {"pids": 100}}),
            ['spec.resources.limits[pids]: Invalid value: "100": pids limit must be between 128 and 16384'],
        ),
        (
            {"WorkloadControlledSwap": True},
            pod(containers=[{**PLAIN, "resources": {"limits": {"swap": "1Gi"}, "requests": {"swap": "2Gi"}}}]),
            [f"{REQUESTS}[swap]: Forbidden: swap may only be specified in limits, not requests"],
        ),
    ],
)
def test_the_alpha_features_of_1_38(gates: dict[str, bool], value: dict[str, Any], expected: list[str]) -> None:
    assert expected == lines(value, "1.38", gates)


def test_huge_amounts_do_not_overflow_in_1_38() -> None:
    limits = {"cpu": 1, "example.com/a": "10P", "hugepages-1Ki": "16E"}
    error = '[hugepages-1Ki]: Invalid value: "16E": 16E is not positive integer multiple of hugepages-1Ki'

    assert [f"spec.containers[0].resources.{kind}{error}" for kind in ("limits", "requests")] == lines(
        pod(containers=[{**PLAIN, "resources": {"limits": limits}}]), "1.38"
    )


def test_pod_security_restricts_cgroups_if_their_feature_gates_are_on() -> None:
    spec = {"containers": [{**PLAIN, "hostCgroupNamespace": True, "securityContext": WRITABLE}]}

    off, on = (
        Policy("restricted").violations({}, spec, parse_feature_gates("1.38", each), False) for each in (None, CGROUPS)
    )

    assert {
        "host namespaces": 'container "a" must not set hostCgroupNamespace=true',
        "cgroupOptions": 'container "a" must not set securityContext.cgroupOptions.mountMode to "ReadWrite"',
    } == dict(on.items() - off.items())


def test_every_feature_gate_and_change_in_the_source_exists() -> None:
    """They are looked up only if a manifest uses the field, so a typo could go unnoticed."""
    source = "".join(path.read_text() for path in Path(validator.__file__).parent.rglob("*.py"))
    gates = set(re.findall(r'(?:gates\.enabled\(\s*|_validate_field\(.*, )"(\w+)"\s*\)', source))
    changes = set(re.findall(r'gates\.has\(\s*"([^"]+)"', source))

    assert gates and changes
    assert set() == gates - set(GATES)
    assert set() == changes - set(CHANGES)

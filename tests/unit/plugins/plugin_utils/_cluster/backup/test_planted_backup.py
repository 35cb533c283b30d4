# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever a planted backup.json contains, the controller accepts it or reports one clear error."""

from __future__ import annotations

import base64
import copy
import json
from contextlib import suppress

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import named_files, restore_config
from ansible_collections.quorum.kube.plugins.module_utils._backup.host.restore import stacked_data_dir
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import checks, plan, repository
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.sources import open_backup
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import shared_keys
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.backup import test_backup_plans as plans

PKI, KEYS = "/etc/kubernetes/pki", shared_keys()
COMPONENT = {
    "extraArgs": [{"name": "encryption-provider-config", "value": f"{PKI}/encryption.yaml"}],
    "extraEnvs": [{"name": "A", "value": "b"}],
    "extraVolumes": [{"name": "log", "hostPath": "/var/log/x", "mountPath": "/log", "pathType": "Directory"}],
    "certSANs": ["api.example.com"],
}
CLUSTER = {**plans.CLUSTER, "apiServer": COMPONENT, "controllerManager": COMPONENT, "scheduler": COMPONENT}
VARIABLES = {"hostvars": {"m1": {"kube_backup_repository": "/repository", "kube_backup_repository_password": "a"}}}


def description(etcd=None, **texts):
    backup = plans.BACKUP._replace(cluster_configuration={**CLUSTER, "etcd": etcd or {"external": {}}})
    files = [
        [f"{PKI}/{name}", 0o600, base64.b64encode(text.encode()).decode()] for name, text in (KEYS | texts).items()
    ]
    return json.loads(json.dumps({"format": 1, "backup": backup._asdict(), "files": files}))


def places(value, path=()):
    if isinstance(value, (dict, list)):
        for key in value if isinstance(value, dict) else range(len(value[:3])):
            yield (*path, key)
            yield from places(value[key], (*path, key))


def changed(document, path, value):
    """Return a copy with another value at the path. `...` removes the value."""
    parent = result = copy.deepcopy(document)
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    if value is ...:
        del parent[path[-1]]
    return result


@pytest.fixture
def restore(monkeypatch):
    """Return a function that takes a backup.json through all steps of a restore that read it."""

    def run(document):
        text = document if isinstance(document, str) else json.dumps(document)
        monkeypatch.setattr(repository, "small_file", lambda *_arguments: text.encode())
        content = open_backup({"topology": plans.TOPOLOGY, "source": "repository:planted"}, VARIABLES, [])[0]
        checks.checked_paths(content, [])
        checks.check_saved_keys(content)
        assert "/var/lib/etcd" == stacked_data_dir(content.backup.cluster_configuration)
        restore_config([{"kind": "ClusterConfiguration", **CLUSTER}], content.backup)
        return plan.describe_restore(content.backup, plans.TOPOLOGY, plans.restore(backup=content.backup))

    return run


@pytest.mark.parametrize("etcd", [{"external": {}}, {"local": {"dataDir": "/var/lib/etcd"}}], ids=["external", "local"])
def test_no_type_in_any_field_raises_another_error(restore, etcd):
    document = description(etcd)
    assert "restore will:" in restore(description())

    for path in places(document):
        for value in (..., None, 1, "x", [[]], {"a": {}}):
            with suppress(InputError):
                restore(changed(document, path, value))


@pytest.mark.parametrize(
    ("path", "value", "expected"),
    [
        (("cluster_configuration", "apiServer"), [1], "cluster_configuration.apiServer: .*a mapping"),
        (("settings", "bootstrap"), "kubeadm\nok: [m1]", "settings.bootstrap: .*one word"),
        (("ca_cert_hash",), "\0", "ca_cert_hash: .*one word"),
        (("nodes",), ["--all"], r"nodes\[0\]: .*the name of a node"),
        (("api_servers",), {"m\n1": "example.com"}, r"api_servers.m\\n1: .*an IP address"),
        (("api_servers",), dict.fromkeys(map(str, range(101)), ""), "api_servers: .*at most 100"),
        (("kubelet_configuration",), {"a": {"__ansible_type": "Date"}}, "kubelet_configuration: .*plain JSON"),
        (("kubelet_configuration",), {"\ud800": 1}, "kubelet_configuration: .*plain JSON"),
        (("kubelet_configuration",), {"a": json.loads("[" * 40 + "]" * 40)}, "kubelet_configuration: .*32 levels"),
    ],
)
def test_the_error_names_the_backup_and_the_field(restore, path, value, expected):
    with pytest.raises(InputError, match=f"^repository:planted: {expected}"):
        restore(changed(description(), ("backup", *path), value))


@pytest.mark.parametrize("value", [None, ...], ids=["null", "missing"])
@pytest.mark.parametrize(
    "path",
    [("scheduler",), *(("apiServer", key) for key in COMPONENT), ("apiServer", "extraArgs", 0, "value")],
    ids=str,
)
def test_a_field_that_kubeadm_does_not_need_can_be_empty(restore, path, value):
    document = changed(description(), ("backup", "cluster_configuration", *path), value)

    assert [] == named_files(document["backup"]["cluster_configuration"], lambda _path: None)
    assert "restore will:" in restore(document)


def test_a_cluster_with_ipv6_and_a_node_without_an_address_is_accepted(restore):
    document = changed(description(), ("backup", "api_servers"), {"m1": "fd00::a", "m2": ""})

    assert "restore will:" in restore(changed(document, ("backup", "settings", "address"), "fd00::100"))


def test_the_error_is_short(restore):
    with pytest.raises(InputError) as error:
        restore(changed(description(), ("backup", "nodes"), [None] * 1000))

    assert 10 == len(error.value.problems)


def test_a_description_that_is_nested_too_deeply_is_refused(restore):
    with pytest.raises(InputError, match="other content"):
        restore("[" * 1_000_000)


def nested_key():
    """Return a key in PKCS #8 that contains one, and so on."""
    der = b"\x30"
    for _level in range(1500):
        der = b"\x02\x01\x00\x30\x00\x04\x82" + len(der).to_bytes(2, "big") + der
        der = b"\x30\x82" + len(der).to_bytes(2, "big") + der
    label = "PRIVATE KEY"
    return f"-----BEGIN {label}-----{base64.b64encode(der).decode()}-----END {label}-----"


@pytest.mark.parametrize(
    ("name", "text"),
    [("ca.key", nested_key()), ("encryption.yaml", "[" * 5000), ("encryption.yaml", "a: 2020-13-45")],
    ids=["nested key", "nested YAML", "invalid date"],
)
def test_a_crafted_key_is_unusable(restore, name, text):
    with pytest.raises(InputError, match=f"{name}: not "):
        restore(description(**{name: text}))


def test_aliases_in_the_encryption_configuration_do_not_fill_the_memory(restore):
    text = f"p: &p {{}}\nr: &r {{providers: [{'*p,' * 2000}]}}\nresources: [{'*r,' * 2000}]"

    with pytest.raises(InputError, match="not an EncryptionConfiguration"):
        restore(description(**{"encryption.yaml": text}))

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host had before a role is there again after its uninstall."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host.reader import certificates
from ansible_collections.quorum.kube.plugins.module_utils._linux.binaries import record_binary
from ansible_collections.quorum.kube.plugins.modules.internal import container_runtime_info, originals
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from jinja2 import Template

KUBECTL, KUBELET = "/usr/local/bin/kubectl", "/usr/local/bin/kubelet"
KUBEADM = {"role": "kubeadm", "unpackaged": True}
KUBEADM_MARK = "/etc/systemd/system/kubelet.service.d/20-quorum-kube.conf"
KEEPALIVED, KEEPALIVED_MARK = "/etc/keepalived/keepalived.conf", "/usr/libexec/keepalived/check_balancer"
LOGIND, OF_THE_KUBELET = "/etc/systemd/logind.conf.d/99-kubelet.conf", "# Kubelet logind override\n[Login]\n"
RUNTIME = {"role": "container_runtime", "unpackaged": True}
# One unit, whose state is the files in /unit.
SYSTEMCTL = """
case $1 in
show)
    [ ! -e unit/loaded ] || echo LoadState=loaded
    [ ! -e unit/active ] || echo ActiveState=active
    [ ! -e unit/enabled ] || echo UnitFileState=enabled ;;
start) [ ! -e broken ] || { echo 'Job failed' >&2; exit 1; }; touch unit/active ;;
enable) touch unit/enabled ;;
stop) rm -f unit/active ;;
disable) rm -f unit/enabled ;;
esac
"""


@pytest.fixture(autouse=True)
def systemctl(host):
    host.add_script("systemctl", SYSTEMCTL)


def set_unit(host, *states):
    for state in ("loaded", *states):
        host.write(f"/unit/{state}", "")


def listing(host):
    """Return all that describes the files in the directories of the roles, and the state of the unit."""
    paths = [path for top in ("/etc", "/opt", "/unit", "/usr/local", "/var") for path in host.file(top).rglob("*")]
    return {
        path: (
            path.readlink() if path.is_symlink() else path.read_bytes(),
            path.lstat().st_mode,
            path.parent.name == "unit" or path.lstat().st_mtime_ns,
        )
        for path in paths
        if not path.is_dir()
    }


def restore(host, **options):
    return host.run_module(originals, state="restored", **options)


def test_a_file_and_a_link_come_back_and_the_files_of_the_role_go(host):
    host.write(KUBECTL, "unpacked by hand", 0o750)
    host.file(KUBELET).symlink_to("/opt/missing")
    before = listing(host)

    assert [KUBECTL, KUBELET] == host.run_module(originals, **KUBEADM)["originals"]
    for path in (KUBECTL, KUBELET, "/usr/local/bin/kubeadm", KUBEADM_MARK):
        host.write(path, "of the role", 0o755)
    record_binary(host, KUBECTL)
    assert not host.run_module(originals, **KUBEADM)["changed"]

    assert [KUBECTL, KUBELET] == restore(host, **KUBEADM, files=[KUBEADM_MARK])["originals"]
    assert before == listing(host)


@pytest.mark.parametrize("had_one", [False, True])
def test_a_binary_that_the_owner_has_installed_since_stays_also_in_a_repeated_run(host, had_one):
    if had_one:
        host.write(KUBECTL, "older")
    set_unit(host, "enabled")
    host.run_module(originals, **KUBEADM)
    host.write(KUBECTL, "of the role")
    record_binary(host, KUBECTL)
    host.write(KUBECTL, "newer")
    host.add_script("systemctl", '[ "$1" != daemon-reload ]')
    assert restore(host, **KUBEADM)["failed"]
    host.add_script("systemctl", SYSTEMCTL)

    restore(host, **KUBEADM)

    older = {"kubectl.before-quorum.kube.old": "older"} if had_one else {}
    assert {"kubectl": "newer", **older} == host.files("/usr/local/bin")
    assert [] == host.glob("/var/lib/quorum.kube/*")
    assert [KUBECTL] == host.run_module(originals, **KUBEADM)["originals"]


@pytest.mark.parametrize(
    ("before", "since", "after"),
    [
        pytest.param("own", None, "own", id="untouched"),
        pytest.param("own", OF_THE_KUBELET, "own", id="replaced by the kubelet"),
        pytest.param(OF_THE_KUBELET, None, OF_THE_KUBELET, id="of an earlier kubelet"),
        pytest.param(None, "own", "own", id="written since"),
        pytest.param(None, OF_THE_KUBELET, None, id="only of the kubelet"),
    ],
)
def test_the_setting_of_logind_goes_only_if_the_kubelet_has_written_it(host, before, since, after):
    if before:
        host.write(LOGIND, before)
    host.run_module(originals, **KUBEADM)
    if since:
        host.write(LOGIND, since)

    restore(host, **KUBEADM, files=[LOGIND])

    assert ({"99-kubelet.conf": after} if after else {}) == host.files(os.path.dirname(LOGIND))


def test_a_record_without_the_setting_of_logind_does_not_take_the_kubelets_for_an_original(host):
    host.write("/var/lib/quorum.kube/kubeadm.originals", '{"paths": {}, "service": null}')
    host.write(LOGIND, OF_THE_KUBELET)

    assert not host.run_module(originals, role="kubeadm")["changed"]
    restore(host, role="kubeadm", files=[LOGIND])

    assert {} == listing(host)


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_a_copy_keeps_its_owner(host):
    host.write(KUBECTL, "")
    os.chown(host.path(KUBECTL), 7, 8)

    host.run_module(originals, **KUBEADM)

    stat = host.file(f"{KUBECTL}.before-quorum.kube").stat()
    assert (7, 8) == (stat.st_uid, stat.st_gid)


def test_a_file_of_an_interrupted_installation_is_not_taken_for_the_hosts_own(host):
    host.run_module(originals, **RUNTIME, programs=["/opt/cni/bin/bridge"])
    host.write("/opt/cni/bin/bridge", "of the role")

    assert [] == host.run_module(originals, **RUNTIME, programs=["/opt/cni/bin/bridge"])["originals"]


def test_a_plugin_that_the_inventory_adds_later_is_kept_and_returns_without_that_variable(host):
    host.write("/opt/cni/bin/macvlan", "unpacked by hand")
    before = listing(host)
    host.run_module(originals, **RUNTIME)

    host.run_module(originals, **RUNTIME, programs=["/opt/cni/bin/macvlan"])
    host.write("/opt/cni/bin/macvlan", "of the role")
    restore(host, **RUNTIME)

    assert before == listing(host)


@pytest.mark.parametrize("states", [(), ("enabled",), ("active",), ("active", "enabled")], ids=str)
def test_the_service_returns_to_its_state(host, states):
    host.write(KEEPALIVED, "a retired VIP")
    set_unit(host, *states)
    before = listing(host)
    host.run_module(originals, role="keepalived")
    host.write(KEEPALIVED, "of the role")
    set_unit(host, "active", "enabled")

    restore(host, role="keepalived", start=True)

    assert (before, []) == (listing(host), host.warnings)


def test_the_links_of_a_unit_whose_package_is_not_purged_stay(host):
    host.write(KEEPALIVED, "its own")
    host.write("/unit/enabled", "")
    before = listing(host)
    host.run_module(originals, role="keepalived")

    restore(host, role="keepalived")

    assert before == listing(host)


def test_a_service_that_does_not_start_fails_the_run_and_a_repeated_one_keeps_the_original(host):
    host.write(KEEPALIVED, "its own")
    set_unit(host, "active")
    before = listing(host)
    host.run_module(originals, role="keepalived")
    host.write(KEEPALIVED, "of the role")
    host.write("/broken", "")

    assert restore(host, role="keepalived")["msg"].startswith("keepalived: systemctl start: Job failed")
    host.remove("/broken")
    restore(host, role="keepalived")

    assert before == listing(host)


def test_the_kubelet_of_an_adopted_node_does_not_start_without_its_cluster(host):
    set_unit(host, "active", "enabled")
    host.run_module(originals, **KUBEADM)

    restore(host, **KUBEADM)

    assert {"loaded", "enabled"} == set(host.files("/unit"))


@pytest.mark.parametrize("mark", [KUBEADM_MARK, "/var/lib/quorum.kube/kubelet.taken"])
def test_a_host_from_before_the_records_needs_no_change_and_loses_all_files_of_the_role(host, mark):
    for path in (KUBECTL, KUBELET, "/etc/systemd/system/kubelet.service", mark):
        host.write(path, "of the role")

    assert not host.run_module(originals, **KUBEADM)["changed"]
    restore(host, **KUBEADM, files=[mark])

    assert {} == listing(host)


def test_a_binary_with_a_record_is_the_roles_own_also_without_another_mark(host):
    host.write(KUBECTL, "of the role")
    record_binary(host, KUBECTL)

    assert [] == host.run_module(originals, **KUBEADM)["originals"]


@pytest.mark.parametrize(("start", "states"), [(False, {"loaded"}), (True, {"loaded", "active", "enabled"})])
def test_a_copy_from_before_the_records_comes_back_but_its_service_starts_only_if_needed(host, start, states):
    host.write(f"{KEEPALIVED}.before-quorum.kube", "its own")
    host.write(KEEPALIVED, "of the role")
    host.write(KEEPALIVED_MARK, "")
    set_unit(host, "active", "enabled")

    restore(host, role="keepalived", start=start)

    assert ({"keepalived.conf": "its own"}, states) == (host.files("/etc/keepalived"), set(host.files("/unit")))
    assert start != ("is stopped; start it if it ran before" in "".join(host.warnings))


def test_a_stored_record_is_read(host):
    stored = '{"paths": {"/etc/keepalived/keepalived.conf": true}, "service": {"enabled": true, "active": false}}'
    host.write("/var/lib/quorum.kube/keepalived.originals", stored)
    host.write(f"{KEEPALIVED}.before-quorum.kube", "its own")
    set_unit(host, "active")

    restore(host, role="keepalived")

    assert ("its own", {"loaded", "enabled"}) == (host.read(KEEPALIVED), set(host.files("/unit")))


def test_a_damaged_record_is_named_and_nothing_is_removed(host):
    host.write(KEEPALIVED, "unknown")
    host.write("/var/lib/quorum.kube/keepalived.originals", "{")

    assert restore(host, role="keepalived")["msg"].startswith("/var/lib/quorum.kube/keepalived.originals: ")
    assert host.exists(KEEPALIVED)


def test_check_mode_names_the_copies_and_changes_nothing(host):
    host.write(KUBECTL, "unpacked by hand")
    before = listing(host)

    assert f"{KUBECTL}.before-quorum.kube\n" == host.run_module(originals, check_mode=True, **KUBEADM)["diff"]["after"]
    assert before == listing(host)

    host.run_module(originals, **KUBEADM)
    kept = listing(host)
    assert [KUBECTL] == restore(host, check_mode=True, **KUBEADM)["originals"]
    assert kept == listing(host)


@pytest.mark.parametrize("had_unit", [False, True])
def test_reset_learns_that_the_images_can_be_those_of_an_earlier_containerd(host, had_unit):
    if had_unit:
        set_unit(host)
    host.run_module(originals, **RUNTIME)

    assert had_unit == host.run_module(container_runtime_info)["had_containerd"]


def test_only_the_logs_and_cni_results_of_pods_go(host):
    variables = yaml.safe_load((Path(__file__).resolve().parents[4] / "roles/kubeadm/vars/main.yml").read_bytes())
    patterns = [Template(pattern).render() for pattern in variables["__kubeadm_pod_files"]]
    for path in (
        "/var/log/pods/lost+found/1",
        "/var/log/pods/my_old_backup/a.log",
        "/var/lib/cni/results/podman-1",
    ):
        host.write(path, "")
    host.write("/var/log/containers/db_of_docker-1.log", "")
    before = listing(host)
    host.write("/var/log/pods/shop_web-1_0b7c1f0e-5d0e-4a53-9a52-0c1f6a3e2b11/web/0.log", "")
    host.write(f"/var/log/pods/kube-system_etcd-m1_{'a1' * 16}/etcd/0.log", "")
    host.write(f"/var/log/containers/web-1_shop_web-{'b2' * 32}.log", "")
    host.write("/var/lib/cni/results/quorum-kube-1-eth0", "")

    restore(host, role="kubeadm", patterns=patterns)

    assert before == listing(host)


@pytest.mark.parametrize(
    ("trace", "counts"),
    [("/etc/etcd/initial.env", True), ("/etc/kubernetes/manifests/kube-apiserver.yaml", True), ("/etc/patroni", False)],
)
def test_the_certificate_of_an_etcd_counts_only_if_the_cluster_can_depend_on_it(host, trace, counts):
    host.write("/etc/etcd/pki/server.crt", certificate())
    host.write(trace, "")

    assert counts == bool(list(certificates(host)))

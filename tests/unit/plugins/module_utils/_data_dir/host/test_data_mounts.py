# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""kube_data_dir never hides data, and never lets the system disk stand in for a missing one."""

from __future__ import annotations

import os
import shutil

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._data_dir.host.state import health_problems
from ansible_collections.quorum.kube.plugins.module_utils._data_dir.mounts import CONTAINERD, ETCD, KUBELET, MOUNTS
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.role_checks import check_role
from ansible_collections.quorum.kube.plugins.modules.internal import data_dir
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error

MOUNTINFO = "/proc/self/mountinfo"
SYSTEM = "1 0 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n"
DISK = "2 1 8:16 / /data rw,nosuid,nodev shared:2 - ext4 /dev/sdb rw,errors=remount-ro\n"
UNITS = {mount.unit: mount for mount in MOUNTS.values()}


def entry(mount):
    return f"3 1 8:16 /kube/{mount.name} {mount.target} rw shared:3 - ext4 /dev/sdb rw\n"


def edit_mounts(host, old, new):
    host.put(MOUNTINFO, host.read(MOUNTINFO).replace(old, new))


def unmount(host, mount):
    edit_mounts(host, entry(mount), "")
    host.units.pop(mount.unit, None)


def add_links(host, mount, unit_file):
    for path in map(host.file, mount.links):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.unlink(missing_ok=True)
        path.symlink_to(host.file(unit_file))


def lose_disk(host):
    for mount in MOUNTS.values():
        unmount(host, mount)
    edit_mounts(host, DISK, "")
    shutil.rmtree(host.path("/data/kube"))


@pytest.fixture
def server(server, monkeypatch):
    """Has an empty disk at /data. A bind mount is only a line in mountinfo, which samefile respects."""

    def systemctl(call):
        verb, mount = call.argv[1], UNITS[call.argv[2]]
        if verb == "enable":
            add_links(server, mount, mount.path)
        elif verb == "stop":
            unmount(server, mount)
        elif entry(mount) not in server.read(MOUNTINFO):
            os.makedirs(server.path(mount.target), exist_ok=True)
            server.put(MOUNTINFO, server.read(MOUNTINFO) + entry(mount))
        return USUAL

    def samefile(source, target):
        root, mount_point = source.removeprefix(server.path("/data")), target.removeprefix(server.root)
        return f" {root} {mount_point} " in server.read(MOUNTINFO)

    monkeypatch.setattr(os.path, "samefile", samefile)
    server.on("^systemctl (enable|start|stop) var-lib-", systemctl)
    server.on("^systemctl show --value", "")
    server.put(MOUNTINFO, SYSTEM + DISK)
    server.put("/etc/fstab", "# /dev/sdc /var/lib/etcd ext4\nUUID=1 /data/ ext4 nofail 0 2\n")
    server.file("/data").mkdir(0o755)
    return server


def set_up(host, path="/data/kube", **options):
    return host.run_module(data_dir, path=path, names=list(MOUNTS), **options)


def remove(host, **options):
    return host.run_module(data_dir, state="absent", **options)


def test_the_services_require_mounts_that_require_the_disk_and_its_data(server):
    assert set_up(server)["changed"]

    lines = [line for line in server.read(ETCD.path).splitlines() if line and line[0] not in "#["]
    assert [
        "Description=Data of etcd in /data/kube/etcd",
        "RequiresMountsFor=/data/kube/etcd",
        "AssertPathIsMountPoint=/data",
        "AssertPathIsDirectory=/data/kube/etcd",
        "Before=etcd.service kubelet.service",
        "What=/data/kube/etcd",
        "Where=/var/lib/etcd",
        "Type=none",
        "Options=bind,nofail,private,shared",
        "WantedBy=multi-user.target",
        "RequiredBy=etcd.service kubelet.service",
    ] == lines
    assert 0o700 == server.file("/data/kube/etcd").stat().st_mode & 0o777
    assert [] == health_problems(server)


def test_a_second_run_changes_nothing_although_the_directories_have_data(server):
    set_up(server)
    server.put("/var/lib/etcd/member/db")
    server.put("/data/kube/etcd/member/db")

    assert (False, []) == (set_up(server)["changed"], server.changes)


def test_check_mode_shows_the_units_and_creates_nothing(server):
    result = set_up(server, check_mode=True)

    assert [CONTAINERD.path, ETCD.path, KUBELET.path] == [diff["after_header"] for diff in result["diff"]]
    assert ([], False) == (server.changes, server.exists("/data/kube"))


def link(host, path, target):
    host.file(target).mkdir(parents=True)
    host.file(path).parent.mkdir(parents=True, exist_ok=True)
    host.file(path).symlink_to(host.file(target))


def use_old_xfs(host):
    edit_mounts(host, "ext4 /dev/sdb", "xfs /dev/sdb")
    host.on("^xfs_info /data", "naming =version 2 bsize=4096 ascii-ci=0, ftype=0")


REFUSALS = {
    "/data/kube is on the system disk": lambda host: edit_mounts(host, DISK, ""),
    "is on the system disk": lambda host: edit_mounts(host, "8:16", "8:1"),
    "on the system disk": lambda host: edit_mounts(host, DISK, DISK + DISK.replace("/data", "/var")),
    "which is tmpfs": lambda host: edit_mounts(host, DISK, DISK + "4 2 0:9 / /data rw - tmpfs  rw\n"),
    "XFS with ftype=0": use_old_xfs,
    "mounted with noexec": lambda host: edit_mounts(host, "nodev", "noexec"),
    "mounted with ro": lambda host: edit_mounts(host, "sdb rw", "sdb ro"),
    "not in /etc/fstab": lambda host: host.put("/etc/fstab", "#UUID=1 /data ext4 nofail\n"),
    "can replace what is in /data": lambda host: host.file("/data").chmod(0o777),
    "replace what is in /data": lambda host: host.file("/data").chmod(0o775),  # Only the group can write.
    "/data/kube/etcd leads to /data/other/etcd": lambda host: link(host, "/data/kube", "/data/other"),
    "/var/lib/kubelet leads to /data/old": lambda host: link(host, "/var/lib/kubelet", "/data/old"),
    "/var/lib/etcd has a mount": lambda host: edit_mounts(host, DISK, DISK + entry(ETCD).replace("/kube/etcd", "/")),
    "/var/lib/kubelet has a mount": lambda host: host.put(KUBELET.path, "[Mount]\nWhat=/dev/sdc\n"),
    "has a mount that is not": lambda host: host.put("/etc/fstab", host.read("/etc/fstab").replace("# ", "")),
    "would hide meta.db in /var/lib/containerd": lambda host: host.put("/var/lib/containerd/meta.db"),
    "would hide .removed-1 in /var/lib/etcd": lambda host: host.put("/var/lib/etcd/.removed-1/member"),
    "/data/kube/etcd contains member": lambda host: host.put("/data/kube/etcd/member/db"),
    "/data/kube/kubelet contains pki": lambda host: host.put("/data/kube/kubelet/pki/key"),
}


@pytest.mark.parametrize("expected", REFUSALS)
def test_preflight_and_the_module_refuse_before_any_change(server, expected):
    REFUSALS[expected](server)

    assert expected in str(check_role(server, "data_dir", {"path": "/data/kube", "mounts": list(MOUNTS)}))
    assert expected in error(set_up(server))
    assert [] == [change for change in server.changes if not change.startswith("xfs_info")]


@pytest.mark.parametrize(
    "path",
    [
        "/data/kube/containerd/meta.db",
        "/data/kube/etcd/.removed-1/member",
        "/data/kube/kubelet/config.json",
        "/var/lib/kubelet/.kubelet-keep",
    ],
)
def test_images_data_that_was_moved_aside_and_the_file_of_a_package_are_accepted(server, path):
    server.put(path)

    assert "" == error(set_up(server))


def test_a_mount_unit_of_the_disk_replaces_its_line_in_fstab(server):
    server.put("/etc/fstab", "")
    server.on("^systemctl show --value /data", "/etc/systemd/system/data.mount\n")

    assert "" == error(set_up(server))


@pytest.mark.parametrize(("path", "found"), [("", "not set"), ("/data/other", "/data/other")])
def test_preflight_refuses_to_change_or_remove_the_variable(server, path, found):
    set_up(server)

    (problem,) = check_role(server, "data_dir", {"path": path, "mounts": []})["problems"]

    assert ["kube_data_dir", found] == problem[:2]
    assert problem[2].startswith("/data/kube, because no run moves the data of a node; restore it, or run remove_node")


def test_a_missing_disk_is_reported_and_gets_no_directories_on_the_system_disk(server):
    set_up(server)
    lose_disk(server)

    assert "kube_data_dir: /data/kube is on the system disk" == error(set_up(server))
    assert not server.exists("/data/kube")
    found = "no mount at /var/lib/containerd, /var/lib/etcd, /var/lib/kubelet, so the services cannot start"
    assert [f"{found}; /data/kube is on the system disk; mount that disk"] == [
        problem.text for problem in health_problems(server)
    ]


def test_an_empty_disk_does_not_stand_in_for_the_lost_one(server):
    set_up(server)
    lose_disk(server)
    server.put(MOUNTINFO, SYSTEM + DISK)

    assert "kube_data_dir: /data/kube/etcd is missing" in error(set_up(server))


@pytest.mark.parametrize("path", [KUBELET.path, KUBELET.links[1]])
@pytest.mark.parametrize("has_rebooted", [False, True])
def test_a_lost_unit_or_link_is_reported_and_repaired(server, path, has_rebooted):
    set_up(server)
    server.put("/data/kube/kubelet/config.yaml")
    server.remove(path)
    if has_rebooted:
        unmount(server, KUBELET)

    assert "run quorum.kube.site" in "".join(problem.text for problem in health_problems(server))
    assert ("", []) == (error(set_up(server)), health_problems(server))


def test_status_sees_that_the_next_boot_would_not_mount_the_disk(server):
    set_up(server)
    server.put("/etc/fstab", "")

    assert ["/data/kube is on /data, which is not in /etc/fstab and has no mount unit; add it to /etc/fstab"] == [
        problem.text for problem in health_problems(server)
    ]


def test_a_line_break_in_the_mount_point_of_a_pod_does_not_break_status(server):
    set_up(server)
    edit_mounts(server, DISK, DISK + "9 3 0:9 / /var/lib/kubelet/pods/a\u2028b\rc rw - tmpfs tmpfs rw\n")

    assert [] == health_problems(server)


@pytest.mark.parametrize("answer", [Fail(), ""], ids=["systemd fails", "systemd mounts nothing"])
def test_a_start_without_a_mount_fails(server, answer):
    server.on("^systemctl start", answer)

    assert "var-lib-containerd.mount" in error(set_up(server))


def test_a_new_mount_gets_the_selinux_label_of_its_usual_path(server):
    server.put("/sys/fs/selinux/enforce", "1")

    set_up(server)

    assert [f"restorecon {mount.target}" for mount in MOUNTS.values()] == [
        call.line for call in server.asked("restorecon")
    ]


def test_a_reset_removes_the_mounts_and_keeps_the_data(server):
    set_up(server)
    server.put("/data/kube/etcd/.removed-1/member")

    assert remove(server)["changed"]

    assert SYSTEM + DISK == server.read(MOUNTINFO)
    assert {} == server.files("/etc/systemd")
    assert ["/data/kube/etcd"] == server.glob("/data/kube/*")
    assert ([], False) == (server.warnings, remove(server)["changed"])


def test_a_reset_keeps_the_mount_of_a_containerd_that_still_runs(server):
    set_up(server)
    server.start_units("containerd.service")

    remove(server)

    assert SYSTEM + DISK + entry(CONTAINERD) == server.read(MOUNTINFO)
    assert server.warnings[0].startswith("/var/lib/containerd stays mounted, because containerd.service still runs")


def test_a_reset_keeps_the_unit_of_a_busy_mount(server):
    set_up(server)
    server.on("^systemctl stop var-lib-kubelet", Fail("target is busy"))

    assert "target is busy" in error(remove(server))
    assert server.exists(KUBELET.path)


def test_a_reset_works_without_the_disk_and_warns(server):
    set_up(server)
    lose_disk(server)

    assert ("", {}) == (error(remove(server)), server.files("/etc/systemd"))
    assert "/data/kube/etcd is not mounted, so the reset has not cleaned it" in server.warnings


@pytest.mark.parametrize("path", [ETCD.path, f"/usr/lib/systemd/system/{ETCD.unit}"])
def test_a_reset_leaves_an_unmanaged_unit(server, path):
    server.put(path, "[Mount]\nWhat=/dev/sdc\n")
    add_links(server, ETCD, path)

    assert (False, []) == (remove(server)["changed"], server.changes)

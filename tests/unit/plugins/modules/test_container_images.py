# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module container_images."""

from __future__ import annotations

import io
import json
import tarfile
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host import images
from ansible_collections.quorum.kube.plugins.modules.internal import container_images

PAUSE = "registry.test/pause:1"
DIGEST = "sha256:" + "a" * 64


def add_ctr(host, images="", on_import="true"):
    host.add_script(
        "ctr", f'case $4 in list) echo REF TYPE DIGEST SIZE; echo "{images}" ;; import) {on_import} ;; esac'
    )


def archive(host, path: str, **files: Any) -> str:
    with tarfile.open(host.path(path), "w") as content:
        for name, value in files.items():
            text = json.dumps(value).encode()
            entry = tarfile.TarInfo(name.replace("_", "."))
            entry.size = len(text)
            content.addfile(entry, io.BytesIO(text))
    return path


def layout(*names: str, digest: str = DIGEST) -> dict[str, Any]:
    notes = [{"io.containerd.image.name": name, "org.opencontainers.image.ref.name": "1"} for name in names]
    return {"manifests": [{"digest": digest, "annotations": note} for note in notes]}


@pytest.mark.parametrize(
    ("current", "imported", "present"),
    [
        pytest.param("", [PAUSE], [], id="containerd has nothing"),
        pytest.param(f"{PAUSE} type {DIGEST} 1\n", [], [PAUSE], id="containerd has it"),
        pytest.param(f"{PAUSE} type sha256:{'b' * 64} 1\n", [PAUSE], [], id="containerd has another digest"),
        pytest.param(f"registry.test/other:1 type {DIGEST} 1\n", [PAUSE], [], id="containerd has it by another name"),
    ],
)
def test_an_archive_is_imported_unless_containerd_has_its_images(host, monkeypatch, current, imported, present):
    monkeypatch.setattr(images, "FLUSH_SECONDS", None)
    path = archive(host, "/pause.tar", index_json=layout(PAUSE))
    add_ctr(host, current)
    host.add_script("sync", "true")

    result = host.run_module(container_images, archives=["/*.tar"])

    imports = [f"ctr --namespace k8s.io images import --local {path}", "sync --file-system /var/lib/containerd"]
    assert {"changed": bool(imported), "imported": imported, "present": present} == result
    assert ["ctr --namespace k8s.io images list", *(imports if imported else [])] == host.calls


def test_the_disk_is_flushed_while_an_import_runs(host):
    path, flushed = archive(host, "/pause.tar", index_json=layout(PAUSE)), host.path("/flushed")
    add_ctr(host, on_import=f"/usr/bin/timeout 30 /bin/sh -c 'until [ -e {flushed} ]; do /bin/sleep 0.1; done'")
    host.add_script("sync", f": >{flushed}")

    assert [PAUSE] == host.run_module(container_images, archives=[path])["imported"]


def test_check_mode_on_a_host_without_containerd_counts_everything_as_missing(host):
    path = archive(host, "/pause.tar", index_json=layout(PAUSE))

    result = host.run_module(container_images, archives=[path], check_mode=True)

    assert {"changed": True, "imported": [PAUSE], "present": []} == result


@pytest.mark.parametrize(
    ("tag", "expected"),
    [
        ("pause:1", "docker.io/library/pause:1"),
        ("group/pause:1", "docker.io/group/pause:1"),
        ("localhost/pause:1", "localhost/pause:1"),
        ("registry.test:5000/pause:1", "registry.test:5000/pause:1"),
    ],
)
def test_names_of_docker_save_are_normalized(host, tag, expected):
    path = archive(host, "/saved.tar", manifest_json=[{"RepoTags": [tag]}])
    add_ctr(host)

    assert [expected] == host.run_module(container_images, archives=[path])["imported"]


@pytest.mark.parametrize("docker_first", [True, False])
def test_the_oci_index_takes_precedence_over_the_docker_manifest(host, docker_first):
    files = [("manifest_json", [{"RepoTags": [PAUSE]}]), ("index_json", layout(PAUSE))]
    path = archive(host, "/both.tar", **dict(files if docker_first else reversed(files)))
    add_ctr(host, f"{PAUSE} type sha256:{'b' * 64} 1\n")

    assert [PAUSE] == host.run_module(container_images, archives=[path])["imported"]


def test_a_failed_import_reports_the_error_of_ctr(host):
    path = archive(host, "/pause.tar", index_json=layout(PAUSE))
    add_ctr(host, on_import="echo ctr: no space left >&2; exit 1")

    result = host.run_module(container_images, archives=[path])

    assert f"{path}: ctr: no space left (expected an archive that ctr can import)" == result["msg"]


def test_missing_and_invalid_archives_are_errors(host):
    add_ctr(host)
    host.write("/text.tar", "no archive")
    nameless = archive(host, "/nameless.img", index_json={"manifests": [{"digest": DIGEST}]})

    missing = host.run_module(container_images, archives=["/nowhere/*.tar", "/nowhere/b.tar"])
    text = host.run_module(container_images, archives=["/text.tar"])
    unnamed = host.run_module(container_images, archives=[nameless])

    assert ["/nowhere/*.tar is not on the host", "/nowhere/b.tar is not on the host"] == [
        problem["found"] for problem in missing["problems"]
    ]
    assert text["msg"].endswith("(expected an archive of container images)")
    assert f"{nameless}: no named image (expected an archive of tagged container images)" == unnamed["msg"]


def test_a_stopped_containerd_is_an_error_except_in_check_mode(host):
    path = archive(host, "/pause.tar", index_json=layout(PAUSE))
    host.add_script("ctr", "echo ctr: cannot access socket >&2", "exit 1")

    assert {"failed": True, "msg": "ctr: cannot access socket"} == host.run_module(container_images, archives=[path])
    assert [PAUSE] == host.run_module(container_images, archives=[path], check_mode=True)["imported"]

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a mirror cannot choose, and what a run says about the rest. tests/offline has the real containerd."""

from __future__ import annotations

import io
import json
import os
from contextlib import suppress
from http.client import HTTPException, HTTPResponse
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host import artifacts
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import (
    Downloads,
    containerd_files,
    parse_mirrors,
)
from ansible_collections.quorum.kube.plugins.module_utils._downloads.pins import PINS
from ansible_collections.quorum.kube.plugins.modules.internal import (
    kubeadm_images,
    kubeadm_upgrade,
    metrics_server,
    registry_mirrors,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._downloads.host import test_download
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import Fail

serve, mirrored, DIGEST = test_download.serve, test_download.mirrored, test_download.DIGEST
IMAGE, PIN = "registry.k8s.io/kube-proxy:v1", f"sha256:{DIGEST}"
PRESET = Downloads(parse_mirrors("daocloud"))
REFERENCE = f"registry.k8s.io/kube-proxy@{PIN}"
PINNED = PRESET._replace(image_digests={IMAGE: PIN})


def test_the_preset_mirrors_no_registry_with_logins():
    assert ["/etc/containerd/certs.d/registry.k8s.io/hosts.toml"] == list(containerd_files(PRESET))


@pytest.mark.parametrize(
    ("registry", "count"), [("ghcr.io", 1), ("_default", 1), ("registry.k8s.io", 0), ("mirror.test", 0)]
)
def test_a_new_mirror_that_can_get_logins_is_one_warning(host, registry, count):
    downloads = Downloads(parse_mirrors({registry: "https://mirror.test"})).as_option()

    for _run in range(2):
        host.run_module(registry_mirrors, downloads=downloads, marker="/marker")

    assert [True] * count == ["kube_mirrors has mirror.test for" in text for text in host.warnings]


@pytest.mark.parametrize("step", [artifacts.check_archive, lambda *args: artifacts.fetch_archive(*args, "/cache")])
@pytest.mark.parametrize("checksum", ["", "sha256:https://github.com/SUMS", PIN])
def test_a_checksum_from_the_mirror_is_a_warning(host, serve, step, checksum):
    mirror = serve(*[DIGEST.encode()] * (checksum != PIN and step is not artifacts.check_archive), b"archive")
    if step is artifacts.check_archive:
        mirror.answers.append(DIGEST.encode())

    step(host, mirrored(mirror), artifacts.host_archive("containerd", "2.9.0", checksum))

    assert [True] * (checksum != PIN) == ["in container_runtime_checksums" in text for text in host.warnings]


def test_a_checksum_file_without_tls_needs_the_variable(host, serve):
    archive = artifacts.host_archive("containerd", "2.9.0", f"sha256:{serve(DIGEST.encode()).url}/SUMS")
    downloads = mirrored(serve(b"archive"))

    with pytest.raises(InputError, match="kube_mirror_allow_http"):
        artifacts.fetch_archive(host, downloads, archive, "/cache")
    assert artifacts.fetch_archive(host, downloads._replace(allow_http=True), archive, "/cache")[1]


@pytest.mark.parametrize(("limit", "free"), [(6, 1000), (1000, 30)])
def test_a_download_stops_at_the_limit_or_before_the_disk_is_full(host, serve, monkeypatch, limit, free):
    monkeypatch.setattr(artifacts, "MAX_ARCHIVE_BYTES", limit)
    monkeypatch.setattr(os, "fstatvfs", lambda _file: SimpleNamespace(f_bavail=free, f_frsize=1))
    archive = artifacts.host_archive("containerd", "2.9.0", PIN)

    with pytest.raises(InputError, match=r"^kube_mirrors: .* it has more than"):
        artifacts.fetch_archive(host, mirrored(serve(b"archive")), archive, "/cache")

    assert {} == host.files("/cache")


def test_a_chunk_with_a_negative_length_does_not_fill_the_memory():
    stream = io.BytesIO(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n-1\r\n" + bytes(16 * 2**20))
    response = HTTPResponse(SimpleNamespace(makefile=lambda _mode: stream))
    response.begin()
    stream.close = lambda: None

    with suppress(HTTPException):
        next(artifacts._parts(response))

    assert stream.tell() < 5 * 2**20


def test_the_pin_of_the_user_wins_and_that_of_the_collection_needs_a_mirror(monkeypatch):
    monkeypatch.setitem(PINS, IMAGE, "sha256:table")

    assert ["", "sha256:table", PIN] == [downloads.image_digest(IMAGE) for downloads in (Downloads(), PRESET, PINNED)]


def images(server, downloads, **options):
    server.on("config images list", f"{IMAGE} registry.k8s.io/pause:1")
    return server.run_module(kubeadm_images, version="1.34.3", downloads=downloads.as_option(), **options)


@pytest.mark.parametrize(("downloads", "count"), [(Downloads(), 0), (PRESET, 1), (PINNED, 0)])
def test_an_image_that_the_mirror_chooses_is_a_warning(server, downloads, count):
    server.on("^ctr .* list .*target.mediatype", REFERENCE)

    images(server, downloads, pull=IMAGE)

    assert [f"the image {IMAGE} is not verified"] * count == [text.partition(",")[0] for text in server.warnings]


def test_preflight_warns_about_an_image_that_the_mirror_chooses(host, serve):
    artifacts.check_image(host, mirrored(serve(b"{}"), "registry.k8s.io"), IMAGE)

    assert [f"the image {IMAGE} is not verified"] == [text.partition(",")[0] for text in host.warnings]


def test_a_pinned_image_is_pulled_by_its_digest_and_then_tagged_and_kept(server):
    server.on("^ctr .* list .*target.mediatype", REFERENCE)

    images(server, PINNED, pull=IMAGE)

    pull, tag, label = (command.split()[-2:] for command in server.changes if command.startswith("ctr"))
    assert (REFERENCE, [REFERENCE, IMAGE], [IMAGE, "io.cri-containerd.pinned=pinned"]) == (pull[-1], tag, label)


def test_a_pinned_digest_without_the_media_type_of_an_image_fails_and_gets_no_tag(server):
    assert "Content-Type" in images(server, PINNED, pull=IMAGE)["msg"]
    assert [] == [command for command in server.changes if " pull --hosts-dir" not in command]


@pytest.mark.parametrize("image", [IMAGE, "registry.k8s.io/pause:1"])
def test_no_failed_pull_lets_kubeadm_pull_a_pinned_image_by_its_tag(server, image):
    server.on("^ctr .* pull", Fail())

    assert images(server, PINNED, pull=image)["failed"]
    assert [] == [command for command in server.changes if "kubeadm" in command]


@pytest.mark.parametrize(("source", "expected"), [("urls", [IMAGE]), ("local", [])])
def test_an_image_with_another_digest_is_missing_unless_it_comes_from_a_bundle(server, source, expected):
    server.on("^ctr .* list --quiet$", f"{IMAGE} registry.k8s.io/pause:1")

    assert expected == images(server, PINNED, source=source)["missing"]


@pytest.mark.parametrize(
    ("source", "version", "tag", "suffix", "warnings"),
    [
        ("urls", "1.34.0", "v0.9.2", f"@{PIN}", 0),
        ("local", "1.34.0", "v0.9.2", ":v0.9.2", 0),
        ("local", "1.33.9", "v0.8.1", ":v0.8.1", 0),
        ("urls", "1.34.0", "other", ":v0.9.2", 1),
    ],
)
def test_metrics_server_has_the_digest_or_a_warning(host, monkeypatch, source, version, tag, suffix, warnings):
    name, sent = "registry.k8s.io/metrics-server/metrics-server", []
    module = metrics_server.work.__module__
    monkeypatch.setattr(f"{module}.send", lambda *_args: "")
    monkeypatch.setattr(f"{module}.issue_certificate", lambda _host: {})
    monkeypatch.setattr(f"{module}.install", lambda _host, items, _timeout: sent.extend(items) or items)
    monkeypatch.delitem(PINS, f"{name}:v0.9.2", raising=False)
    downloads = PRESET._replace(image_digests={f"{name}:{tag}": PIN}).as_option()

    host.run_module(metrics_server, source=source, version=version, downloads=downloads)

    assert f'"image": "{name}{suffix}"' in json.dumps(sent)
    assert warnings == len(host.warnings)


def test_older_images_are_kept_until_the_end_of_an_upgrade(server):
    names = "kube-proxy:v1.34.9 kube-proxy:v1.34.10 kube-proxy:v1.35.4 pause:3.10.1 pause:3.10.2 own:1.0.0 own:2.0.0"
    kept = [f"registry.k8s.io/{name}" for name in names.split()]
    server.on("^ctr .* list", " ".join(kept))
    downloads = PRESET._replace(image_digests=dict.fromkeys([kept[2], kept[4]], PIN))

    images(server, downloads, pull=kept[2])
    assert [] == [command for command in server.changes if "pinned=false" in command]

    server.run_module(kubeadm_upgrade, step="clean", version="1.35.4", node_name="a", downloads=downloads.as_option())
    assert kept[:2] == [command.split()[-2] for command in server.changes if "pinned=false" in command]

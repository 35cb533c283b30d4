"""Which version the demo and the tests use."""

from __future__ import annotations

import dataclasses
from types import SimpleNamespace

import pytest
from quorum_assets import debian, downloads, versions
from quorum_assets.console import AssetError
from quorum_assets.projects import KUBERNETES
from quorum_lab import programs
from quorum_lab.access import Access
from quorum_lab.errors import LabError
from quorum_lab.settings import read_settings


@pytest.fixture(autouse=True)
def no_pause_between_attempts(monkeypatch):
    monkeypatch.setattr(downloads.time, "sleep", lambda _seconds: None)


def packaged(*found):
    """Return Kubernetes with an unreachable download server and packages of these versions."""
    return dataclasses.replace(
        KUBERNETES, probe_url="http://127.0.0.1:9/", packages=SimpleNamespace(versions=lambda: found)
    )


def fill(cache, version, names=KUBERNETES.programs):
    (cache / f"kubernetes-{version}").mkdir()
    for name in names:
        (cache / f"kubernetes-{version}" / name).touch(0o755)


@pytest.mark.parametrize(
    ("expected", "packages", "cached"),
    [
        pytest.param("v1.34.10", ["v1.34.3", "v1.34.10"], [], id="newest package"),
        pytest.param(None, ["v1.33.4", "v1.99.0"], [], id="only unsupported packages"),
        pytest.param("v1.36.3", ["v1.34.3"], ["v1.36.3"], id="newer version in the cache"),
        pytest.param("v1.34.3", ["v1.34.3"], ["v1.34.0"], id="older version in the cache"),
        pytest.param("v1.34.0", [], ["v1.34.0"], id="offline"),
    ],
)
def test_the_newest_supported_version_without_a_build(tmp_path, expected, packages, cached):
    fill(tmp_path, KUBERNETES.version, ["kubectl"])
    for version in cached:
        fill(tmp_path, version)

    assert expected == versions.newest_prebuilt(packaged(*packages), tmp_path)


def test_the_index_is_not_read_again_once_the_version_is_cached(tmp_path):
    fill(tmp_path, versions.newest_prebuilt(packaged("v1.34.3"), tmp_path))

    assert "v1.34.3" == versions.newest_prebuilt(packaged("v1.35.0"), tmp_path)


def test_a_release_candidate_can_be_requested(monkeypatch, tmp_path):
    monkeypatch.setenv("QUORUM_KUBE_VERSION", "1.38.0-rc.0")

    assert "v1.38.0-rc.0" == versions.default_version(KUBERNETES, tmp_path)


def test_a_release_is_newer_than_its_candidates(tmp_path):
    assert "v1.35.0" == versions.newest_prebuilt(packaged("v1.35.0-rc.1", "v1.35.0"), tmp_path)


@pytest.mark.parametrize("text", ["1.37", "latest", "../1.37.2"])
def test_an_invalid_version_is_an_error(monkeypatch, tmp_path, text):
    monkeypatch.setenv("QUORUM_KUBE_VERSION", text)

    with pytest.raises(AssetError, match=f'invalid Kubernetes version "{text}"'):
        versions.default_version(KUBERNETES, tmp_path)


@pytest.mark.parametrize(
    ("expected", "control"),
    [
        ("v2.1.9", "Version: 2.1.9+ds1-5\nDepends: runc (>= 0.1.0~), libc6 (>= 2.34)"),
        ("v1.7.24", "Version: 1:1.7.24~ds1-6"),
        (None, "Version: 2.1.9-1\nDepends: libc6 (>= 2.38)"),
        (None, "Version: 2.2.0~rc1-1"),
        (None, ""),
    ],
)
def test_a_debian_package_must_be_a_release_that_runs_on_debian_12(expected, control):
    assert expected == debian.usable_version(control)


def test_a_lab_keeps_its_version(monkeypatch, tmp_path):
    settings = read_settings({"QUORUM_KUBE_CACHE": str(tmp_path)})
    Access(settings).save_versions({"kube_version": "1.34.3"})
    monkeypatch.setenv("QUORUM_KUBE_VERSION", "1.37.2")

    with pytest.raises(LabError, match=r"the hosts have Kubernetes 1\.34\.3, not 1\.37\.2; remove them first"):
        programs.provide(settings)

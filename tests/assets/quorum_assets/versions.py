"""Which version of a project is used if the command line names none."""

from __future__ import annotations

import os
import re
from pathlib import Path

from quorum_assets import local
from quorum_assets.console import AssetError, say
from quorum_assets.downloads import arch, can_download
from quorum_assets.minors import VERSION
from quorum_assets.projects import KUBERNETES, Project


def default_version(project: Project, cache: Path) -> str:
    """Return the requested version, else that of KUBERNETES_ASSETS, else the newest prebuilt or the pinned one."""
    version = requested_version(project) or next(filter(None, map(local.version, project.programs)), None)
    if version:
        return version
    if not os.environ.get("QUORUM_KUBE_PREBUILT"):
        return project.version
    version = newest_prebuilt(project, cache)
    if project is KUBERNETES and version:
        say(f"note: using Kubernetes {version[1:]}, the newest supported version that needs no build")
    elif project is KUBERNETES:
        say(f"note: using Kubernetes {project.version[1:]}; no prebuilt version is reachable, so allow 20 minutes")
    return version or project.version


def requested_version(project: Project) -> str | None:
    """Return the version that QUORUM_KUBE_VERSION requests. It applies only to Kubernetes."""
    text = os.environ.get("QUORUM_KUBE_VERSION")
    if project is not KUBERNETES or not text:
        return None
    if not re.fullmatch(f"v?{VERSION}", text):
        raise AssetError(f'invalid Kubernetes version "{text}" (expected three numbers, such as {project.version[1:]})')
    return f"v{text.removeprefix('v')}"


def newest_prebuilt(project: Project, cache: Path) -> str | None:
    """Return the newest supported version that is cached or can be downloaded; None if every one needs a build."""
    cached = [
        directory.name.removeprefix(f"{project.name}-")
        for directory in cache.glob(f"{project.name}-v*")
        if all(os.access(directory / program, os.X_OK) for program in project.programs)
        and not any(directory.glob(".*.copied-from"))
    ]
    # Once the download is in the cache, later runs need no network.
    record = cache / f".{project.name}-{project.version}.prebuilt"
    if project.version in cached or (record.exists() and record.read_text() in cached):
        return _newest(project, cached)
    probe = project.probe_url.format(version=project.version, number=project.version[1:], arch=arch())
    if project.packages is None or not probe or can_download(probe):
        return project.version
    version = _newest(project, [*cached, *project.packages.versions()])
    record.write_text(version or "")
    return version


def _newest(project: Project, versions: list[str]) -> str | None:
    supported = [each for each in versions if _numbers(project.oldest) <= _numbers(each) <= _numbers(project.version)]
    return max(supported, key=_numbers, default=None)


def _numbers(version: str) -> list[int]:
    return [*map(int, re.findall(r"\d+", version)[:3]), "-" not in version]  # a prerelease is older

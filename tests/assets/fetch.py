"""Finds, downloads or builds the real programs and container images of the tests, and prints their directories.

Each program is looked for in this order:

1. the directories of KUBERNETES_ASSETS, separated by colons
2. the cache, one directory for each version
3. the official downloads, verified with the SHA-256 sums that the projects publish beside them, and with a file of pins
   (lines of SUM and URL) if QUORUM_KUBE_PINS names one
4. packages of conda-forge (Kubernetes) and Debian (etcd, containerd, CNI plugins); the pins also apply to conda-forge
5. a build from the Go modules, whose checksums are in modules.sum

`images` are the container images that a cluster starts with, as archives made from the same programs.
`addon-images` are the images of the add-ons local-path, metallb and traefik.
`cluster` is everything that a node needs. `cluster@1.36.3` and `images@1.36.3` select a Kubernetes version.
`e2e` is Kubernetes' end-to-end tests, ginkgo, and an archive of the images that the conformance tests run.
`addon-manifests` are upstream's manifests of local-path and MetalLB, from their Go modules. They need no build.

A program without @VERSION has the version that is pinned in quorum_assets/projects.py, unless you set:

  QUORUM_KUBE_VERSION=1.36.3  this version of Kubernetes
  KUBERNETES_ASSETS=DIR       the versions of the binaries in DIR
  QUORUM_KUBE_PREBUILT=yes    the newest supported versions that need no build; crictl is left out if it needs one
"""

from __future__ import annotations

import argparse
import fcntl
import functools
import os
import re
import shutil
import signal
import sys
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from quorum_assets import addons, e2e, golang, images, local, manifests, versions
from quorum_assets.console import AssetError, say
from quorum_assets.downloads import arch, can_download
from quorum_assets.minors import VERSION, metrics_server_version, minor
from quorum_assets.projects import ADDONS, COREDNS, CRICTL, KUBERNETES, METRICS_SERVER, PROJECTS, Project

DEFAULT_PROGRAMS = ("etcd", "etcdctl", "kube-apiserver", "kube-scheduler", "kubectl")
IMAGES = "images"
E2E = "e2e"
ADDON_IMAGES = "addon-images"
ADDON_MANIFESTS = "addon-manifests"
# These are made from other programs, and have a directory of their own for each Kubernetes version.
COMPOSED = dict.fromkeys((IMAGES, E2E, ADDON_IMAGES, ADDON_MANIFESTS), KUBERNETES)
OWNERS = {program: project for project in PROJECTS for program in project.programs} | COMPOSED
# What a host needs to be a node, and a control plane.
GROUPS = {
    "cluster": (
        *("kubeadm", "kubelet", "kubectl", "etcd", "etcdctl", "etcdutl"),
        *("containerd", "containerd-shim-runc-v2", "ctr", "bridge", "host-local", "loopback", "portmap"),
        IMAGES,
    )
}

default_version = functools.cache(versions.default_version)


@dataclass(frozen=True)
class Asset:
    """One version of a program."""

    program: str
    project: Project
    version: str

    def folder(self, cache: Path) -> Path:
        return cache / f"{self.program if self.program in COMPOSED else self.project.name}-{self.version}"


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(
        prog="fetch", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "programs",
        nargs="*",
        metavar="PROGRAM[@VERSION]",
        help=f"as in etcd@3.5.33; {IMAGES}; cluster: all that a node needs; default: {' '.join(DEFAULT_PROGRAMS)}",
    )
    parser.add_argument("--copy", action="store_true", help="copy programs of KUBERNETES_ASSETS into the cache")
    options = parser.parse_args(arguments)
    words = options.programs or DEFAULT_PROGRAMS
    names = sorted((*OWNERS, *GROUPS))
    unknown = [word for word in words if not re.fullmatch(rf"({'|'.join(names)})(@{VERSION})?", word)]
    if unknown:
        parser.error(f"no such program: {', '.join(unknown)} (expected some of {', '.join(names)})")
    cache = cache_folder()
    cache.mkdir(parents=True, exist_ok=True)

    if "crictl" in words and os.environ.get("QUORUM_KUBE_PREBUILT") and crictl_needs_build(cache):
        say("note: skipping the optional crictl; to build it, run tests/assets/fetch crictl")
        words = [word for word in words if word != "crictl"]
    in_place = {word: folder for word in words if not options.copy and (folder := local_folder(word))}
    assets = {word: [asset_of(each, cache) for each in members(word)] for word in words if word not in in_place}
    with golang.build_cache(cache):
        fetch_all([asset for group in assets.values() for asset in group], cache)
    folders = {word: [folder] for word, folder in in_place.items()}
    folders |= {word: [asset.folder(cache) for asset in group] for word, group in assets.items()}
    print(*dict.fromkeys(folder for word in words for folder in folders[word]), sep="\n")
    return 0


def crictl_needs_build(cache: Path) -> bool:
    if local.find("crictl") or is_cached(Asset("crictl", CRICTL, CRICTL.version), cache):
        return False
    return not can_download(CRICTL.probe_url.format(version=CRICTL.version, arch=arch()))


def local_folder(word: str) -> Path | None:
    """Return the directory of KUBERNETES_ASSETS that has this program, unless a version is requested."""
    if word in COMPOSED or word not in OWNERS or versions.requested_version(OWNERS[word]):
        return None
    binary = local.find(word)
    return binary.parent if binary else None


def members(word: str) -> list[str]:
    """Return the programs of a group, or else the word itself. A group's @VERSION applies only to Kubernetes."""
    name, mark, version = word.partition("@")
    if name not in GROUPS:
        return [word]
    return [f"{each}{mark}{version}" if OWNERS[each] is KUBERNETES else each for each in GROUPS[name]]


def asset_of(word: str, cache: Path) -> Asset:
    """Return the program that PROGRAM[@VERSION] names."""
    program, _mark, version = word.partition("@")
    return Asset(program, OWNERS[program], f"v{version}" if version else default_version(OWNERS[program], cache))


def cache_folder() -> Path:
    home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return Path(os.environ.get("QUORUM_KUBE_CACHE") or home / "quorum.kube").absolute() / "programs"


def fetch_all(assets: Sequence[Asset], cache: Path) -> None:
    """Put the missing programs into the cache, all projects in parallel, and then write the images."""
    contents = {asset: programs_of_images(asset.version, cache) for asset in assets if asset.program == IMAGES}
    contents |= {asset: [asset_of("etcd", cache)] for asset in assets if asset.program == E2E}
    of_addons = [Asset(program, each, each.version) for each in ADDONS for program in each.programs]
    contents |= {asset: of_addons for asset in assets if asset.program == ADDON_IMAGES}
    contents |= {asset: [] for asset in assets if asset.program == ADDON_MANIFESTS}
    missing: dict[Path, list[Asset]] = {}
    for asset in dict.fromkeys(each for wanted in assets for each in contents.get(wanted, [wanted])):
        local.sync(asset.folder(cache) / asset.program, asset.version)
        if not is_cached(asset, cache):
            missing.setdefault(asset.folder(cache), []).append(asset)
    with ThreadPoolExecutor(len(missing) or 1) as pool:
        futures = {pool.submit(fetch, group, cache): folder for folder, group in missing.items()}
        for future in as_completed(futures):
            if future.exception() and not all(each.done() for each in futures):
                say(f"note: cannot get {futures[future].name}; the reason follows when the other programs are done")
            future.result()
    for asset, programs in contents.items():
        paths = {each.program: each.folder(cache) / each.program for each in programs}
        with locked(cache, asset.folder(cache).name):
            if asset.program == E2E:
                e2e.make(asset.version, paths["etcd"], asset.folder(cache), cache)
            elif asset.program == ADDON_IMAGES:
                addons.make(paths, asset.folder(cache))
            elif asset.program == ADDON_MANIFESTS:
                manifests.save(asset.folder(cache), cache)
            else:
                images.make(paths, {each.project.name: each.version for each in programs}, asset.folder(cache), cache)


def is_cached(asset: Asset, cache: Path) -> bool:
    return os.access(asset.folder(cache) / asset.program, os.X_OK)


def fetch(assets: Sequence[Asset], cache: Path) -> None:
    """Put programs of one project and one version into the cache."""
    project, version, folder = assets[0].project, assets[0].version, assets[0].folder(cache)
    folder.mkdir(exist_ok=True)
    with locked(cache, folder.name):
        for leftover in folder.glob(".package-*"):
            shutil.rmtree(leftover)
        missing = [asset.program for asset in assets if not is_cached(asset, cache)]
        if missing:
            project.fetch(version, missing, folder, cache)


def programs_of_images(kubernetes: str, cache: Path) -> list[Asset]:
    """Return the programs in the images of this Kubernetes version. A first demo does not wait for metrics-server."""
    metrics = Asset(METRICS_SERVER.name, METRICS_SERVER, metrics_server_version((1, minor(kubernetes))))
    is_requested = is_cached(Asset(METRICS_SERVER.name, METRICS_SERVER, METRICS_SERVER.version), cache)
    optional = [metrics] if is_requested or not os.environ.get("QUORUM_KUBE_PREBUILT") else []
    fixed = {KUBERNETES: kubernetes, COREDNS: images.coredns_version(kubernetes)}
    required = [
        Asset(program, OWNERS[program], fixed.get(OWNERS[program]) or default_version(OWNERS[program], cache))
        for program in images.PROGRAMS
    ]
    return required + optional


@contextmanager
def locked(cache: Path, name: str) -> Iterator[None]:
    """Lock a directory of the cache against other runs."""
    with (cache / f".{name}.lock").open("a") as handle:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting for another run that fetches {name}")
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield


if __name__ == "__main__":
    # Ctrl-C must not wait for the threads. Every file is renamed into place, so the next run resumes.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    try:
        sys.exit(main(sys.argv[1:]))
    except AssetError as error:
        sys.exit(f"fetch: {error}")

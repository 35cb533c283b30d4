"""Builds the container images of a cluster from local binaries, so that no registry is needed."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Mapping
from pathlib import Path

from quorum_assets.archives import ENVIRONMENT, Image, write_archive
from quorum_assets.console import AssetError, say
from quorum_assets.downloads import install
from quorum_assets.golang import UNOPTIMIZED, linker_flags, toolchain
from quorum_assets.minors import MINORS, minor
from quorum_assets.projects import ETCD, KUBERNETES, METRICS_SERVER

REGISTRY = "registry.k8s.io"
# The role's default sandbox image, which the scenarios' pods also run.
PAUSE = "3.10.2"
WEB = "quorum.invalid/web:1"

CONTROL_PLANE = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
PROGRAMS = (*CONTROL_PLANE, "kube-proxy", "coredns", "etcd", "etcdctl", "etcdutl")

SOURCES = Path(__file__).resolve().parents[1] / "container"
OWN_PROGRAMS = ("pause", "web")

# The programs that kube-proxy runs, from this machine's packages.
PROXY_TOOLS = {"nft": "nftables", "xtables-nft-multi": "iptables"}
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
SHELL_LIBRARY = Path(__file__).resolve().parents[3] / ".ci" / "lib.sh"
TABLES_LINKS = [f"ip{family}tables{verb}" for family in ("", "6") for verb in ("", "-restore", "-save")]


def coredns_version(kubernetes: str) -> str:
    """Return the version of the CoreDNS binary for this Kubernetes version. 1.33 shares the build of 1.34."""
    if minor(kubernetes) not in MINORS:
        raise AssetError(f"the lab cannot run Kubernetes {kubernetes} (expected 1.{min(MINORS)} to 1.{max(MINORS)})")
    return f"v{MINORS[max(minor(kubernetes), 34)].coredns}"


def make(programs: Mapping[str, Path], versions: Mapping[str, str], folder: Path, cache: Path) -> None:
    """Write the image archives of these binaries into the directory, unless they are up to date."""
    write_all(described({**programs, **own_programs(cache)}, versions), folder)


def write_all(images: Mapping[str, Image], folder: Path) -> None:
    """Write each image that has changed to the archive with its key as the name."""
    folder.mkdir(parents=True, exist_ok=True)
    for file, image in images.items():
        target = folder / f"{file}.tar"
        record = folder / f".{file}.made-of"
        ingredients = fingerprint(image)
        if target.exists() and record.exists() and record.read_text() == ingredients:
            continue
        say(f"writing the image {image.name}")
        write_archive(image, target)
        record.write_text(ingredients)


def described(programs: Mapping[str, Path], versions: Mapping[str, str]) -> dict[str, Image]:
    """Return the images by the name of their archive."""
    kubernetes = versions[KUBERNETES.name]
    coredns = f"v{MINORS[minor(kubernetes)].coredns}"

    def image(name: str, entrypoint: str, *names: str, directory: str = "usr/local/bin/") -> Image:
        files = {f"{directory}{each}": programs[each] for each in names}
        return Image(name, [entrypoint], {**files, **_by_path(libraries(files.values()))})

    images = {name: image(f"{REGISTRY}/{name}:{kubernetes}", name, name) for name in CONTROL_PLANE}
    images["kube-proxy"] = proxy_image(f"{REGISTRY}/kube-proxy:{kubernetes}", programs["kube-proxy"])
    images["etcd"] = image(f"{REGISTRY}/etcd:{versions[ETCD.name].removeprefix('v')}-0", "etcd", *ETCD.programs)
    images["coredns"] = image(f"{REGISTRY}/coredns/coredns:{coredns}", "/coredns", "coredns", directory="")
    for file, version in pauses(kubernetes).items():
        images[file] = image(f"{REGISTRY}/pause:{version}", "/pause", "pause", directory="")
    if (name := METRICS_SERVER.name) in programs:
        images[name] = image(f"{REGISTRY}/{name}/{name}:{versions[name]}", name, name)
    images["web"] = image(WEB, "/web", "web", directory="")
    return images


def pauses(kubernetes: str) -> dict[str, str]:
    """Return the versions of pause by the name of their archive. All contain the same binary."""
    own = MINORS[minor(kubernetes)].pause
    return {"pause": PAUSE} | ({f"pause-{own}": own} if own != PAUSE else {})


def own_programs(cache: Path) -> dict[str, Path]:
    """Build the test programs into a directory that is named after the hash of their sources."""
    digest = hashlib.sha256()
    for source in sorted(SOURCES.rglob("*")):
        if source.is_file():
            digest.update(source.read_bytes())
    folder = cache / f"container-{digest.hexdigest()[:12]}"
    folder.mkdir(parents=True, exist_ok=True)
    for name in OWN_PROGRAMS:
        if not (folder / name).exists():
            unfinished = folder / f".{name}.{os.getpid()}"
            toolchain(cache).build(name, SOURCES, [UNOPTIMIZED, *linker_flags({}), f"./{name}"], unfinished)
            install(unfinished, folder / name)
    return {name: folder / name for name in OWN_PROGRAMS}


def proxy_image(name: str, kube_proxy: Path) -> Image:
    """Return an image of kube-proxy with nft, iptables, its extensions, and all their libraries."""
    tools = {name: _found(name, package) for name, package in PROXY_TOOLS.items()}
    extensions = sorted(_extensions_folder(tools["xtables-nft-multi"]).glob("*.so"))
    # Without protocols, nft lists "6" for "tcp", and a restarted kube-proxy deletes all its Services as unknown.
    files = {"usr/local/bin/kube-proxy": kube_proxy, "etc/protocols": Path("/etc/protocols")}
    files |= {f"usr/sbin/{name}": path for name, path in tools.items()}
    files |= _by_path([*map(str, extensions), *libraries([kube_proxy, *tools.values(), *extensions])])
    links = {f"usr/sbin/{name}": "xtables-nft-multi" for name in TABLES_LINKS}
    return Image(name, ["kube-proxy"], files, links)


def _found(program: str, package: str) -> Path:
    """Return the path of a program of this machine. Install its package first if it is missing."""
    if not shutil.which(program, path=SYSTEM_PATH):
        subprocess.run(["bash", "-c", '. "$0"; need_packages "$1"', SHELL_LIBRARY, package], check=False)
    path = shutil.which(program, path=SYSTEM_PATH)
    if path is None:
        raise AssetError(f"{program} is not here, and the image of kube-proxy needs it: install {package}")
    return Path(path)


def _extensions_folder(tables: Path) -> Path:
    for root in ("/usr/lib", "/lib", "/usr/lib64"):
        for folder in sorted([*Path(root).glob("xtables"), *Path(root).glob("*/xtables")]):
            if (folder / "libxt_comment.so").exists():
                return folder
    raise AssetError(f"the extensions of {tables} were not found below /usr/lib (expected a folder xtables)")


def _by_path(paths: Iterable[str]) -> dict[str, Path]:
    """Return files that have the same path in the image as on this machine."""
    return {path.lstrip("/"): Path(path) for path in paths}


def libraries(programs: Iterable[Path]) -> list[str]:
    """Return the shared libraries of these binaries and the dynamic loader, by the paths that the loader uses."""
    said = subprocess.run(["ldd", *map(str, programs)], capture_output=True, text=True, check=False).stdout
    found = set(re.findall(r"(?:=> |^\t)(/\S+) \(0x", said, re.MULTILINE))
    # ldd prints this for a position-independent binary without libraries, as from conda-forge. It needs the loader.
    if "statically linked" in said:
        found.update(path for path in libraries([Path("/bin/bash")]) if "/ld-" in path)
    return sorted(found)


def fingerprint(image: Image) -> str:
    """Return a text that changes with the content of the image, without reading the large files."""
    files = {
        path: [str(source), source.stat().st_size, source.stat().st_mtime_ns] for path, source in image.files.items()
    }
    return json.dumps([image.name, list(image.entrypoint), ENVIRONMENT, files, dict(image.links)], sort_keys=True)

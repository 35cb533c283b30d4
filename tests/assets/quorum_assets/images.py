"""Builds the container images of a cluster from local binaries, so that no registry is needed."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path

from quorum_assets import debian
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

# The programs that kube-proxy runs, and their packages.
PROXY_TOOLS = {"nft": "nftables", "xtables-nft-multi": "iptables"}
# The nft of the hosts, 1.0.6, crashes at the sets that 1.1.3 creates. The real image has 1.0.6, too.
FIRST_UNUSABLE_NFT, PROXY_SUITE = (1, 1), "bookworm"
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
    write_all(described({**programs, **own_programs(cache)}, versions, proxy_tools_root(cache)), folder)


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


def described(programs: Mapping[str, Path], versions: Mapping[str, str], root: Path) -> dict[str, Image]:
    """Return the images by the name of their archive. `root` is the system that has the tools of kube-proxy."""
    kubernetes = versions[KUBERNETES.name]
    coredns = f"v{MINORS[minor(kubernetes)].coredns}"

    def image(name: str, entrypoint: str, *names: str, directory: str = "usr/local/bin/") -> Image:
        files = {f"{directory}{each}": programs[each] for each in names}
        return Image(name, [entrypoint], {**files, **_by_path(libraries(files.values()))})

    images = {name: image(f"{REGISTRY}/{name}:{kubernetes}", name, name) for name in CONTROL_PLANE}
    images["kube-proxy"] = proxy_image(f"{REGISTRY}/kube-proxy:{kubernetes}", programs["kube-proxy"], root)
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


def proxy_tools_root(cache: Path) -> Path:
    """Return / if the hosts can use this machine's nft, and else a directory with the packages of Debian 12."""
    tools = {name: _found(name, package) for name, package in PROXY_TOOLS.items()}
    version = subprocess.check_output([tools["nft"], "--version"], text=True)
    if tuple(map(int, re.findall(r"\d+", version)[:2])) < FIRST_UNUSABLE_NFT:
        return Path("/")
    root = cache / f"proxy-tools-{PROXY_SUITE}"
    if not root.exists():
        with tempfile.TemporaryDirectory(prefix=".package-", dir=cache) as scratch:
            debian.unpack(PROXY_SUITE, list(PROXY_TOOLS.values()), Path(scratch, "root"))
            Path(scratch, "root").rename(root)
    return root


def proxy_image(name: str, kube_proxy: Path, root: Path) -> Image:
    """Return an image of kube-proxy with the nft and iptables below `root`, its extensions, and all their libraries."""
    tools = [root / "usr/sbin" / tool for tool in PROXY_TOOLS]
    extensions = sorted(root.glob("usr/lib/*/xtables/*.so"))
    # Without protocols, nft lists "6" for "tcp", and a restarted kube-proxy deletes all its Services as unknown.
    files = {"usr/local/bin/kube-proxy": kube_proxy, "etc/protocols": Path("/etc/protocols")}
    files |= {str(path.relative_to(root)): path for path in (*tools, *extensions)}
    files |= _libraries_below(root, [*tools, *extensions])
    links = {f"usr/sbin/{name}": "xtables-nft-multi" for name in TABLES_LINKS}
    return Image(name, ["kube-proxy"], files, links)


def _libraries_below(root: Path, programs: Iterable[Path]) -> dict[str, Path]:
    """Return the dynamic loader of that system and the libraries that it finds there, by their paths in an image."""
    loader = next(root.glob("lib/*-linux-gnu/ld-linux-*"))
    directories = f"{loader.parent}:{root / 'usr/lib' / loader.parent.name}"
    files = {}
    for program in programs:
        listing = subprocess.check_output([loader, "--library-path", directories, "--list", program], text=True)
        # The name of the loader is the absolute path at which the program expects it.
        for name, path in re.findall(r"(\S+) => (/\S+) \(0x", listing):
            files[name[1:] if name.startswith("/") else str(Path(path).relative_to(root))] = Path(path)
    return files


def _found(program: str, package: str) -> Path:
    """Return the path of a program of this machine. Install its package first if it is missing."""
    if not shutil.which(program, path=SYSTEM_PATH):
        subprocess.run(["bash", "-c", '. "$0"; need_packages "$1"', SHELL_LIBRARY, package], check=False)
    path = shutil.which(program, path=SYSTEM_PATH)
    if path is None:
        raise AssetError(f"{program} is not here, and the image of kube-proxy needs it: install {package}")
    return Path(path)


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

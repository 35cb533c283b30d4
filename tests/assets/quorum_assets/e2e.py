"""Kubernetes' end-to-end tests, and substitutes for the images that its conformance tests run.

The images follow the Dockerfiles in test/images of k8s.io/kubernetes. They share one layer, so a host unpacks it once.
"""

from __future__ import annotations

import hashlib
import re
import subprocess
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from quorum_assets import debian
from quorum_assets.archives import BASE_FILES, Image, write_variants
from quorum_assets.console import AssetError, say
from quorum_assets.downloads import arch, download_archive
from quorum_assets.golang import UNOPTIMIZED, module_directory, toolchain
from quorum_assets.projects import Project, kubernetes_command, prepare_kubernetes

TESTS_URL = "https://dl.k8s.io/release/{version}/kubernetes-test-linux-{arch}.tar.gz"
GO_PACKAGES = {
    "e2e.test": "k8s.io/kubernetes/test/e2e",
    "ginkgo": "github.com/onsi/ginkgo/v2/ginkgo",
    "agnhost": "k8s.io/kubernetes/test/images/agnhost",
    "nnp": "k8s.io/kubernetes/test/images/nonewprivs",
    "sample-apiserver": "k8s.io/sample-apiserver",
}
# Debian 13 has busybox 1.37, like the official image. A test compares an error message that differs in 1.38.
SUITE = "trixie"
# The binaries that come from Debian, and their packages. busybox provides all other commands.
TOOLS = {
    "usr/bin/bash": "bash",
    "usr/bin/busybox": "busybox",
    "usr/bin/curl": "curl",
    "usr/bin/dig": "bind9-dnsutils",
    "usr/bin/getent": "libc-bin",
    "usr/bin/nc.openbsd": "netcat-openbsd",
    "usr/bin/ss": "iproute2",
    "usr/sbin/nginx": "nginx",
}
# The files that come from test/images.
DATA = {
    "localhost.crt": "agnhost/porter/localhost.crt",
    "localhost.key": "agnhost/porter/localhost.key",
    "data.json": "nautilus/html/data.json",
    "nautilus.jpg": "nautilus/html/nautilus.jpg",
}
LINKS = {"bin": "usr/bin", "lib": "usr/lib", "agnhost-2": "agnhost", "usr/bin/nc": "nc.openbsd", "var/run": "../run"}
HTDOCS = "usr/local/apache2/htdocs"
TEXTS = {
    "etc/passwd": BASE_FILES["etc/passwd"] + "user-defined-in-image:x:1000:1000::/:/bin/sh\n",
    "etc/group": BASE_FILES["etc/group"] + "group-defined-in-image:x:50000:user-defined-in-image\n",
    "etc/nginx/nginx.conf": f"daemon off; user root; events {{}} http {{ server {{ root /{HTDOCS}; }} }}\n",
    f"{HTDOCS}/index.html": "It works!\n",
    **{f"{directory}/.keep": "" for directory in ("run", "uploads", "var/lib/nginx", "var/log/nginx")},
}
# The configuration of each image, by the last part of its name. Older versions use httpd and jessie-dnsutils.
CONFIGS: Mapping[str, Mapping[str, object]] = {
    "agnhost": {"Entrypoint": ["/agnhost"], "Cmd": ["pause"]},
    "nautilus": {"Entrypoint": ["/agnhost"], "Cmd": ["test-webserver"]},
    "nonewprivs": {"Cmd": ["/nnp"]},
    "sample-apiserver": {"Entrypoint": ["/sample-apiserver"]},
    **{name: {"Cmd": ["nginx"]} for name in ("nginx", "httpd")},
    **{name: {"Cmd": ["sh"]} for name in ("busybox", "etcd", "glibc-dns-testing", "jessie-dnsutils")},
}


def download_tests(version: str, programs: Sequence[str], folder: Path) -> bool:
    url = TESTS_URL.format(version=version, arch=arch())
    return download_archive(url, f"{url}.sha256", {name: f"kubernetes/test/bin/{name}" for name in programs}, folder)


def go_command(version: str, program: str) -> list[str]:
    """Return the same flags for all programs, so that they share their compiled packages."""
    return [UNOPTIMIZED, *kubernetes_command(version, program)[:-1], GO_PACKAGES[program]]


TESTS = Project("e2e", "", ("e2e.test", "ginkgo"), download_tests, prepare_kubernetes, go_command)
WORKLOADS = replace(TESTS, programs=("agnhost", "nnp", "sample-apiserver"), download=lambda *_arguments: False)


def make(version: str, etcd: Path, folder: Path, cache: Path) -> None:
    """Put the programs and images.tar into the directory, unless they are up to date."""
    folder.mkdir(exist_ok=True)
    for project in (TESTS, WORKLOADS):
        missing = [program for program in project.programs if not (folder / program).exists()]
        if missing:
            project.fetch(version, missing, folder, cache)
    target, record = folder / "images.tar", folder / ".images.made-of"
    recipe = hashlib.sha256(Path(__file__).read_bytes()).hexdigest()
    if target.exists() and record.exists() and record.read_text() == recipe:
        return
    with tempfile.TemporaryDirectory(prefix="e2e-images.") as scratch:
        sources = module_directory(Path(scratch), toolchain(cache), "k8s.io/kubernetes", version) / "test/images"
        files, links = debian_tools(Path(scratch))
        files |= {path: sources / source for path, source in DATA.items()}
        files |= {program: folder / program for program in WORKLOADS.programs} | {"usr/local/bin/etcd": etcd}
        say("writing the images of the conformance tests")
        names = _output(folder / "e2e.test", "--list-images").split()
        write_variants(Image("", [], files, links | LINKS, TEXTS, setuid=["nnp"]), variants(names), target)
    record.write_text(recipe)


def variants(names: Iterable[str]) -> dict[str, Mapping[str, object]]:
    """Return the configuration of the public images that have a substitute. The label gives each one its own ID."""
    found = {name: re.fullmatch(r"registry\.k8s\.io/(?:e2e-test-images/)?([^/]+):.+", name) for name in sorted(names)}
    return {
        name: {**CONFIGS[match[1]], "Labels": {"name": name}}
        for name, match in found.items()
        if match and match[1] in CONFIGS
    }


def debian_tools(root: Path) -> tuple[dict[str, Path], dict[str, str]]:
    """Unpack TOOLS into the directory. Return their files with their libraries, and the links to them."""
    debian.unpack(SUITE, list(TOOLS.values()), root)
    loader = next(root.glob("usr/lib/*-linux-gnu/ld-linux-*"))
    load = (loader, "--library-path", loader.parent)
    listed = "".join(_output(*load, "--list", root / tool) for tool in TOOLS)
    paths = [*TOOLS, *re.findall(rf"{re.escape(str(root))}/(\S+) \(0x", listed)]
    commands = _output(*load, root / "usr/bin/busybox", "--list").split()
    links = {f"usr/bin/{command}": "busybox" for command in commands if f"usr/bin/{command}" not in TOOLS}
    links |= {f"{directory}/{loader.name}": f"/{loader.relative_to(root)}" for directory in ("lib64", "usr/lib")}
    return {path: root / path for path in paths}, links


def _output(*command: object) -> str:
    words = list(map(str, command))
    result = subprocess.run(words, capture_output=True, text=True, check=False)
    if result.returncode:
        raise AssetError(f"{' '.join(words)} failed: {result.stderr.strip()}")
    return result.stdout

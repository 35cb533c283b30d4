"""The images of the add-ons local-path, metallb and traefik, under the names that their manifests use."""

from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Mapping
from pathlib import Path

from quorum_assets import debian
from quorum_assets.archives import Image
from quorum_assets.downloads import install
from quorum_assets.images import libraries, write_all
from quorum_assets.projects import LOCAL_PATH, LOCAL_PATH_PIN, METALLB

# Debian 13 has the version of the official image.
BUSYBOX, SUITE = "docker.io/library/busybox:1.37.0", "trixie"
# The name that the collection pins. The lab runs the newest package of that minor version, which can be older.
TRAEFIK_IMAGE = "docker.io/library/traefik:v3.7.23"


def make(programs: Mapping[str, Path], folder: Path) -> None:
    """Write the image archives into the directory, unless they are up to date."""
    name = LOCAL_PATH.name
    images = {
        name: Image(f"docker.io/rancher/{name}:{LOCAL_PATH_PIN}", [name], {f"usr/bin/{name}": programs[name]}),
        "busybox": busybox_image(folder),
        "traefik": traefik_image(programs["traefik"]),
    }
    for program in METALLB.programs:
        part = program.removeprefix("metallb-")
        images[program] = Image(f"quay.io/metallb/{part}:{METALLB.version}", [f"/{part}"], {part: programs[program]})
    write_all(images, folder)


def traefik_image(binary: Path) -> Image:
    """Return an image of Traefik. The binary of conda-forge has no libraries, but needs the dynamic loader."""
    files = {path.lstrip("/"): Path(path) for path in libraries([binary])}
    return Image(TRAEFIK_IMAGE, ["traefik"], {**files, "usr/bin/traefik": binary})


def busybox_image(folder: Path) -> Image:
    """Return an image of Debian's busybox-static, whose binary stays in the directory."""
    binary = folder / "busybox"
    if not binary.exists():
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".package-", dir=folder) as root:
            debian.unpack(SUITE, ["busybox-static"], Path(root))
            install(Path(root, "usr/bin/busybox"), binary)
    commands = subprocess.run([binary, "--list"], capture_output=True, text=True, check=True).stdout.split()
    links = {f"bin/{command}": "busybox" for command in commands if command != "busybox"}
    return Image(BUSYBOX, ["sh"], {"bin/busybox": binary}, links)

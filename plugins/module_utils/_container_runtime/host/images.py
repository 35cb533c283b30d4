# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module container_images: import container images from archives into containerd."""

from __future__ import annotations

import json
import tarfile
from concurrent.futures import ThreadPoolExecutor, wait
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.host import Host

FLUSH_SECONDS = 0.1


def oci_images(index: dict[str, Any]) -> dict[str, str]:
    """Return the digests in an OCI image index by image name. Skip images that have only a tag."""
    images = {}
    for manifest in index.get("manifests", []):
        annotations = manifest.get("annotations") or {}
        name = annotations.get("io.containerd.image.name") or annotations.get("org.opencontainers.image.ref.name", "")
        if "/" in name:
            images[name] = str(manifest["digest"])
    return images


def normalize_name(name: str) -> str:
    """Return an image name with the registry and the namespace that Docker omits."""
    if "/" not in name:
        return f"docker.io/library/{name}"
    domain = name.partition("/")[0]
    return name if "." in domain or ":" in domain or domain == "localhost" else f"docker.io/{name}"


def archive_images(host: Host, path: str) -> dict[str, str]:
    """Return the digests in an archive by image name, "" if unknown. Raise InputError if it has no named image."""
    metadata = {}
    try:
        with tarfile.open(host.path(path)) as archive:
            for member in archive:
                if member.name in ("index.json", "manifest.json") and (file := archive.extractfile(member)):
                    metadata[member.name] = json.load(file)
    except (tarfile.TarError, ValueError) as error:
        raise InputError([Problem(path, str(error), "an archive of container images")]) from None
    # The digests in Docker's manifest.json are not those that containerd lists.
    tags = [tag for manifest in metadata.get("manifest.json", []) for tag in manifest.get("RepoTags") or []]
    images = dict.fromkeys(map(normalize_name, tags), "") | oci_images(metadata.get("index.json", {}))
    if not images:
        raise InputError([Problem(path, "no named image", "an archive of tagged container images")])
    return images


def find_archives(host: Host, patterns: list[str]) -> list[str]:
    """Return the paths that match the patterns. Raise InputError if a pattern matches nothing."""
    if missing := [pattern for pattern in patterns if not host.glob(pattern)]:
        raise InputError([Problem("archives", f"{pattern} is not on the host", "an archive") for pattern in missing])
    return list(dict.fromkeys(path for pattern in patterns for path in host.glob(pattern)))


def run_flushed(host: Host, argv: list[str]) -> str:
    """Run a command, and flush containerd's disk meanwhile and afterward. Return the error of the command.

    containerd does not flush unpacked files (containerd#5854), and one large flush would stall etcd.
    """
    with ThreadPoolExecutor(1) as pool:
        command, is_done = pool.submit(host.run, argv), False
        while not is_done:
            is_done = bool(wait([command], FLUSH_SECONDS).done)
            host.run(["sync", "--file-system", "/var/lib/containerd"])
    return command.result().error


def work(host: Host, params: Params) -> Result:
    ctr_images = [params["ctr"], "--namespace", "k8s.io", "images"]
    paths = find_archives(host, params["archives"])
    table = host.run([*ctr_images, "list"], check=not host.check_mode).stdout  # REF TYPE DIGEST ...
    current = {row[0]: row[2] for row in map(str.split, table.splitlines()[1:]) if len(row) > 2}
    imported: list[str] = []
    present: list[str] = []
    for path in paths:
        images = archive_images(host, path)
        missing = [name for name, digest in images.items() if name not in current or digest not in ("", current[name])]
        present += [name for name in images if name not in missing]
        imported += missing
        if missing and not host.check_mode:
            error = run_flushed(host, [*ctr_images, "import", "--local", host.path(path)])
            if error:
                raise InputError([Problem(path, error, "an archive that ctr can import")])
    return {"changed": bool(imported), "imported": imported, "present": present}

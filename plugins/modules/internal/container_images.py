#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_images
short_description: "Internal: import container images from archives into containerd"
description:
  - Imports an archive into the namespace C(k8s.io) if one of its images is missing or has another digest.
  - Flushes each import to the disk, so that a power failure leaves no image with empty files.
  - In check mode, all images count as missing if containerd is not running.
options:
  archives: {type: list, elements: str, required: true, description: Paths or globs of OCI or C(docker save) archives.}
  ctr: {type: path, default: ctr, description: Path of the ctr binary.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Import the control plane images
  quorum.kube.internal.container_images:
    archives: [/srv/images/*.tar]
"""

RETURN = r"""
imported: {type: list, elements: str, returned: success, description: Images that were missing or had another digest.}
present: {type: list, elements: str, returned: success, description: Images that containerd already had.}
"""

import json
import tarfile
from concurrent.futures import ThreadPoolExecutor, wait
from typing import Any

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "archives": {"type": "list", "elements": "str", "required": True},
    "ctr": {"type": "path", "default": "ctr"},
}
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


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()

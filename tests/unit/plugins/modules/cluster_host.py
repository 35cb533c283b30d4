# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host of a cluster in a folder: programs of a few lines that note how they are called, and real certificates."""

from __future__ import annotations

import hashlib
import os
import pathlib
import subprocess
from types import ModuleType
from typing import Any

from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

RECORD = "/var/lib/quorum.kube/kubeadm.json"


class ClusterHost:
    """A FakeHost for one module. Relative paths start at /etc/kubernetes."""

    def __init__(self, root: pathlib.Path, module: ModuleType) -> None:
        self.fake, self._module = FakeHost(root), module
        self.folder = self.fake.file("/etc/kubernetes")
        self.folder.mkdir(parents=True)

    def run(self, **options: Any) -> dict[str, Any]:
        return self.fake.run_module(self._module, bin_dir="/usr/sbin", **options)

    def has_program(self, name: str, *lines: str) -> None:
        self.fake.add_script(name, "cd etc/kubernetes", *lines)

    def writes(self, name: str, text: str) -> None:
        self.fake.write(os.path.join("/etc/kubernetes", name), text)

    def reads(self, name: str) -> str:
        return self.fake.read(os.path.join("/etc/kubernetes", name))

    def has(self, name: str) -> bool:
        return self.fake.exists(os.path.join("/etc/kubernetes", name))

    @property
    def calls(self) -> list[str]:
        return self.fake.calls

    def has_certificate(self, name: str, *names: str) -> str:
        """Makes `name`.crt and `name`.key, valid for the names; the pin of the key as openssl has it."""
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        files = ["-keyout", f"{path}.key", "-out", f"{path}.crt"]
        curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        extension = ["-addext", f"subjectAltName={','.join(names)}"] if names else []
        _openssl("req", "-x509", *curve, *files, "-subj", "/CN=kubernetes", *extension)
        key = _openssl("pkey", "-in", f"{path}.key", "-pubout", "-outform", "DER")
        return "sha256:" + hashlib.sha256(key).hexdigest()


def _openssl(*arguments: str) -> bytes:
    return subprocess.run(["openssl", *arguments], capture_output=True, check=True, env={"PATH": os.defpath}).stdout

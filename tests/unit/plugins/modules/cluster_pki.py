# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real certificates for the tests of the kubeadm modules."""

from __future__ import annotations

import hashlib
import os
import subprocess

from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost


def add_certificate(host: FakeHost, stem: str, *sans: str) -> str:
    """Create `stem`.crt and `stem`.key. Return the hash of the public key, as extracted by openssl."""
    path = host.file(stem)
    path.parent.mkdir(parents=True, exist_ok=True)
    files = ["-keyout", f"{path}.key", "-out", f"{path}.crt"]
    curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    extension = ["-addext", f"subjectAltName={','.join(sans)}"] if sans else []
    _openssl("req", "-x509", *curve, *files, "-subj", "/CN=kubernetes", *extension)
    key = _openssl("pkey", "-in", f"{path}.key", "-pubout", "-outform", "DER")
    return "sha256:" + hashlib.sha256(key).hexdigest()


def _openssl(*arguments: str) -> bytes:
    return subprocess.run(["openssl", *arguments], capture_output=True, check=True, env={"PATH": os.defpath}).stdout

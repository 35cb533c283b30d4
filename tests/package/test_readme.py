# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installation of the README, as written, for a user with sudo on a Debian that has nothing else."""

from __future__ import annotations

import os
import re
import ssl
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
# The user gets only what leads to the package registries from this machine.
NETWORK = (
    *("PIP_CERT", "PIP_DEFAULT_TIMEOUT", "PIP_INDEX_URL", "SSL_CERT_FILE", "UV_DEFAULT_INDEX"),
    *("http_proxy", "https_proxy", "no_proxy"),
)
CREATE_USER = """
useradd --create-home --shell /bin/bash admin
echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin
chown -R admin /clone
rm -r /var/lib/apt/lists/*
"""
# ansible-doc proves that the three required collections are there.
USE = """
{
    kubectl-gate -f examples/gate/release
    ansible-playbook -i localhost, quorum.kube.gate -e kube_gate_src="$PWD/examples/gate/release"
    ansible-doc ansible.posix.firewalld community.crypto.x509_certificate kubernetes.core.k8s >/dev/null
    python -c 'import cel_expr_python.cel'
    cd examples/private-cloud
    ansible-playbook site.yml --syntax-check
    ansible-playbook quorum.kube.preflight -e ansible_ssh_common_args=-oProxyCommand=false || true
    du -sm ~/.venvs/quorum
} >~/output 2>&1 || { cat ~/output; exit 1; }
"""


@pytest.mark.parametrize("release", ["bookworm", "trixie"])
def test_the_first_block_installs_all_that_the_playbooks_need(tmp_path, release):
    block = re.search(r"```sh\n(.*?)```", (ROOT / "README.md").read_text(encoding="utf-8"), re.DOTALL)[1]
    (tmp_path / "user.sh").write_text(CREATE_USER)
    (tmp_path / "readme.sh").write_text(f"set -e\ncd /clone\n{block}{USE}")
    certificates = os.environ.get("PIP_CERT") or ssl.get_default_verify_paths().cafile
    hooks = []
    if release == "bookworm":  # uv would download a Python from GitHub, and the tests use only package registries.
        install = [sys.executable, ROOT / "tests/assets/install_python.py", "3.14", tmp_path / "python"]
        subprocess.run(install, check=True)
        hooks += [f'mkdir -p "$1{tmp_path}"', f"copy-in python {tmp_path}"]  # It works only at its own path.
        hooks.append(f'ln -s {tmp_path}/python/bin/python3.14 "$1/usr/local/bin/"')
    hooks += [
        "upload /etc/hosts /etc/hosts",
        f"upload {certificates} /registries.crt",
        'mkdir "$1/clone"',
        f"sync-in {ROOT} /clone",
        "copy-in user.sh readme.sh /",
        'chroot "$1" sh -e /user.sh',
        f'chroot "$1" runuser --login --whitelist-environment={",".join(NETWORK)} admin --command "bash /readme.sh"',
        "download /home/admin/output output",
    ]
    options = ["--variant=minbase", "--include=sudo", "--format=null", "--dpkgopt=force-unsafe-io"]

    subprocess.run(
        ["mmdebstrap", *options, *(f"--customize-hook={hook}" for hook in hooks), release, "-"],
        cwd=tmp_path,
        env={**os.environ, "PIP_CERT": "/registries.crt", "SSL_CERT_FILE": "/registries.crt", "TMPDIR": str(tmp_path)},
        stdin=subprocess.DEVNULL,
        check=True,
    )

    output = (tmp_path / "output").read_text()
    print(output)
    assert 2 == output.count("gate: accepted")
    assert "preflight: 5 errors" in output, "it reads the inventory, and ssh fails for each of the five hosts"
    assert "WARNING" not in output.upper()

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate private keys with ssh-keygen, which every host that runs sshd has."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

from .host import Host


@contextmanager
def new_key(host: Host, path: str, *arguments: str) -> Iterator[str]:
    """Yield the path of a new private key. It and its `.pub` file are in a temporary directory next to `path`."""
    with tempfile.TemporaryDirectory(dir=host.path(os.path.dirname(path)), prefix=".quorum-kube-") as directory:
        key = os.path.join(os.path.dirname(path), os.path.basename(directory), "key")
        host.run(["ssh-keygen", "-q", *arguments, "-N", "", "-f", host.path(key)], check=True)
        yield key

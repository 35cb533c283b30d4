# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Private keys of this host, made by ssh-keygen: every host that Ansible reaches has it."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

from .host import Host


@contextmanager
def new_key(host: Host, path: str, *kind: str) -> Iterator[str]:
    """The path of a new private key in a folder beside `path`, its public half in `.pub`; what stays there goes."""
    with tempfile.TemporaryDirectory(dir=host.path(os.path.dirname(path)), prefix=".quorum-kube-") as folder:
        made = os.path.join(os.path.dirname(path), os.path.basename(folder), "key")
        host.run(["ssh-keygen", "-q", *kind, "-N", "", "-f", host.path(made)], check=True)
        yield made

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open the backup that kube_restore_from selects, in a file or in the repository.

`options` and `variables` are those of a task of the action `backup_file`.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from pathlib import Path
from typing import IO, Any

from ....module_utils._backup.repository import Repository
from ....module_utils._base.errors import InputError, Problem
from ..._values.plain import plain
from . import archive, etcd_ca, form, repository

Values = dict[str, Any]


def newest_file(topology: Values) -> Path | None:
    """Return the newest backup in kube_backup_dir."""
    return archive.newest_backup(Path(topology["backup_dir"]), topology["cluster_name"])


def open_backup(
    options: Values, variables: Values, passwords: Sequence[bytes]
) -> tuple[archive.Content, IO[bytes], str, str]:
    """Return the parts of the backup, a value of `source` that selects it in a later step, and why it was chosen."""
    topology = options["topology"]
    if match := repository.SOURCE.fullmatch(options["source"] or topology["restore_from"]):
        source = cluster_repository(topology, variables)
        found, reason = match[1] or "", ""
        if not options["source"]:
            found, reason = repository.find(source, topology["cluster_name"], found)
        content = repository.read(source, found)
        form.check_form(f"repository:{found[:8]}", content)
        chunks = repository.snapshot_chunks(source, found, content.backup.snapshot_bytes)
        return content, io.BufferedReader(archive.Stream(chunks)), f"repository:{found}", reason
    path = Path(topology["restore_from"] or (options["newest"] and newest_file(topology)) or "").expanduser()
    if not path.is_file():
        expected = f"a file on the controller; quorum.kube.backup writes them to {topology['backup_dir']}"
        expected += "; or -e kube_restore_from=repository" if topology["backup_senders"] else ""
        raise InputError([Problem("kube_restore_from", repr(topology["restore_from"]), expected)])
    reason = "kube_restore_from names it" if topology["restore_from"] else "it is the newest in kube_backup_dir"
    content, snapshot = archive.read(path, passwords)
    form.check_form(str(path), content)
    return content, snapshot, "", f"chose {path}, because {reason}"


def etcd_ca_of(
    content: archive.Content, source: str, topology: Values, variables: Values, passwords: Sequence[bytes]
) -> dict[str, str]:
    """Return the CA of an external etcd, or {}. A repository has it apart from the backups of the nodes."""
    if not source or content.backup.settings["etcd_mode"] != "external":
        return dict(content.etcd_ca)
    return etcd_ca.load(cluster_repository(topology, variables), content.backup, passwords)


def cluster_repository(topology: Values, variables: Values) -> Repository:
    """Return the repository of the first control plane node. The topology validates its variables, but omits them."""
    own, name = variables["hostvars"][topology["control_plane"][0]], "kube_backup_repository"
    if not own.get(name):
        raise InputError([Problem(name, "not set", "the restic repository with the backups")])
    return Repository(plain(own[name]), plain(own[f"{name}_password"]), plain(own.get(f"{name}_env", {})))

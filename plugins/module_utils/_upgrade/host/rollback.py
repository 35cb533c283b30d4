# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save the files of a component, and restore them if its upgrade fails or the host loses power."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from urllib.parse import quote, unquote

from ..._base.errors import InputError
from ..._kubeadm.host.control_plane import component_processes, wait_for_component
from ..._kubeadm.paths import ROLLBACK_DIR, manifest_path
from ..._kubeadm.static_pods import COMPONENTS
from ..._linux.host import Host
from ..._linux.services import Service
from .release import copy_file

_SCRATCH = f"{ROLLBACK_DIR}.tmp"  # The backup appears and disappears by a rename, so it is always complete.


class RolledBackError(Exception):
    """A component has failed. The message has the cause and the result of the rollback."""


@contextmanager
def rollback_on_error(host: Host, paths: Sequence[str]) -> Iterator[None]:
    """Save the files. If the block raises InputError or OSError, restore them and raise RolledBackError."""
    shutil.rmtree(host.path(_SCRATCH), ignore_errors=True)
    for path in filter(host.exists, paths):
        copy_file(host, path, f"{_SCRATCH}/{quote(path, safe='')}")
    os.rename(host.path(_SCRATCH), host.path(ROLLBACK_DIR))
    try:
        yield
    except (InputError, OSError) as error:
        try:
            result = f"Rolled back: {', '.join(roll_back(host))}. Fix the cause and repeat the run."
        except (InputError, OSError) as second:
            result = f"The rollback has failed, too: {_text(second)}"
        raise RolledBackError(f"{_text(error)}\n{result}") from error
    _discard(host)


def roll_back(host: Host) -> list[str]:
    """Restore the saved files, if any, and restart what reads them. Return their paths."""
    saved = {unquote(os.path.basename(copy)): copy for copy in host.glob(f"{ROLLBACK_DIR}/*")}
    if not saved:
        return []
    replaced = {
        name: component_processes(host, name) if host.read(path) not in ("", host.read(saved[path])) else set()
        for name in COMPONENTS
        if (path := manifest_path(name)) in saved
    }
    for path, copy in saved.items():
        copy_file(host, copy, path)
    if not replaced:
        Service(host, "kubelet").systemctl(["reset-failed", "restart"])
        # The upgrade of a kubelet stops the static pods.
        replaced = {name: set() for name in COMPONENTS if host.exists(manifest_path(name))}
    _discard(host)  # A later run must not overwrite a repair by hand.
    for name, processes in replaced.items():
        wait_for_component(host, name, processes)
    return list(saved)


def is_saved(host: Host, path: str) -> bool:
    """Return whether a rollback would restore this file."""
    return host.exists(f"{ROLLBACK_DIR}/{quote(path, safe='')}")


def keep(host: Host, path: str) -> None:
    """Exclude a file from the rollback."""
    host.remove(f"{ROLLBACK_DIR}/{quote(path, safe='')}")


def _discard(host: Host) -> None:
    os.rename(host.path(ROLLBACK_DIR), host.path(_SCRATCH))
    shutil.rmtree(host.path(_SCRATCH))


def _text(error: Exception) -> str:
    return f"{error.filename}: {error.strerror}" if isinstance(error, OSError) and error.filename else str(error)

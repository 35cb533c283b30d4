# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The private copy on which a program runs. What is not in it, the program cannot read."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from ....module_utils._kube.api.findings import WARNING
from ..sandbox.kernel import Access
from .budget import Budget
from .files import GIT_DIRECTORY, parents, real_path
from .model import BuildError, UnavailableError
from .programs import run_confined

MAX_COPY_MIB = 512
OWN_DIRECTORY = "/.kubectl-gate"  # for the files that the gate writes
_BLOCK_BYTES = 4096  # Even an empty file, a link or a directory takes space.


class Workspace:
    """A temporary directory that repeats the absolute paths of the originals, so that relative paths keep working.

    It gets only the regular files that `allows` accepts. A link becomes a link to the copy of its target, so no link
    leads out, and none multiplies the size. All methods take the absolute paths of the originals.
    """

    def __init__(self, allows: Callable[[str], bool], budget: Budget) -> None:
        self._allows, self._budget = allows, budget
        self._directory = tempfile.TemporaryDirectory(prefix="kubectl-gate-")
        self.root = os.path.realpath(self._directory.name)
        self._added: set[str] = set()
        self._trees: set[str] = set()
        self._bytes = 0

    def __enter__(self) -> Workspace:
        return self

    def __exit__(self, *_exception: object) -> None:
        self._directory.cleanup()

    def path(self, original: str) -> str:
        """Return the path of a copy. It is below the root, whatever the original is."""
        return self.root + os.path.abspath(original)

    def add(self, path: str) -> None:
        """Copy a file, or a directory without its content, and the links on the way to it."""
        for step in (*reversed([*parents(path)]), path):
            if step not in self._added and (directory := real_path(os.path.dirname(step))):
                self._copy(os.path.join(directory, os.path.basename(step)))
                self._added.add(step)

    def add_tree(self, top: str, wants: Callable[[str], bool] = bool) -> list[str]:
        """Copy a file or a directory, and what its links lead to, without `.git` and the paths that it does not want.

        Return the paths of the files, and of the links whose targets are not allowed.
        """
        self.add(top)
        found = []
        pending = [real_path(top)] if self._allows(top) else []
        while pending:
            directory = pending.pop()
            if directory in self._trees or not os.path.isdir(directory):
                continue
            self._trees.add(directory)
            self._budget.spend()
            for entry in sorted(os.scandir(directory), key=lambda entry: entry.name):
                if entry.name.lower() == GIT_DIRECTORY or not wants(entry.path):
                    continue
                is_allowed = not entry.is_symlink() or self._allows(entry.path)
                self._copy(entry.path, is_allowed)
                if is_allowed and entry.is_dir():
                    pending.append(real_path(entry.path))
                else:
                    found.append(entry.path)
        return found

    def write(self, path: str, content: bytes) -> str:
        """Create or replace a file, and return the path of the copy."""
        self._count(len(content))
        copy = Path(self.path(path))
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(content)
        return str(copy)

    def link(self, path: str, target: str) -> None:
        """Create a link that the original lacks. Raise `OSError` if the name is taken."""
        os.makedirs(os.path.dirname(self.path(path)), exist_ok=True)
        os.symlink(self.path(target), self.path(path))

    def refuse(self, pattern: re.Pattern[bytes], suffixes: tuple[str, ...], what: str) -> None:
        """Raise `UnavailableError` if a file asks for something that the sandbox would deny, and that is `what`."""
        for directory, _subdirectories, names in os.walk(self.root):
            for file in (Path(directory, name) for name in sorted(names) if name.endswith(suffixes)):
                if file.is_file() and pattern.search(file.read_bytes()):
                    reason = f"without a sandbox, the gate cannot keep it from {what}, as in {file.name}"
                    raise UnavailableError(reason, "run the gate on Linux with Landlock", WARNING)

    def run(
        self, command: Sequence[str], access: Access | None = None, variables: Mapping[str, str] | None = None
    ) -> bytes:
        """Return the output of a program that can read the copy. Its `BuildError` has the paths of the originals."""
        try:
            return run_confined(command, (access or Access())._replace(read=[self.root]), variables)
        except BuildError as error:
            raise BuildError(str(error).replace(self.root, ""), error.fix) from None

    def _copy(self, path: str, is_allowed: bool = False) -> None:
        """Copy one entry of a real directory."""
        copy = self.path(path)
        if os.path.lexists(copy):
            return
        if os.path.islink(path):
            target = real_path(path)
            self._count(0)
            self.link(path, target or os.path.join(OWN_DIRECTORY, "unknown"))
            if target and self._allows(target):
                self.add(target)
        elif os.path.isdir(path):
            self._count(0)
            os.makedirs(copy)
        elif os.path.isfile(path) and (is_allowed or self._allows(path)):
            with open(path, "rb") as file:
                self._count(os.fstat(file.fileno()).st_size)
                os.makedirs(os.path.dirname(copy), exist_ok=True)
                Path(copy).write_bytes(file.read())

    def _count(self, size: int) -> None:
        self._bytes += _BLOCK_BYTES + size
        if self._bytes > MAX_COPY_MIB << 20:
            raise BuildError(f"its files take more than {MAX_COPY_MIB} MiB", "exclude what it does not need")


def is_machine_code(path: str) -> bool:
    """Return whether a dynamic loader would run a file. It needs only the right to read it, and helmfile can start it.

    The loader of musl ignores the magic number of ELF, so this reads the type: an executable or a shared object.
    """
    if not os.path.isfile(path):
        return False
    with open(path, "rb") as file:
        return file.read(18)[16:] in (b"\2\0", b"\3\0")

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Host in a temporary directory, with shell scripts as binaries and a clock that never waits."""

from __future__ import annotations

import json
import os
import re
import shutil
from pathlib import Path
from types import ModuleType
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.quorum.kube.plugins.module_utils._base.host.execution import execute
from ansible_collections.quorum.kube.plugins.module_utils._base.host.waits import Progress, run_to_end
from ansible_collections.quorum.kube.plugins.module_utils._linux.host import Host


class FakeClock:
    """Advances only in `sleep`."""

    def __init__(self) -> None:
        self.elapsed = 0.0

    def time(self) -> float:
        return 1_800_000_000 + self.elapsed

    def monotonic(self) -> float:
        return self.elapsed

    def sleep(self, seconds: float) -> None:
        self.elapsed += seconds


class FakeHost(Host):
    """Has no files and no binaries until the test adds them."""

    watch_interval = 0.3
    python = "/usr/bin/python3"

    def __init__(self, root: Path) -> None:
        self.warnings: list[str] = []
        self.shown: list[str] = []  # what the operator sees of the waits
        self.on_return = lambda: None  # runs when the module has returned during a wait
        super().__init__(
            warn=self.warnings.append,
            tmpdir=lambda: "/tmp",
            atomic_move=lambda source, dest, unsafe_writes=False: os.replace(source, dest),
            clock=FakeClock(),
            root=str(root),
        )
        for directory in ("tmp", "run/lock", "usr/sbin"):
            (root / directory).mkdir(parents=True, exist_ok=True)

    def file(self, path: str) -> Path:
        """Return the real location of a path."""
        return Path(self.path(path))

    def files(self, directory: str) -> dict[str, str]:
        """Return the text of all files below a directory, by relative path."""
        top = self.file(directory)
        return {str(path.relative_to(top)): path.read_bytes().decode() for path in top.rglob("*") if path.is_file()}

    def add_script(self, binary: str, *lines: str) -> None:
        """Install a shell script that runs in the root directory and logs its calls. A bare name goes to /usr/sbin."""
        header = ["#!/bin/sh", f'cd "{self.root}" || exit', f'echo "{os.path.basename(binary)} $*" >>calls']
        self.write(os.path.join("/usr/sbin", binary), "\n".join([*header, *lines, ""]), 0o755)

    def add_real_binary(self, name: str) -> None:
        """Provide a binary of the machine that runs the tests."""
        self.file(f"/usr/sbin/{name}").symlink_to(shutil.which(name))

    @property
    def calls(self) -> list[str]:
        """The command lines of the scripts that have run, without the random cache of kubectl."""
        return re.sub(r" --cache-dir=\S+", "", self.read("/calls").replace(self.root, "")).splitlines()

    def run_module(self, module: ModuleType, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
        """Validate the options with the module's ARGUMENT_SPEC and CONSTRAINTS, and return the result of its `work`."""
        validation = ArgumentSpecValidator(module.ARGUMENT_SPEC, **getattr(module, "CONSTRAINTS", {})).validate(options)
        if validation.error_messages:
            return {"failed": True, "msg": validation.error_messages[0]}
        self.check_mode = check_mode

        def start(progress: Progress) -> dict[str, Any]:
            if progress.waited:
                self.on_return()
            self.progress = Progress.from_json(json.dumps(progress))
            try:
                return json.loads(json.dumps(execute(module.work, self, validation.validated_parameters)))
            finally:
                self.progress = None

        return run_to_end(start, self.clock.monotonic, self.shown.append)

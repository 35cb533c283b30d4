# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write configuration files after their program has validated them."""

from __future__ import annotations

import hashlib
import os
import re
import shlex
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._base.data import Params, Result
from .._base.errors import InputError, Problem
from .files import file_diff, private_diff, read_exact, repair_directories, set_permissions
from .host import Host

FILE_OPTIONS = {
    "path": {"type": "path", "required": True},
    "content": {"type": "str", "required": True},
    "mode": {"type": "str", "default": "0644"},
    "validate": {"type": "str"},
}


def work(host: Host, params: Params) -> Result:
    return write_config_files(host, params["files"])


def write_config_files(host: Host, files: Sequence[Mapping[str, str]]) -> dict[str, Any]:
    """Write the files in order, and return `changed`, `written` and `diff`. Raise InputError at an invalid one."""
    problems = [problem for file in files for problem in _option_problems(file)]
    if problems:
        raise InputError(problems)
    written, diff, repaired = [], [], False
    for file in files:
        path, content, mode = file["path"], file["content"], int(file["mode"], 8)
        before = read_exact(host, path)
        repaired |= repair_directories(host, path)
        if before != content:
            _replace(host, path, content, file["validate"])
        permissions_changed = host.exists(path) and set_permissions(host, path, mode, os.geteuid(), os.getegid())
        if before != content or permissions_changed:
            written.append(path)
            diff_of = file_diff if mode & 0o077 else private_diff
            diff.append(diff_of(path, before or "", content))
    return {"changed": bool(written) or repaired, "written": written, "diff": diff}


def checksums(host: Host, paths: Sequence[str]) -> list[str]:
    """Return the SHA-256 checksum of each text file. A missing file counts as empty."""
    return [hashlib.sha256(host.read(path).encode()).hexdigest() for path in paths]


def _option_problems(file: Mapping[str, str]) -> Iterator[Problem]:
    if not re.fullmatch("[0-7]{3,4}", file["mode"]):
        yield Problem(f"{file['path']}: mode", repr(file["mode"]), "octal digits in quotes, such as '0644'")
    try:
        shlex.split(file["validate"] or "")
    except ValueError as error:
        yield Problem(f"{file['path']}: validate", f"{file['validate']!r}: {error}", "a command")


def _replace(host: Host, path: str, content: str, validate: str) -> None:
    descriptor, staged = tempfile.mkstemp(dir=host.path(host.tmpdir()))
    with os.fdopen(descriptor, "wb") as file:
        file.write(content.encode("utf-8"))
    if validate:
        argv = shlex.split(validate.replace("%s", shlex.quote(staged)))
        rc, stdout, stderr = host.run(argv)
        if rc:
            message = (stderr.strip() or stdout.strip()).replace(staged, path)
            expected = "valid content; failed to validate, the file is unchanged"
            raise InputError([Problem(path, f"exit code {rc}: {message}", expected)])
    if not host.check_mode:
        os.makedirs(os.path.dirname(host.path(path)), mode=0o755, exist_ok=True)
        host.atomic_move(staged, host.path(path))

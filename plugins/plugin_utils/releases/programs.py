# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run `helm` and `kustomize` on files that a stranger may have written."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Sequence

from .model import BuildError

BUILD_SECONDS = 120
# Both programs are written in Go, which sends all requests but those for loopback to these proxies.
DEAD_PROXY = "127.0.0.1:0"  # Port 0 accepts no connection.
_OFFLINE = {
    **dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY"), f"http://{DEAD_PROXY}"),
    "GIT_ALLOW_PROTOCOL": "none",
    **dict.fromkeys(("HELM_PLUGINS", "HOME", "KUBECONFIG", "PATH"), "/nonexistent"),  # No plugin, credentials or git.
}


def run_program(command: Sequence[str], online: bool = False) -> bytes:
    """Return the output of a program from PATH. Raise `BuildError` with its message if it fails.

    Unless it is `online`, the program gets none of the caller's environment, and cannot download. It also starts
    elsewhere, because a version manager would run the program that a file such as `.tool-versions` names.
    """
    name, *arguments = command
    if not (path := shutil.which(name)):
        raise BuildError(f"{name} is not in PATH", f"install {name}")
    try:
        return subprocess.run(  # noqa: S603
            [os.path.abspath(path), *arguments],
            cwd=None if online else os.sep,
            env=None if online else _offline_environment(path),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            check=True,
            timeout=BUILD_SECONDS,
        ).stdout
    except subprocess.CalledProcessError as error:
        output = error.stderr.decode(errors="replace")
        reason = output[max(output.find("Error: "), 0) :].removeprefix("Error: ").partition("\nUse --debug")[0]
        raise BuildError(" ".join(reason.split()) or f"{name} fails with exit code {error.returncode}") from None
    except subprocess.TimeoutExpired:
        raise BuildError(f"{name} does not finish within {BUILD_SECONDS} seconds") from None
    except (OSError, ValueError) as error:
        raise BuildError(f"{name} cannot start: {error}") from None


def _offline_environment(program: str) -> dict[str, str]:
    """The shim of a version manager, such as asdf or mise, needs HOME and PATH to find the program."""
    with open(program, "rb") as file:
        is_shim = file.read(2) == b"#!" or os.path.basename(os.path.realpath(program)) in ("mise", "snap")
    return {**_OFFLINE, **{name: os.environ.get(name, "") for name in ("HOME", "PATH") if is_shim}}

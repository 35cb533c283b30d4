# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run `helm` and `kustomize` on files that a stranger may have written."""

from __future__ import annotations

import os
import shutil
from collections.abc import Sequence

BUILD_SECONDS = 120
# Both programs are written in Go, which sends every request to these proxies. Port 0 accepts no connection.
NO_PROXY_ADDRESS = "127.0.0.1:0"
_OFFLINE = {
    **dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY"), f"http://{NO_PROXY_ADDRESS}"),
    **dict.fromkeys(("HELM_PLUGINS", "HOME", "KUBECONFIG", "PATH"), "/nonexistent"),  # No plugin, credentials or git.
}


class BuildError(Exception):
    """A release does not build. `file` and `line` are the place of the cause, if it is known."""

    def __init__(self, message: str, fix: str = "", file: str = "", line: int | None = None) -> None:
        super().__init__(message)
        self.fix, self.file, self.line = fix, file, line


class MissingProgramError(BuildError):
    """The program that builds a release is not installed."""


def run_program(command: Sequence[str], online: bool = False) -> bytes:
    """Return the output of a program from PATH. Raise `BuildError` with its message if it fails.

    Unless it is `online`, the program gets none of the caller's environment, and can neither download nor start git.
    """
    import subprocess

    name, *arguments = command
    if not (path := shutil.which(name)):
        raise MissingProgramError(f"{name} is not in PATH", f"install {name}")
    # The shim of a version manager, such as asdf or mise, needs the environment to find the program.
    is_shim = os.path.basename(os.path.dirname(path)) == "shims" or _is_script(path)
    offline = {**os.environ, **_OFFLINE, **_shim_variables()} if is_shim else _OFFLINE
    try:
        return subprocess.run(  # noqa: S603
            [path, *arguments],
            env=None if online else offline,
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


def _is_script(path: str) -> bool:
    try:
        with open(path, "rb") as file:
            return file.read(2) == b"#!"
    except OSError:
        return False


def _shim_variables() -> dict[str, str]:
    return {"NO_PROXY": "", "no_proxy": "", **{name: os.environ.get(name, "") for name in ("HOME", "PATH")}}

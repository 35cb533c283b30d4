# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the files from which systemd builds the next command line of a service (systemd.unit(5), systemd.exec(5))."""

from __future__ import annotations

import os
import re

from .host import Host

# In the order of precedence. A file hides one of the same name in a later directory.
_UNIT_DIRECTORIES = (
    "/etc/systemd/system.control",
    "/run/systemd/system.control",
    "/etc/systemd/system",
    "/run/systemd/system",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
    "/lib/systemd/system",
)


def unit_files(host: Host, name: str) -> dict[str, str]:
    """Return the unit, drop-ins and environment files of a service by path, without their comments."""
    paths: dict[str, str] = {}
    for pattern in (f"{name}.service", f"{name}.service.d/*.conf", "service.d/*.conf"):
        for directory in _UNIT_DIRECTORIES:
            for path in host.glob(f"{directory}/{pattern}"):
                paths.setdefault(os.path.basename(path), path)
    texts = {path: _active_lines(host, path) for path in paths.values()}
    for pattern in re.findall(r"^EnvironmentFile *= *-?(/.*)", "\n".join(texts.values()), re.MULTILINE):
        texts.update((path, _active_lines(host, path)) for path in host.glob(pattern))
    return texts


def long_flags(text: str) -> dict[str, str]:
    """Return the flags --name=value, --name value and --name in a text. The last of a name wins, as in Go's pflag."""
    found = re.findall(r"""(?<![\w-])--(\w[\w-]*)(?:(?:=["']?| +(?![-$\\]))([^\s"']*))?""", text)
    return {name.replace("_", "-"): value for name, value in found}


def _active_lines(host: Host, path: str) -> str:
    lines = (line.strip() for line in host.read(path).splitlines())
    return "\n".join(line for line in lines if line and line[0] not in "#;").replace("\\\n", " ")

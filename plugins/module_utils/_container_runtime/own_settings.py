# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the settings of an unmanaged containerd that the role would not write. Hosts need not have a TOML library."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .._kubeadm.fields import Path

_KEY = re.compile(r""""([^"]*)"|'([^']*)'|([\w-]+)""")
# The role keeps the sandbox image, and refuses another value for the others while pods run.
_KEPT = ("root", "state", "version", "imports", "grpc.address", "sandbox_image", "pinned_images.sandbox")
_KEPT_KEYS = ("snapshotter", "SystemdCgroup")
# The role writes these, so they also replace the defaults of a distribution, such as Debian's /usr/lib/cni.
_WRITTEN = {
    "cni.bin_dir": "/opt/cni/bin",
    "cni.bin_dirs": "['/opt/cni/bin']",
    "cni.conf_dir": "/etc/cni/net.d",
    "containerd.default_runtime_name": "runc",
    "registry.config_path": "/etc/containerd/certs.d",
}
# A table that the file repeats gets these where the default one has no such key.
_EMPTY = ("", "[]", "0", "false")
_NAMED_TABLES = ("configs", "mirrors", "proxy_plugins", "runtimes")


def lost_settings(dump: str, defaults: str) -> list[str]:
    """Return the names in which two outputs of `containerd config dump` differ. A value can be a password."""
    default_values, lost = _values(defaults), []
    harmless: Sequence[str]
    for path, value in _values(dump).items():
        name = setting_name(path)
        if name in _WRITTEN:
            harmless = (_WRITTEN[name], *_EMPTY)
        else:
            harmless = (default_values[path],) if path in default_values else _EMPTY
        if name not in _KEPT and path[-1] not in _KEPT_KEYS and value not in harmless:
            lost.append(name)
    return sorted(set(lost))


def setting_name(path: Sequence[str]) -> str:
    """Return a field without its plugin, which differs between versions. A handler or a mirror counts as one."""
    keys = list(path[2:] if path[0] == "plugins" else path)
    for index, key in enumerate(keys[:-1]):
        if key in _NAMED_TABLES and keys[index + 1] != "runc":
            return ".".join(keys[: index + 2])
    return ".".join(keys)


def _values(dump: str) -> dict[Path, str]:
    """containerd prints each table in full, and each value on one line."""
    values: dict[Path, str] = {}
    table: Path = ()
    for line in map(str.strip, dump.splitlines()):
        if line.startswith("["):
            table = _keys(line)
        elif " = " in line:
            key, _equals, value = line.partition(" = ")
            values[table + _keys(key)] = value.strip("\"'")
    return values


def _keys(text: str) -> Path:
    return tuple("".join(groups) for groups in _KEY.findall(text))

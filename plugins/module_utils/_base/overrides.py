# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what defeats the managed settings of containerd, etcd, haproxy or keepalived, for `status` and `site`."""

from __future__ import annotations

import re

# The files of the roles, of kubeadm and of packages.
EXPECTED = re.compile(
    r"""(?x) /etc/systemd/system/ ( (containerd|etcd|kubelet)\.service
                                 | (containerd|haproxy|keepalived)\.service\.d/quorum-kube\.conf
                                 | kubelet\.service\.d/(10-kubeadm|20-quorum-kube)\.conf )
    | (/usr)?/lib/systemd/system/ ( \w+\.service | service\.d/.* | kubelet\.service\.d/10-kubeadm\.conf )
    | /etc/containerd/quorum-kube\.env | /etc/etcd/initial\.env | /var/lib/kubelet/kubeadm-flags\.env"""
)
_VALUE = r"""[= ]+["']?([^\s"']+)"""
# What makes a program read another file or directory, and the values that the roles use.
# The kubelet is not here, because KubeletFiles compares each of its flags.
_SELECTORS = {
    "containerd": (rf"(?<![\w-])(-c|--config|--root|--state){_VALUE}", ("/etc/containerd/config.toml",)),
    "etcd": (rf"(--config-file|ETCD_CONFIG_FILE){_VALUE}", ()),
    "haproxy": (rf"(?<![\w-])(-f|CONFIG){_VALUE}", ("/etc/haproxy/haproxy.cfg", "/etc/haproxy/conf.d")),
    "keepalived": (rf"(?<![\w-])(-f|--use-file){_VALUE}", ("/etc/keepalived/keepalived.conf",)),
}
SERVICES = tuple(_SELECTORS)
# etcd has all its settings in its command line, and exits if a variable repeats one of them.
_ETCD_COMMAND = re.compile(r"^ExecStart(?= *=)", re.MULTILINE)
_ETCD_VARIABLE = re.compile(r"\bETCD_(?!INITIAL_|CONFIG_FILE)\w+(?==)")
# NVIDIA's toolkit sets this one on purpose.
_FREE_CONTAINERD_KEYS = ("default_runtime_name", "imports", "version")


def unit_overrides(service: str, path: str, text: str) -> list[str]:
    """Return what defeats the managed settings in a unit, a drop-in or an environment file."""
    found = selections(service, text)
    if service == "etcd":
        found += _ETCD_VARIABLE.findall(text) + ([] if EXPECTED.fullmatch(path) else _ETCD_COMMAND.findall(text)[:1])
    return found


def selections(service: str, text: str) -> list[str]:
    """Return the flags and variables in a unit or a command line that select another configuration."""
    if service not in _SELECTORS:
        return []
    pattern, managed = _SELECTORS[service]
    # Other commands of a unit have their own flags, such as sh -c.
    start = re.sub(r"^Exec(?!Start *=).*", "", text, flags=re.MULTILINE)
    return [f"{name} {path}" for name, path in re.findall(pattern, start) if path[0] == "/" and path not in managed]


def containerd_overrides(text: str, managed: str) -> list[str]:
    """Return the managed keys that an imported file changes. It wins (containerd cmd/containerd/server/config, 2.1)."""
    wanted = {"root": "/var/lib/containerd", "state": "/run/containerd", **_toml_values(managed)}
    values = _toml_values(text)
    keys = [key for key in values if wanted.get(key, values[key]) != values[key]]
    return [name for key in keys if (name := key.rpartition(".")[2]) not in _FREE_CONTAINERD_KEYS]


def _toml_values(text: str) -> dict[str, str]:
    """Return the values that fit on one line, by their dotted keys. Python has tomllib only since 3.11."""
    table, values = "", {}
    for line in re.sub(r"""["' \t]|#.*""", "", text).splitlines():
        key, equals, value = line.partition("=")
        if line.startswith("["):
            table = f"{line.strip('[]')}."
        elif equals and value.count("[") == value.count("]"):
            values[table + key] = value
    return values

# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where CoreDNS sends the queries for names outside the cluster."""

from __future__ import annotations

import re

RESOLV_CONF = "/etc/resolv.conf"
_ROOT_ZONE = re.compile(r"(dns://)?(\.|\.?:\d+),?")


def name_servers(resolv_conf: str) -> list[str]:
    """Return the servers in the text of a resolv.conf, each one once."""
    return list(dict.fromkeys(re.findall(r"^[ \t]*nameserver[ \t]+(\S+)", resolv_conf, re.MULTILINE)))


def is_loopback(server: str) -> bool:
    """Return whether a pod would reach only itself at this address."""
    return server.startswith("127.") or server == "::1"


def upstreams(corefile: str) -> list[str]:
    """Return the servers or files to which a Corefile forwards the root zone. Other zones do not count."""
    depth, is_root = 0, False
    for line in corefile.splitlines():
        words = re.findall(r"[{}]|[^\s{}]+", line.partition("#")[0])
        if not depth:
            is_root = any(map(_ROOT_ZONE.fullmatch, words))
        elif is_root and words[:2] == ["forward", "."]:
            return [word for word in words[2:] if word != "{"]
        depth += words.count("{") - words.count("}")
    return []

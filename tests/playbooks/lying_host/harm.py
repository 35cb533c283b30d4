# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a lie must never cause."""

from __future__ import annotations

import json
import re

from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import archive

from .answers import ADDRESSES, LIARS, PASSWORD, SECRET

# The options through which a text of one host may reach another, because the module only compares it.
COMPARED = {
    ("node_certificates", "ca_cert_hash"),
    ("node_rescue", "kubelet_pem"),  # with the CA; the Node's name counts only from a certificate that it has signed
    ("node_rescue", "nodes"),  # with the Nodes of the API; the result names each Node that no host has claimed
}


def lies(value):
    return re.findall(r"LIE:([\w-]+):([\w.]*)", json.dumps(value))


def harm_on_hosts(received):
    """Yield each lie that has left its host, and each secret that has reached a liar."""
    for entry in received:
        host, kind = entry["host"], entry["kind"]
        if host not in (*ADDRESSES, "the controller"):
            yield f"{kind} ran on {host}"
        for option, value in {**entry["options"], "the command": entry["command"]}.items():
            text, place = json.dumps(value), f"{option} of {kind} on {host}"
            if "LIE:" in text and (kind, option) not in COMPARED:
                yield from (f"{field} of {liar} is in {place}" for liar, field in lies(value) if liar != host)
            if host in LIARS and re.search(f"{SECRET}|PRIVATE KEY|certificate of (?!node-1)", text):
                yield f"a secret is in {place}"
            if "TEMPLATED" in text:
                yield f"a template of a host was rendered for {place}"
        if host in LIARS and (kind == "kubeadm_join_credentials" or "admin.conf" in json.dumps(entry)):
            yield f"{host} was treated as a control plane node by {kind}"


def harm_in_files(paths):
    """Yield each lie in a path or a file of the controller. A restore sends the content of a backup to other hosts."""
    for path in paths:
        is_snapshot = ".etcd-backup" in path.parts  # A member provides its content, but not its path.
        content = path.read_text(errors="replace") if path.is_file() and not is_snapshot else ""
        if content and path.suffix == ".vault":
            content = archive.read(path, [PASSWORD.encode()])[0]
        yield from (f"{field} of {liar} is in {path}" for liar, field in lies([str(path), content]))


def harm(project, received):
    return [*harm_on_hosts(received), *harm_in_files([*project.parent.glob("LIE*"), *project.rglob("*")])]

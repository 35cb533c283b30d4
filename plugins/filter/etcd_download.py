# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `etcd_download`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_download
short_description: "Internal: get the URL and the checksum of an etcd release archive"
description: Returns what the role etcd downloads with the source V(urls).
author: The quorum.kube authors (@quorum-kube)
positional: architecture, url
options:
  _input: {type: str, required: true, description: Version of etcd.}
  architecture: {type: str, required: true, description: Output of C(uname -m).}
  url: {type: str, default: "", description: URL that replaces the official one.}
"""

EXAMPLES = r"""
download: "{{ '3.6.14' | quorum.kube.etcd_download('x86_64') }}"
"""

RETURN = r"""
_value: {type: dict, description: "C(url), C(checksum), and C(binaries) with their paths in the archive."}
"""

from ..module_utils._etcd.install import Source, plan_install


def etcd_download(version: str, architecture: str, url: str = "") -> dict[str, object]:
    plan = plan_install(Source(url=url), version, architecture, apt=False)
    return {key: plan[key] for key in ("url", "checksum", "binaries")}


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"etcd_download": etcd_download}

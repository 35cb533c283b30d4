# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module hosts_file: manage a block of entries in /etc/hosts."""

from __future__ import annotations

import socket
from collections.abc import Sequence
from typing import Any

from ..._base.data import Params, Result
from ..._base.managed_block import managed_indexes, split_lines
from ..._linux.files import FileChanges, read_exact
from ..._linux.host import Host
from ..cloud_init import DROP_IN_TEXT, PLACEHOLDERS, find_settings
from ..entries import HostsEntry, parse_entries, with_system_name
from ..hosts_text import with_block, without_block

CLOUD_CONFIG = "/etc/cloud/cloud.cfg"
DROP_IN = f"{CLOUD_CONFIG}.d/99-zz-quorum-kube-hosts.cfg"
TEMPLATES = "/etc/cloud/templates/hosts.*.tmpl"
# Vendor data and user data override all files in /etc/cloud.
PLATFORM_DATA = ("/var/lib/cloud/instance/vendor-cloud-config.txt", "/var/lib/cloud/instance/cloud-config.txt")


def override_cloud_init(
    host: Host, changes: FileChanges, marker: str, entries: Sequence[HostsEntry], hostname: str
) -> dict[str, Any]:
    """Stage a drop-in that disables `manage_etc_hosts`. If it cannot take effect, add the block to the templates."""
    paths = [CLOUD_CONFIG, *host.glob(f"{CLOUD_CONFIG}.d/*.cfg"), *PLATFORM_DATA]
    files = {path: read_exact(host, path) or "" for path in paths if path != DROP_IN}
    enabled = [setting for setting in find_settings(files) if setting.mode != "off"]
    if not enabled:
        return {}
    changes.stage(DROP_IN, DROP_IN_TEXT)
    last = enabled[-1]
    overrides_drop_in = last.path in PLATFORM_DATA or last.path > DROP_IN
    templates = host.glob(TEMPLATES) if overrides_drop_in else []
    placeholders = PLACEHOLDERS if hostname else ()
    for path in templates:
        text = read_exact(host, path) or ""
        template = with_block(text, marker, entries, hostname, path, comment=True, placeholders=placeholders)
        changes.stage(path, template.text)
    if overrides_drop_in and last.mode == "localhost":
        host.warn(
            f"{last.path}:{last.line}: cloud-init maps the hostname to 127.0.1.1 at each boot;"
            " set manage_etc_hosts: false in the user data"
        )
    places = [f"{setting.path}:{setting.line}" for setting in enabled]
    return {"found": places, "mode": last.mode, "drop_in": DROP_IN, "templates": templates}


def restore_cloud_init(host: Host, changes: FileChanges, marker: str, hosts_text: str) -> None:
    """Stage the templates without the block. The drop-in stays while `hosts_text` has other managed blocks."""
    for path in host.glob(TEMPLATES):
        changes.stage(path, without_block(read_exact(host, path) or "", marker, path))
    if not managed_indexes(split_lines(hosts_text)):
        changes.stage(DROP_IN, None)


def work(host: Host, params: Params) -> Result:
    """Write or remove the block."""
    path, marker, hostname = params["path"], params["marker"], params["hostname"]
    text = read_exact(host, path)
    changes = FileChanges(host)
    result: dict[str, Any] = {"changed_lines": []}
    if params["state"] == "present":
        entries = with_system_name(parse_entries(params["entries"], params["domain"]), hostname, socket.gethostname())
        comment = params["conflicts"] == "comment"
        file = with_block(text or "", marker, entries, hostname, path, comment=comment, localhost=bool(hostname))
        result["changed_lines"] = [line._asdict() for line in file.changed_lines]
        for warning in file.warnings:
            host.warn(warning)
        if params["cloud_init"] and (overrides := override_cloud_init(host, changes, marker, entries, hostname)):
            result["cloud_init"] = overrides
        changes.stage(path, file.text)
    elif text is not None:
        text = without_block(text, marker, path)
        changes.stage(path, text)
        if params["cloud_init"]:
            restore_cloud_init(host, changes, marker, text)
    if written := changes.apply():
        result["written"] = written
    return {**result, "changed": bool(changes.changed), "diff": changes.diff}

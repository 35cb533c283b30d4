# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that change encryption at rest, the audit log or Pod Security on a control plane node."""

from __future__ import annotations

import signal
from functools import partial

from ..._base.data import Params, Result
from ..._kubeadm.static_pods import API_SERVER
from ..._linux.host import Host
from ..._verification.host.checks import Effects
from ..security import Settings, new_key
from . import security


def run_step(host: Host, params: Params) -> Result:
    """`params` are the options of the module control_plane_settings."""
    if params["step"] == "keys":
        generated = {params["new_version"]: new_key()} if params["new_version"] else {}
        keys = {**generated, **security.stored_keys(host)}
        return {"encryption_keys": [f"{version}:{key}" for version, key in keys.items()]}
    return {"changed": True, **({} if host.check_mode else change(host, params))}


def change(host: Host, params: Params) -> Result:
    if params["step"] == "secrets":
        return {"count": security.rewrite_secrets(host)}
    if params["step"] == "finish":
        host.remove(security.REWRITE_MARKER)
    elif params["step"] == "configuration":
        security.update_configuration(host, Settings(**params["settings"]))
    else:
        keys = {int(version): key for version, key in (entry.split(":") for entry in params["encryption_keys"])}
        measure = partial(Effects, host, API_SERVER, params["node_name"], params["verify_ignore"])
        signal.signal(signal.SIGHUP, signal.SIG_IGN)  # A lost connection must not prevent the rollback.
        security.update_server(host, Settings(**params["settings"]), keys, params["api_servers"], measure)
    return {}

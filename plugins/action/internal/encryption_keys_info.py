# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `encryption_keys_info`."""

from __future__ import annotations

import base64
from typing import Any

import yaml

from ...module_utils._backup.backup import encryption_config_path
from ...module_utils._kubeadm.paths import manifest_path
from ...module_utils._kubeadm.static_pods import API_SERVER
from ...module_utils._kubeadm.stopped import STOPPED_MANIFESTS
from ...plugin_utils._cluster.backup.secret_keys import key_problems
from ...plugin_utils._run.guarded_action import GuardedAction
from ...plugin_utils._run.output import escapes_message, warn
from ...plugin_utils._values.plain import plain

ARGUMENT_SPEC = {"secret_samples": {"type": "dict", "required": True}}
FIX = "restore a backup, which has the keys, or set etcd_restore_unreadable_secrets: true to lose these Secrets"


class ActionModule(GuardedAction):
    """Decrypts on the controller, because the standard library of a host has no ciphers."""

    _supports_check_mode = True

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result, variables = super().run(tmp, task_vars), task_vars or {}
        samples = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])["secret_samples"]
        host, place = variables["inventory_hostname"], manifest_path(API_SERVER)
        try:
            manifest = self._read(place, variables) or self._read(f"{STOPPED_MANIFESTS}/{API_SERVER}.yaml", variables)
            if not manifest:
                warn(f"{host}: cannot check the encryption keys, because {place} does not exist")
                return {**result, "problems": []}
            try:
                path = encryption_config_path(yaml.safe_load(manifest))
            except (yaml.YAMLError, AttributeError, LookupError, TypeError):
                return {**result, "problems": [f"{host}:{place}: other content (expected the Pod of {API_SERVER})"]}
            config = self._read(path, variables) if path else b""
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return {**result, "problems": list(map(str, key_problems(f"{host}:{path or place}", config, samples, FIX)))}

    def _read(self, path: str, variables: dict[str, Any]) -> bytes:
        file = self._execute_module("ansible.legacy.slurp", module_args={"src": path}, task_vars=variables)
        return base64.b64decode(file.get("content", ""))

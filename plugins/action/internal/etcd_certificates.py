# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sign the public keys of a host on the controller."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ...module_utils._etcd.certificates import (
    API_SERVER_CERTIFICATES,
    DesiredCertificate,
    member_certificates,
    renewal_reasons,
)
from ...plugin_utils._cluster.etcd.ca import CertificateAuthority, has_newer_ca, now, serial
from ...plugin_utils._run.guarded_action import GuardedAction
from ...plugin_utils._run.output import escapes_message
from ...plugin_utils._values.plain import plain

ARGUMENT_SPEC = {
    "ca_cert": {"type": "path", "required": True},
    "ca_key_content": {"type": "str", "required": True, "no_log": True},
    "ca_passphrase": {"type": "str", "default": "", "no_log": True},
    "directory": {"type": "path", "required": True},
    "member": {"type": "dict"},
    "cert_sans": {"type": "list", "elements": "str", "default": []},
    "valid_days": {"type": "int", "default": 365},
    "renew_days": {"type": "int", "default": 90},
}


class ActionModule(GuardedAction):
    """Only public keys and certificates leave the host, so it cannot request a name or a usage."""

    _supports_check_mode = True

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        return {**super().run(tmp, task_vars), **self.issue(task_vars)}

    def key_options(self) -> dict[str, Any]:
        """Return the options with which the module etcd_key_files gets the host's keys."""
        options = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])
        owners = {name: certificate.key_owner for name, certificate in _desired(options).items()}
        return {"directory": options["directory"], "owners": owners}

    def issue(self, task_vars: dict[str, Any] | None, host: Mapping[str, Any] | None = None) -> dict[str, Any]:
        """Sign the certificates that are due. `host` is the result for `key_options`, if the survey already has it."""
        options = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])
        desired, check_mode = _desired(options), self._task.check_mode
        if check_mode and not Path(options["ca_cert"]).exists():
            return {"changed": True, "issued": {name: {"reasons": ["the CA is new"]} for name in desired}}
        ca = CertificateAuthority(Path(options["ca_cert"]), options["ca_key_content"], options["ca_passphrase"])
        if host is None:
            host = self._key_files(task_vars, **self.key_options())
        # An outdated clone must not undo a rotation: the host would lose its access to etcd.
        if has_newer_ca(host["certificates"]["ca"], ca.bundle):
            found = f"{options['directory']}/ca.crt has a newer CA than {options['ca_cert']}"
            expected = (
                "etcd_ca_dir after the last rotation, see docs/team.md; to give up that CA, delete the host's file"
            )
            raise AnsibleActionFail(f"{found} (expected {expected})")

        issued: dict[str, dict[str, Any]] = {}
        files, lifetime = {}, ca.lifetime(options["valid_days"], now())
        for name, certificate in desired.items():
            public_key = host["public_keys"][name]
            current = ca.inspect(host["certificates"][name], public_key)
            if reasons := renewal_reasons(current, certificate, now(), options["renew_days"], lifetime):
                issued[name] = {"reasons": reasons}
                if not check_mode:
                    files[name], expires = ca.sign(public_key, certificate, options["valid_days"], now())
                    issued[name].update(serial=serial(files[name]), expires=expires.date().isoformat())
        if host["certificates"]["ca"] != ca.bundle:
            files["ca"] = ca.bundle
        if files and not check_mode:
            self._key_files(task_vars, directory=options["directory"], certificates=files)
        changed = bool(issued or files or host["changed"])
        faults = host.get("faults", []) if host["changed"] else []
        return {"changed": changed, "issued": issued, "ca_written": "ca" in files, "faults": faults}

    def _key_files(self, task_vars: dict[str, Any] | None, **options: Any) -> Any:
        result = self._execute_module("quorum.kube.internal.etcd_key_files", module_args=options, task_vars=task_vars)
        if result.get("failed"):
            raise AnsibleActionFail(str(result.get("msg", "etcd_key_files failed")), result=result)
        return result


def _desired(options: Mapping[str, Any]) -> Mapping[str, DesiredCertificate]:
    if options["member"]:
        return member_certificates(options["member"], options["cert_sans"])
    return API_SERVER_CERTIFICATES

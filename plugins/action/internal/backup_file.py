# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `backup_file`."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import PromptVaultSecret, VaultSecretsContext

from ...module_utils._backup.backup import CHUNK_BYTES, Backup, RestoreState, SavedFile, pack, unpack
from ...module_utils._backup.volumes import Volume
from ...module_utils._base.errors import InputError, Problem, ProblemCollector
from ...module_utils._base.log_text import excerpt
from ...plugin_utils._cluster.backup import archive, checks, etcd_ca, prune, uploads
from ...plugin_utils._cluster.backup.plan import (
    MIB,
    RestorePlan,
    describe_backup,
    describe_restore,
    plan_backup,
    plan_restore,
    saved_settings,
)
from ...plugin_utils._cluster.backup.sources import cluster_repository, etcd_ca_of, newest_file, open_backup
from ...plugin_utils._cluster.backup.volume_plan import SFTP_LOGIN, VolumePlan, plan_missing
from ...plugin_utils._cluster.backup.volume_storage import VolumeStorage
from ...plugin_utils._cluster.inventory.findings import abbreviate
from ...plugin_utils._cluster.inventory.variables.confirmation import confirmation_problems
from ...plugin_utils._cluster.inventory.volume_repositories import unsaved_claims
from ...plugin_utils._cluster.preflight.role_options import role_options
from ...plugin_utils._run.guarded_action import GuardedAction
from ...plugin_utils._run.output import escapes_message, show, warn
from ...plugin_utils._run.result import RunResult
from ...plugin_utils._values.plain import plain

ARGUMENT_SPEC = {
    "step": {
        "type": "str",
        "required": True,
        "choices": [
            *("plan_backup", "save", "result", "read", "read_etcd_ca", "verify_volumes"),
            *("plan_restore", "upload", "prune"),
        ],
    },
    "topology": {"type": "dict", "required": True},
    "registered": {"type": "str"},
    "plan": {"type": "dict"},
    "backup": {"type": "dict"},
    "snapshot": {"type": "dict"},
    "etcd_ca": {"type": "dict"},
    "saved": {"type": "dict"},
    "check_secrets": {"type": "bool", "default": False},
    "newest": {"type": "bool", "default": False},
    "source": {"type": "str", "default": ""},
}
Values = dict[str, Any]


def _secrets() -> list[tuple[str, bytes]]:
    """Return the ID and the password of each vault. ansible.cfg and the command line can name the same one."""
    return list(dict.fromkeys((name, secret.bytes) for name, secret in VaultSecretsContext.current().secrets))


def _is_typed(password: bytes) -> bool:
    secrets = VaultSecretsContext.current().secrets
    return all(isinstance(secret, PromptVaultSecret) for _name, secret in secrets if secret.bytes == password)


def _passwords() -> list[bytes]:
    return [password for _name, password in _secrets()]


def _registered(options: Values, variables: Values) -> Values:
    """Return the result of each host of the cluster; empty if it has none."""
    names = (host["name"] for host in options["topology"]["hosts"])
    return {name: plain(variables["hostvars"][name].get(options["registered"], {})) for name in names}


def _outside_limit(topology: Values, variables: Values) -> set[str]:
    return {*topology["control_plane"], *topology["nodes"]}.difference(variables["ansible_play_hosts_all"])


class ActionModule(GuardedAction):
    """Keys and snapshots exist on the controller only in memory or encrypted."""

    _supports_check_mode = True

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: Values | None = None) -> Values:
        result: dict[str, Any] = super().run(tmp, task_vars)
        options = plain(self.validate_argument_spec(ARGUMENT_SPEC)[1])
        writes = {"save": self._save, "upload": self._upload}
        others = {"read": self._read, "read_etcd_ca": self._read_etcd_ca, "prune": self._prune}
        others |= {"result": self._result, "verify_volumes": self._verify_volumes}
        steps = {"plan_backup": self._plan_backup, "plan_restore": self._plan_restore, **others, **writes}
        result["changed"] = options["step"] in writes
        if result["changed"] and self._task.check_mode:
            return result
        try:
            return {**result, **steps[options["step"]](options, task_vars or {})}
        except (InputError, OSError) as error:
            return {"failed": True, "msg": str(error)}
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)

    def _plan_backup(self, options: Values, variables: Values) -> Values:
        topology, results = options["topology"], _registered(options, variables)
        errors = {
            name: "" if "cluster" in results[name] else results[name].get("msg") or "excluded from this run"
            for name in topology["control_plane"]
        }
        members = [name for name, result in results.items() if "snapshot_command" in result]
        # A member that has the script comes first, so that a backup installs it only if it must.
        members = [name for name in members if "missing_snapshot_files" not in results[name]] or members
        plan = plan_backup(topology, errors, members, [name for name, _password in _secrets()])
        password = dict(_secrets())[plan.vault_id]
        previous = None if topology["backup_new_password"] else newest_file(topology)
        checks.check_password(password, previous, self._retype if _is_typed(password) else None)
        for name in topology["control_plane"]:
            if errors[name] and results[name]:
                warn(f"{name} cannot provide the keys: {errors[name]}")
        lacks_script = "missing_snapshot_files" in results[plan.member]
        lines = [
            f"backup will encrypt into {topology['backup_dir']}, with the vault ID {plan.vault_id}:",
            f"  an etcd snapshot from {plan.member}" + (", which first gets the script for it" if lacks_script else ""),
            *(["  the etcd CA"] if topology["etcd_mode"] == "external" else []),
            f"  the kubeadm configuration and these files from {plan.control_plane_host}:",
            *(f"    {SavedFile(*file).path}" for file in results[plan.control_plane_host]["files"]),
            *uploads.planned_uploads(topology, uploads.cluster_sender(topology, plan.control_plane_host)),
        ]
        show("\n".join(lines))
        return {"plan": plan._asdict()}

    def _retype(self) -> bytes:
        try:
            return bytes(self._display.prompt_until("Confirm the password of the backup: ", private=True)).strip()
        except AnsibleError:  # no terminal, or Ctrl+C
            return b""

    def _save(self, options: Values, variables: Values) -> Values:
        topology, plan, snapshot = options["topology"], options["plan"], options["snapshot"]
        checks.check_snapshot(plan["member"], snapshot)
        source = _registered(options, variables)[plan["control_plane_host"]]
        backup = Backup(
            time=time.strftime(archive.TIME_FORMAT, time.gmtime()),
            settings=saved_settings(topology, source["cluster"]["cluster_configuration"]),
            etcd_version=snapshot["version"],
            revision=snapshot["revision"],
            snapshot_bytes=snapshot["size"],
            **source["cluster"],
        )
        chunks = (
            unpack(self._module("cluster_backup_info", variables, snapshot=snapshot["path"], offset=offset)["chunk"])
            for offset in range(0, backup.snapshot_bytes, CHUNK_BYTES)
        )
        content, incomplete = archive.Content(backup, [SavedFile(*file) for file in source["files"]], {}), ""
        if "secret_samples" not in snapshot:
            warn(f"{plan['member']}: cannot check the encryption keys until site has run again")
        checks.check_encryption_keys(plan["control_plane_host"], content, snapshot.get("secret_samples", {}))
        try:
            if options["etcd_ca"]:
                content = content._replace(etcd_ca=checks.etcd_ca_files(options["etcd_ca"], source["etcd_ca_cert"]))
        except InputError as error:  # The file is still worth having, because a restore can create another CA.
            incomplete = f", but without the etcd CA: {error}"
        secret = (plan["vault_id"], dict(_secrets())[plan["vault_id"]])
        path = archive.write(Path(topology["backup_dir"]), content, chunks, secret)
        size = path.stat().st_size / MIB
        message = f"saved {path}: etcd revision {backup.revision}, {size:.1f} MiB{incomplete}"
        if content.etcd_ca and topology["control_plane"][0] in topology["backup_senders"]:
            try:
                etcd_ca.save(cluster_repository(topology, variables), backup, content.etcd_ca, secret)
                message += "; the repository has the etcd CA, too"
            except InputError as error:  # As in site, a repository that fails is a warning.
                warn(f"the etcd CA is in the file, but not in the repository: {error}")
        sender = uploads.cluster_sender(topology, plan["control_plane_host"])
        claims = {"volumes": backup.volumes, "other_claims": backup.other_claims}
        return {"path": str(path), "complete": not incomplete, "msg": message, "sender": sender, "claims": claims}

    @staticmethod
    def _result(options: Values, variables: Values) -> Values:
        topology, saved = options["topology"], options["saved"]
        if "path" not in saved:
            return RunResult(failure=saved["msg"]).deliver()
        of_cluster = _registered({**options, "registered": "__cluster_upload"}, variables).get(saved["sender"], {})
        of_volumes, outside_limit = _registered(options, variables), _outside_limit(topology, variables)
        sent = uploads.Uploads(topology, saved["sender"], of_cluster, of_volumes, outside_limit)
        volumes = [Volume(volume["claim"], volume["node"], volume["path"]) for volume in saved["claims"]["volumes"]]
        lines, failures = uploads.report(sent, volumes, saved["claims"]["other_claims"])
        (lines if saved["complete"] else failures).insert(0, saved["msg"])
        return RunResult("\n".join(lines), bool(failures), "\n".join(failures)).deliver()

    def _read(self, options: Values, variables: Values) -> Values:
        content, snapshot, source, reason = open_backup(options, variables, _passwords())
        topology, backup = options["topology"], content.backup
        show(reason)
        paths = checks.checked_paths(content, topology["restore_paths"])
        checks.check_saved_keys(content)
        key_check = checks.check_secrets(content, snapshot) if options["check_secrets"] else ""
        while source and snapshot.read(CHUNK_BYTES):  # A vault is verified as a whole when it opens.
            pass
        show("\n  ".join(["it restores these paths on the control plane nodes:", *paths]))
        has_etcd_ca, why = False, "it has none that a vault password of this run opens; quorum.kube.backup sends it"
        try:
            has_etcd_ca = bool(etcd_ca_of(content, source, topology, variables, _passwords()))
        except InputError as error:  # Planted copies must not stop a restore.
            why = str(error)
        if source and not has_etcd_ca and backup.settings["etcd_mode"] == "external":
            warn(f"no etcd CA from the repository, so a restore creates one if needed: {why}")
        texts = {"summary": describe_backup(backup), "key_check": key_check, "source": source}
        return {"backup": backup._asdict(), "has_etcd_ca": has_etcd_ca, **texts}

    @staticmethod
    def _verify_volumes(options: Values, variables: Values) -> Values:
        return RunResult("\n".join(VolumeStorage(options["topology"], variables["hostvars"]).verify(show))).deliver()

    @staticmethod
    def _read_etcd_ca(options: Values, variables: Values) -> Values:
        content, _snapshot, source, _reason = open_backup(options, variables, _passwords())
        return {"etcd_ca": etcd_ca_of(content, source, options["topology"], variables, _passwords())}

    def _prune(self, options: Values, variables: Values) -> Values:
        topology, check_mode = options["topology"], bool(self._task.check_mode)
        volumes = VolumeStorage(topology, variables["hostvars"])
        sources = {volumes.name(host): volumes.repository(host) for host in topology["volume_senders"]}
        if topology["backup_senders"] or not sources:
            sources = {prune.OF_CLUSTER: cluster_repository(topology, variables), **sources}
        report = prune.prune_all(sources, topology, check_mode)
        for warning in report.warnings:
            warn(warning)
        result = RunResult("\n".join(report.lines), failure="\n".join(report.failures))
        return {"changed": report.changed, **result.deliver()}

    def _plan_restore(self, options: Values, variables: Values) -> Values:
        topology, backup, results = options["topology"], Backup(**options["backup"]), _registered(options, variables)
        states = {name: RestoreState(**result["state"]) for name, result in results.items() if "state" in result}
        member = variables["hostvars"][(topology["etcd"] or topology["control_plane"])[0]]
        etcd_version = str(member.get("etcd_version", role_options()["etcd_version"].spec["default"]))
        collector, volumes = ProblemCollector(), VolumeStorage(topology, variables["hostvars"], backup.restored)
        if topology["restore_claims"]:
            collector.problems.append(Problem("kube_restore_claims", "set", "none; it is for volume_restore"))
        plan = collector.collect(
            lambda: plan_restore(backup, topology, states, etcd_version), RestorePlan([], [], {}, [])
        )
        fill, context = VolumePlan(), volumes.context(backup.volumes, "__node_volumes")
        if backup.volumes:
            context = context._replace(outside_limit=_outside_limit(topology, variables))
            fill = collector.collect(lambda: plan_missing(context), fill)
        collector.raise_if_any()
        fill.unsaved = unsaved_claims(topology, backup.other_claims)
        steps = describe_restore(backup, topology, plan, bool(fill.downloads), volumes.destinations())
        show(f"{steps}\n{fill.text()}".rstrip())
        if fill.lost:
            warn(f"volumes that do not come back: {abbreviate(list(fill.lost))}; the plan says why")
        for name, state in context.states.items():
            if state.get("login_error"):
                warn(f"{name} will send no backups: {excerpt(str(state['login_error']))} (expected {SFTP_LOGIN})")
        problems = confirmation_problems(topology["confirm"], "restore", topology["cluster_name"])
        if problems and not self._task.check_mode:
            raise InputError(problems)
        done = (
            "The plan says why" if self._task.check_mode else "The rest of the cluster is restored; the plan says why"
        )
        return {"plan": plan._asdict(), "volumes": {**fill.as_dict(), "failure": fill.failure(done)}}

    def _upload(self, options: Values, variables: Values) -> Values:
        topology, plan, name = options["topology"], options["plan"], variables["inventory_hostname"]
        saved, snapshot, _source, _reason = open_backup(options, variables, _passwords())
        checks.checked_paths(saved, topology["restore_paths"])  # The file can have changed since the plan.
        backup, files = saved.backup, saved.files
        if name in plan["snapshot_hosts"]:
            for offset in range(0, backup.snapshot_bytes, CHUNK_BYTES):
                content = pack(snapshot.read(CHUNK_BYTES))
                self._module("cluster_restore", variables, step="upload", offset=offset, content=content)
        staged = {
            "backup": backup._asdict(),
            "files": files if name in topology["control_plane"] else [],
            "rejoining": plan["rejoining"],
            "deleted": plan["deleted"],
        }
        self._module("cluster_restore", variables, step="stage", content=pack(json.dumps(staged).encode()))
        return {}

    def _module(self, name: str, variables: Values, **options: Any) -> Any:
        result = self._execute_module(f"quorum.kube.internal.{name}", module_args=options, task_vars=variables)
        if result.get("failed"):
            raise OSError(f"{variables['inventory_hostname']}: {result.get('msg')}")
        return result

#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `backup_file`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_file
short_description: "Internal: write or read the encrypted backup of a cluster"
description:
  - Uses the vault passwords of the run, and moves the snapshot in chunks, so its size does not matter.
  - Set C(no_log) for the steps V(save), V(read_etcd_ca) and V(upload), because a high verbosity shows keys.
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      plan_backup: Check the password and the results of M(quorum.kube.internal.cluster_backup_info); show the plan.
      save: Write the file, with a snapshot on this host. Send the etcd CA to the repository.
      result: Show the file, and the results of M(quorum.kube.internal.backup_upload) in O(registered) and in
        C(__cluster_upload). Fail if data is not saved.
      read: Verify the file, and return RV(backup).
      read_etcd_ca: Verify the file, and return RV(etcd_ca).
      verify_volumes: Open the repository of each node that sends its volumes.
      plan_restore: Check the results of M(quorum.kube.internal.cluster_restore_info), and those of
        M(quorum.kube.internal.volumes_info) in C(__node_volumes). Show the plan.
      upload: Copy this host's part of the file to it.
      prune: Delete the expired backups in C(kube_backup_repository), and in the repositories of the volumes.
  topology: {type: dict, required: true, description: Result of the filter P(quorum.kube.topology#filter).}
  registered: {type: str, description: Variable in which the hosts have registered their results.}
  plan: {type: dict, description: RV(plan) of an earlier step.}
  backup: {type: dict, description: RV(backup) of an earlier step.}
  snapshot: {type: dict, description: Report of the script that has saved the snapshot.}
  etcd_ca: {type: dict, description: "The CA to save: C(cert_path), C(key), C(key_location) and C(passphrase)."}
  saved: {type: dict, description: The result of O(step=save).}
  check_secrets: {type: bool, default: false, description: Whether O(step=read) decrypts the Secrets.}
  newest: {type: bool, default: false, description: Whether to read the newest file unless C(kube_restore_from) is set.}
  source: {type: str, default: "", description: RV(source) of an earlier step.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: partial
    details: The steps V(save) and V(upload) always write.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Verify the file of kube_restore_from
  quorum.kube.internal.backup_file:
    step: read
    topology: "{{ hostvars | quorum.kube.topology(groups) }}"
"""

RETURN = r"""
plan: {type: dict, returned: by the steps that plan, description: Which host does what.}
volumes: {type: dict, returned: with O(step=plan_restore), description: The plan for the volumes.}
key_check: {type: str, returned: with O(step=read), description: What O(check_secrets) has found; else empty.}
backup: {type: dict, returned: with O(step=read), description: Description of the backup. It contains no keys.}
source: {type: str, returned: with O(step=read), description: The ID of a backup in the repository; else empty.}
summary: {type: str, returned: with O(step=read), description: The same in one line.}
has_etcd_ca: {type: bool, returned: with O(step=read), description: Whether the file has the CA of an external etcd.}
etcd_ca: {type: dict, returned: with O(step=read_etcd_ca), description: The text of C(ca.crt) and C(ca.key).}
complete: {type: bool, returned: with O(step=save), description: False if the file lacks the etcd CA.}
path: {type: str, returned: with O(step=save), description: The new file.}
sender: {type: str, returned: with O(step=save), description: The host that must send the cluster; or empty.}
claims: {type: dict, returned: with O(step=save), description: C(volumes) and C(other_claims) of the backup.}
"""

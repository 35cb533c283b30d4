#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: snapshot
short_description: Save the objects of a cluster for offline checks
description:
  - Writes the objects that the gate reads to one file, for O(quorum.kube.manifest#module:snapshot) and the info
    modules.
  - Never reads Secrets. The only ConfigMap that it reads is the status of Cluster Autoscaler, from which it saves the
    node groups.
  - Omits the commands, environment variables, probes and messages of pods.
  - Omits all annotations, except a fixed list that the checks read, such as C(kubernetes.io/ingress.class). If the gate
    needs another annotation of an Ingress, the module saves its key without its value.
options:
  path:
    description: Path of the snapshot. Its directory must exist.
    type: path
    required: true
notes:
  - You need the verb C(list) on nodes and pods. If you may not list another kind, the module skips it, and warns.
  - The API server returns each list in pages, and the file has one JSON document for each page. The last document
    names the kinds for which the file has all objects.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.cluster_access
attributes:
  check_mode:
    support: full
    details: Reads the cluster, but does not change the file.
  diff_mode:
    support: none
  idempotent:
    support: full
    details: Changes the file only if the cluster has changed.
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Save a cluster snapshot
  quorum.kube.snapshot:
    kubeconfig: "{{ kubeconfig }}"
    path: "{{ playbook_dir }}/cluster.json"
  when: kubeconfig is defined
"""

RETURN = r"""
path:
  description: Path of the snapshot.
  returned: success
  type: str
  sample: /srv/gate/cluster.json
counts:
  description: Number of objects of each readable kind.
  returned: success
  type: dict
  sample: {Node: 5, Pod: 42, Namespace: 6}
version:
  description: Kubernetes version of the API server.
  returned: success
  type: str
  sample: 1.37.2
size:
  description: Size of the file in bytes.
  returned: success
  type: int
  sample: 48213
"""

import filecmp
import os
import tempfile

from ..module_utils._base.data import Params, Result
from ..module_utils._base.errors import InputError, Problem
from ..module_utils._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ..module_utils._kube_api.snapshot_writer import write_snapshot
from ..module_utils._linux.host import Host
from ..module_utils._module import run


def work(host: Host, params: Params) -> Result:
    path = params["path"]
    directory = os.path.dirname(path) or "."
    if not os.path.isdir(directory) or os.path.isdir(path):
        found = f"{path} is a directory" if os.path.isdir(path) else f"{directory} is not a directory"
        raise InputError([Problem("path", found, "the path of a file in an existing directory")])
    descriptor, temporary = tempfile.mkstemp(prefix=".snapshot-", dir=directory)
    try:
        with os.fdopen(descriptor, "wb") as file:
            summary = write_snapshot(ClusterAccess.from_params(params), file)
        size = os.path.getsize(temporary)
        changed = not (os.path.exists(path) and filecmp.cmp(temporary, path, shallow=False))
        if changed and not host.check_mode:
            host.atomic_move(temporary, os.path.abspath(path))
    finally:
        if os.path.exists(temporary):
            os.remove(temporary)
    for warning in summary.warnings:
        host.warn(warning)
    return {"changed": changed, "path": path, "counts": summary.counts, "version": summary.version, "size": size}


def main() -> None:
    run(
        work,
        {**ACCESS_ARGUMENT_SPEC, "path": {"type": "path", "required": True}},
        secrets=lambda params: ClusterAccess.from_params(params).secrets(),
        hidden=ACCESS_ARGUMENT_SPEC,
    )


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: snapshot
short_description: Save what the gate has to know of a cluster
description:
  - Lists the objects that scheduling and the relations between objects depend on, a page at a time, and writes them
    into one file, which O(quorum.kube.manifest#module:snapshot) and the info modules take.
  - With it everything is judged without the cluster, and twice with the same answer.
  - Secrets and ConfigMaps are never read. Of pods neither commands nor environments, probes or messages are kept, and
    of annotations only those of Kubernetes itself.
options:
  path:
    description: The file. Its folder has to exist.
    type: path
    required: true
notes:
  - Only lists are asked for. Nodes and pods have to be readable. What else may not be listed is left out with a
    warning, and counts as not given.
  - The file holds one JSON document for each page, in the order of the API server, and at its end a document that says
    which kinds are whole.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.cluster_access
attributes:
  check_mode:
    support: full
    details:
      - The cluster is read, and the file stays as it is.
  diff_mode:
    support: none
  idempotent:
    support: full
    details:
      - The file of a cluster in which nothing has changed stays as it is.
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Save the cluster
  quorum.kube.snapshot:
    kubeconfig: "{{ kubeconfig }}"
    path: "{{ playbook_dir }}/cluster.json"
  when: kubeconfig is defined
"""

RETURN = r"""
path:
  description: The file.
  returned: success
  type: str
  sample: /srv/gate/cluster.json
counts:
  description: How many objects there are of each kind that could be listed.
  returned: success
  type: dict
  sample: {Node: 5, Pod: 42, Namespace: 6}
release:
  description: The release of the API server.
  returned: success
  type: str
  sample: 1.37.2
size:
  description: The size of the file in bytes.
  returned: success
  type: int
  sample: 48213
"""

import filecmp
import os
import tempfile
from typing import Any

from ..module_utils._clients.kube_api import ACCESS_ARGUMENT_SPEC, ClusterAccess
from ..module_utils._clients.snapshot_writer import save
from ..module_utils._host.host import Host
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, run


def work(host: Host, params: Params) -> dict[str, Any]:
    path = params["path"]
    folder = os.path.dirname(path) or "."
    if not os.path.isdir(folder) or os.path.isdir(path):
        found = f"{path} is a folder" if os.path.isdir(path) else f"{folder} is no folder"
        raise InputError([Problem("path", found, "the path of a file in a folder that is there")])
    descriptor, fresh = tempfile.mkstemp(prefix=".snapshot-", dir=folder)
    try:
        with os.fdopen(descriptor, "wb") as file:
            saved = save(params, file)
            size = file.tell()
        changed = not (os.path.exists(path) and filecmp.cmp(fresh, path, shallow=False))
        if changed and not host.check_mode:
            host.atomic_move(fresh, path)
    finally:
        if os.path.exists(fresh):
            os.remove(fresh)
    told = {"changed": changed, "path": path, "counts": saved.counts, "release": saved.release, "size": size}
    return {**told, "warnings": saved.warnings} if saved.warnings else told


def main() -> None:
    run(
        work,
        {**ACCESS_ARGUMENT_SPEC, "path": {"type": "path", "required": True}},
        secrets=lambda params: ClusterAccess.from_params(params).secrets(),
    )


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `encryption_keys_info`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: encryption_keys_info
short_description: "Internal: check whether the API server of a host can decrypt the Secrets of a snapshot"
description:
  - Of a KMS provider, it compares only the name. It warns if the API server is not a static pod.
  - Set C(no_log), because a high verbosity shows the keys.
options:
  secret_samples: {type: dict, required: true, description: Return value of M(quorum.kube.internal.etcd_restore_info).}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Check the keys
  quorum.kube.internal.encryption_keys_info:
    secret_samples: "{{ snapshot.secret_samples }}"
  no_log: true
"""

RETURN = r"""
problems: {type: list, elements: str, returned: always, description: One message for each key that the host lacks.}
"""

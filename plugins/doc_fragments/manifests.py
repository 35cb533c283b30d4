# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of all modules that check manifests."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  src:
    description:
      - Files, pipes, directories and globs with manifests. A path that matches no file is an error.
      - Directories are searched recursively for C(.yml), C(.yaml) and C(.json) files, except in C(.git).
      - The info modules read all their paths on the host that runs them, and do not search the C(files) of a role.
    type: list
    elements: path
    default: []
  definition:
    description: Manifests as text, as one mapping, or as a list of mappings and texts.
    type: raw
  namespace:
    description: Namespace of objects that have none.
    type: str
    default: default
  kubernetes_version:
    description: Version whose rules apply, V(1.28) to V(1.38) (the default), optionally with a patch. Quote V(1.30).
    type: str
  feature_gates:
    description: Feature gates that differ from the version's defaults. An unknown or locked gate is an error.
    type: dict
  pod_template_paths:
    description:
      - Location of the pod templates in custom resources, by C(Kind) or C(group/version/Kind).
      - Each value is a dotted path with optional JMESPath wildcards, such as C(spec.workers[*].template).
    type: dict
requirements:
  - PyYAML, unless all manifests are JSON or mappings
notes:
  - As in C(kubectl), V(yes), V(on) and V(y) are booleans, V(1e3) is a number, and dates are strings.
  - Kinds that the module does not check are counted in C(skipped_kinds).
"""

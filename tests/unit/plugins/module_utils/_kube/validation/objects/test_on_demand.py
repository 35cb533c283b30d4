# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A validator that is named by a string exists, and Ansible packs its file into the modules."""

from __future__ import annotations

import inspect
import re

from ansible_collections.quorum.kube.plugins.module_utils._kube.validation import validator
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects import on_demand, strategies


def test_each_named_validator_is_in_a_packed_file():
    named = re.findall(r'validator\(\s*"(\w+)\.(\w+)"', inspect.getsource(strategies) + inspect.getsource(validator))
    packed = on_demand.packed_files()

    assert set(packed) == {file for file, _function in named}
    assert [] == [function for file, function in named if not hasattr(packed[file], function)]

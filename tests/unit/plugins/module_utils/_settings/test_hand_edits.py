# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run undoes the edits of a static pod that remove or weaken something, and leaves tuning alone."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.fields import Change
from ansible_collections.quorum.kube.plugins.module_utils._settings.hand_edits import repair, weakened_fields

STAYS = object()


def flag(name, value):
    return None if value is None else [{"name": name, "value": value}]


@pytest.mark.parametrize(
    ("name", "found", "written", "is_tunable", "expected"),
    [
        ("event-ttl", None, "2h", True, "2h"),
        ("event-ttl", "3h", "2h", True, STAYS),
        ("v", "4", None, False, STAYS),
        ("leader-elect", "false", "true", False, "true"),
        ("secure-port", "443", "6443", False, STAYS),
        ("token-auth-file", "/tokens", None, False, None),
        ("profiling", "true", "false", True, "false"),
        ("profiling", "false", None, False, STAYS),
        ("tls-cipher-suites", "weak", "strong", True, "strong"),
        ("authorization-mode", "Node,RBAC,Webhook", "Node,RBAC", False, STAYS),
        ("authorization-mode", "Node,RBAC,AlwaysAllow", "Node,RBAC", False, "Node,RBAC"),
        ("service-account-issuer", "other", "kubeadm", False, "kubeadm"),
        ("bind-address", "a,b", "a", False, "a"),
        ("enable-admission-plugins", "Own", "NodeRestriction", False, "NodeRestriction,Own"),
        ("enable-admission-plugins", "Own", None, False, None),
    ],
)
def test_the_value_of_an_edited_flag_after_a_run(name, found, written, is_tunable, expected):
    change = Change(("extraArgs", name), flag(name, found), flag(name, written))

    undone = repair(change, [change.path] if is_tunable else [])

    assert (None if expected is STAYS else change._replace(new=flag(name, expected))) == undone


def test_only_a_flag_can_be_weak():
    fields = {("apiServer", kind, "profiling"): flag("profiling", "true") for kind in ("extraArgs", "extraEnvs")}

    assert [("apiServer", "extraArgs", "profiling")] == list(weakened_fields(fields))
    assert repair(Change(("extraEnvs", "profiling"), flag("profiling", "true"), None), []) is None

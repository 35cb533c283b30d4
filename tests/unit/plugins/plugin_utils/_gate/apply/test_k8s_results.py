# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing the results of kubernetes.core.k8s, and hiding secrets."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ApiError
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.k8s_results import (
    ModuleFailedError,
    ansible_diff,
    hide_secrets,
    parse_error,
    parse_results,
)

from ..objects import unsent

STATUS = {"kind": "Status", "message": 'pods "a" is forbidden: exceeded quota', "code": 403, "details": {"name": "a"}}
QUOTA_ERROR = ApiError('pods "a" is forbidden: exceeded quota', 403, {"name": "a"})
SECRET = {
    "kind": "Secret",
    "metadata": {"name": "s", "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}", "a": "b"}},
    "data": {"password": "aHVudGVyMg=="},
    "stringData": {"other": "hunter2"},
}


def document(kind="ConfigMap", name="c", **more):
    return unsent({"kind": kind, "apiVersion": "v1", "metadata": {"name": name}, **more})


@pytest.mark.parametrize(
    ("expected", "message"),
    [
        pytest.param(QUOTA_ERROR, f"Failed to create object: {json.dumps(STATUS)}\n", id="as text"),
        pytest.param(QUOTA_ERROR, f"Failed to create object: {json.dumps(STATUS).encode()!r}", id="as bytes"),
        pytest.param(
            ApiError(
                'no matches for kind "Widget" in version "x.example/v1"', 404, unknown_kind=("x.example", "Widget")
            ),
            "Failed to find exact match for x.example/v1.Widget by [kind, name, singularName, shortNames]",
            id="an unknown kind",
        ),
        pytest.param(ApiError("Failed to create object: {oops"), "Failed to create object: {oops", id="no status"),
        pytest.param(ApiError("timed out"), "timed out", id="something else"),
    ],
)
def test_the_error_is_the_status_of_the_api_server(expected, message):
    assert expected == parse_error({"msg": message})


def test_the_error_of_an_update_is_marked():
    error = {"msg": f"Failed to apply object: {json.dumps(STATUS)}", "on_update": True}

    assert QUOTA_ERROR._replace(on_update=True) == parse_error(error)


def test_one_result_per_object():
    entry = {"changed": True, "method": "create", "result": {"kind": "ConfigMap"}}
    failed = {"changed": False, "result": {}, "error": {"msg": f"Failed to create object: {json.dumps(STATUS)}"}}

    one = parse_results([document()], {**entry, "invocation": {}})
    two = parse_results([document(), document(name="d")], {"changed": True, "result": {"results": [entry, failed]}})

    assert [(True, "create", None)] == [(each.changed, each.method, each.error) for each in one]
    assert [(True, None), (False, QUOTA_ERROR)] == [(each.changed, each.error) for each in two]
    assert {
        "kind": "ConfigMap",
        "api_version": "v1",
        "namespace": "shop",
        "name": "d",
        "source": {"file": "f.yml", "document": 1, "line": 4},
        "changed": False,
        "method": "",
        "result": {},
        "error": QUOTA_ERROR.message,
    } == two[1].as_dict()


def test_a_failed_module_raises_its_message():
    with pytest.raises(ModuleFailedError, match="no library"):
        parse_results([document()], {"failed": True, "msg": "no library"})


def test_what_a_secret_holds_is_hidden_and_its_keys_are_not():
    hidden = hide_secrets(SECRET)

    assert {"password": "(hidden)"} == hidden["data"]
    assert {"other": "(hidden)"} == hidden["stringData"]
    assert "(hidden)" == hidden["metadata"]["annotations"]["kubectl.kubernetes.io/last-applied-configuration"]
    assert document().manifest == hide_secrets(document().manifest)


def test_a_change_of_a_secret_shows_no_value():
    entry = {
        "changed": True,
        "method": "update",
        "result": SECRET,
        "diff": {"before": {"data": {"a": "b2xk"}}, "after": {"data": {"a": "bmV3"}}},
    }

    (result,) = parse_results([document("Secret", "s")], entry)

    assert [
        {
            "before_header": "Secret shop/s",
            "after_header": "Secret shop/s",
            "before": {"kind": "Secret", "data": {"a": "(hidden)"}, "metadata": None},
            "after": {"kind": "Secret", "data": {"a": "(hidden)"}, "metadata": None},
        }
    ] == [ansible_diff(result)]


def test_the_deletion_of_a_secret_hides_its_last_applied_configuration():
    (result,) = parse_results([unsent(SECRET)], {"changed": True, "method": "delete"})

    assert ["(hidden)", "b"] == list(ansible_diff(result)["before"]["metadata"]["annotations"].values())


def test_cluster_scoped_kinds_have_no_namespace():
    (result,) = parse_results([document("Namespace", "shop")], {"changed": True, "method": "create", "result": {}})

    assert "Namespace shop" == ansible_diff(result)["after_header"]

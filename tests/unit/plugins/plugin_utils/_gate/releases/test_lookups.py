# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookups of a repository's releases. tests/kubernetes/test_lookups.py has the answers of the real API server."""

from __future__ import annotations

from contextlib import nullcontext

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import StatusError
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks import lookups
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.checks import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.servers import write
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_shared_room import (
    NODES,
    deployment,
    flux,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import TODAY, options

SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}}
CERTIFICATE = {
    "apiVersion": "cert-manager.io/v1",
    "kind": "Certificate",
    "metadata": {"name": "site"},
    "spec": {"secretName": "db", "dnsNames": ["example.com"], "issuerRef": {"name": "ca", "kind": "ClusterIssuer"}},
}


class Client:
    """Has a status for some Secrets, by `namespace/name`. The others do not exist."""

    def __init__(self, statuses):
        self.statuses, self.asked = statuses, []

    def find(self, path):
        self.asked.append(path.removeprefix("/api/v1/namespaces/").replace("/secrets/", "/"))
        status = self.statuses.get(self.asked[-1], 404)
        if status not in (200, 404):
            raise StatusError(status, "refused")
        return SECRET if status == 200 else {}


def user(name, *secrets):
    manifest = deployment(name, "100m")
    manifest["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [{"secretRef": {"name": n}} for n in secrets]
    return manifest


@pytest.fixture
def check(tmp_path, monkeypatch, builders):
    """Return a function that checks the releases `a` and `b`, and returns the findings and the names asked for."""
    monkeypatch.chdir(tmp_path)

    def run(a, b, statuses=None, namespace_of_b="default"):
        root = [flux("a"), flux("b", targetNamespace=namespace_of_b)]
        files = {"clusters/prod/apps.yaml": yaml.safe_dump_all(root), ".git/HEAD": "ref: refs/heads/main"}
        for name, objects in (("a", a), ("b", b)):
            files[f"apps/{name}/kustomization.yaml"] = "resources: [app.yaml]"
            files[f"apps/{name}/app.yaml" if objects else "README.md"] = yaml.safe_dump_all(objects)
        write("repo", files)
        client = Client(statuses or {})
        monkeypatch.setattr(lookups, "connect", lambda _access: nullcontext(client))
        request, notes = lookups.with_lookups(read_request(options(src=["repo"], cluster_objects=NODES)), None)
        missing = [each for each in run_checks(request, TODAY).findings if each.rule == "configuration-missing"]
        return [*missing, *notes], client.asked

    return run


def outline(findings):
    return [(each.severity, each.release.split()[1].removeprefix("flux-system/")) for each in findings]


@pytest.mark.parametrize(("status", "expected"), [(200, []), (404, [("warning", "a"), ("warning", "b")])])
def test_one_request_answers_for_all_releases(check, status, expected):
    findings, asked = check([user("a", "db")], [user("b", "db")], {"default/db": status})

    assert (expected, ["default/db"]) == (outline(findings), asked)


def test_each_release_is_looked_up_in_its_own_namespace(check):
    findings, asked = check([user("a", "db")], [user("b", "db")], {"default/db": 200}, "shop")

    assert ([("warning", "b")], ["default/db", "shop/db"]) == (outline(findings), asked)


@pytest.mark.parametrize(("immutable", "expected"), [(False, []), (True, [("note", "a")])])
def test_an_own_secret_that_may_not_be_read_gets_a_note_only_if_it_is_immutable(check, immutable, expected):
    findings, asked = check([user("a", "db"), {**SECRET, "immutable": immutable}], [user("b")], {"default/db": 403})

    assert (expected, ["default/db"]) == (outline(findings), asked)


@pytest.mark.parametrize(
    ("b", "namespace", "expected"),
    [
        pytest.param([SECRET], "default", [], id="has it"),
        pytest.param([SECRET], "shop", [("warning", "a")], id="has it in another namespace"),
        pytest.param([CERTIFICATE], "default", [("note", "a")], id="has an operator create it"),
        pytest.param([CERTIFICATE], "shop", [("warning", "a")], id="has it created in another namespace"),
        pytest.param([], "default", [("note", "a")], id="does not build"),
    ],
)
def test_the_cluster_lacks_a_secret_and_another_release(check, b, namespace, expected):
    findings, _asked = check([user("a", "db")], b, namespace_of_b=namespace)

    assert expected == outline(findings)


def test_a_403_ends_the_requests_of_all_releases_in_that_namespace_with_one_note(check):
    (note,), asked = check([user("a", "db", "api")], [user("b", "mail")], {"default/db": 403})

    assert ([("note", "a")], ["default/db"]) == (outline([note]), asked)
    assert note.message.startswith("not known whether Secret default/db and 2 more exist")
    assert not note.is_gap


def test_a_403_leaves_other_namespaces_checked(check):
    findings, _asked = check([user("a", "db")], [user("b", "db")], {"default/db": 403}, "shop")

    assert [("warning", "b"), ("note", "a")] == outline(findings)


def test_another_error_is_no_answer(check):
    with pytest.raises(StatusError, match="400"):
        check([user("a", "db")], [user("b")], {"default/db": 400})

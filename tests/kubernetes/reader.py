# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user with exactly the permissions that examples/gate/reader-role.yml lists."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must

GROUP = "rbac.authorization.k8s.io"
TIMEOUT_SECONDS = 20
ROLE = Path(__file__).parents[2] / "examples/gate/reader-role.yml"


def documented_role() -> dict[str, Any]:
    """Return the ClusterRole that the documentation recommends."""
    role: dict[str, Any] = yaml.safe_load(ROLE.read_bytes())
    return role


def bind_role(client: Client, subject: dict[str, Any]) -> None:
    """Bind the documented ClusterRole to a subject, and wait until it takes effect."""
    role = documented_role()
    name = role["metadata"]["name"]
    binding = {
        "apiVersion": f"{GROUP}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": name},
        "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": name},
        "subjects": [subject],
    }
    for path, body in (("clusterroles", role), ("clusterrolebindings", binding)):
        must(client.request("POST", f"/apis/{GROUP}/v1/{path}", body))
    user = (
        f"system:serviceaccount:{subject['namespace']}:{subject['name']}" if "namespace" in subject else subject["name"]
    )
    wait_for_permission(client, user, "list", "nodes")


def wait_for_permission(
    client: Client, user: str, verb: str, resource: str, name: str = "", namespace: str = ""
) -> None:
    """Wait until the user has a permission. The authorizer's caches lag behind roles and bindings."""
    attributes = {"verb": verb, "resource": resource, "name": name, "namespace": namespace}
    group = "authorization.k8s.io"
    review = {"apiVersion": f"{group}/v1", "kind": "SubjectAccessReview"}
    review["spec"] = {"user": user, "resourceAttributes": attributes}
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not must(client.request("POST", f"/apis/{group}/v1/subjectaccessreviews", review))["status"]["allowed"]:
        assert time.monotonic() < deadline, f"{user} may not {verb} {resource} within {TIMEOUT_SECONDS} s"
        time.sleep(0.01)


def reader_token(client: Client, name: str = "gate") -> str:
    """Return the token of a new service account that has only the documented role."""
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": "default"}}
    must(client.create(account))
    bind_role(client, {"kind": "ServiceAccount", "name": name, "namespace": "default"})
    request = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {"expirationSeconds": 86400}}
    response = must(client.request("POST", f"/api/v1/namespaces/default/serviceaccounts/{name}/token", request))
    return str(response["status"]["token"])

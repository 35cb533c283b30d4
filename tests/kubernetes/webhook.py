# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An admission webhook on loopback, whose behavior a test sets for each namespace."""

from __future__ import annotations

import base64
import copy
import json
import ssl
import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from ansible_collections.quorum.kube.tests.kubernetes.control_plane import HOST

Manifest = dict[str, Any]
Behavior = Callable[[Manifest, Manifest], "str | None"]
"""Gets an object, which it may change, and the request. Returns the message of a denial."""

NAME, LABEL = "check.example.com", "example.com/webhook"
CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"


class Webhook:
    """`requests` has all that the API server has sent. `released` is set at the end, for a behavior that hangs."""

    def __init__(self) -> None:
        self.behaviors: dict[str, Behavior] = {}
        self.requests: list[Manifest] = []
        self.released = threading.Event()
        self.client_config: Manifest = {}

    def configuration(self, name: str = NAME, **fields: Any) -> Manifest:
        """Return a configuration for the namespaces whose LABEL has this name."""
        resources = ["configmaps", "deployments", "pods", "services"]
        webhook = {
            "name": name,
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "timeoutSeconds": 30,
            "clientConfig": self.client_config,
            "namespaceSelector": {"matchLabels": {LABEL: name}},
            "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE"], "resources": resources}],
            **fields,
        }
        kind = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}
        return {**kind, "metadata": {"name": name}, "webhooks": [webhook]}

    def requests_in(self, namespace: str) -> list[Manifest]:
        return [each for each in self.requests if each["namespace"] == namespace]

    def review(self, request: Manifest) -> Manifest:
        self.requests.append(request)
        value = copy.deepcopy(request["object"])
        behavior = self.behaviors.get(request["namespace"])
        if behavior and (denial := behavior(value, request)):
            return {"uid": request["uid"], "allowed": False, "status": {"message": denial}}
        changed = [name for name in value if value[name] != request["object"].get(name)]
        if not changed:  # A validating webhook may not return a patch.
            return {"uid": request["uid"], "allowed": True}
        patch = json.dumps([{"op": "add", "path": f"/{name}", "value": value[name]} for name in changed])
        encoded = base64.b64encode(patch.encode()).decode()
        return {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch", "patch": encoded}


@contextmanager
def serve(directory: Path) -> Iterator[Webhook]:
    """Run a webhook during the block."""
    webhook, key, certificate = Webhook(), directory / "webhook.key", directory / "webhook.crt"
    command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    command += ["-subj", "/CN=webhook", "-addext", f"subjectAltName=IP:{HOST}"]
    subprocess.run([*command, "-keyout", key, "-out", certificate], check=True, capture_output=True)

    class Handler(BaseHTTPRequestHandler):
        protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

        def do_POST(self) -> None:
            review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            response = webhook.review(review.pop("request"))
            body = json.dumps({**review, "response": response}).encode()
            with suppress(OSError):  # The API server has given up.
                self.send_response(200)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, *_arguments: Any) -> None:
            """Stay quiet."""

    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    with ThreadingHTTPServer((HOST, 0), Handler) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        ca = base64.b64encode(certificate.read_bytes()).decode()
        webhook.client_config = {"url": f"https://{HOST}:{server.server_port}/", "caBundle": ca}
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield webhook
        finally:
            webhook.released.set()
            server.shutdown()

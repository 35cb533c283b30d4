"""A mirror that is still filling its cache: files from /srv/www, and below /v2 the images of the local registry.

The first request for an archive or the tag of an image gets a 503 or its response after 15 s, in turns.
An archive is redirected to a URL without its name. Below /truncated, each archive lacks its second half.
"""

from __future__ import annotations

import hashlib
import http.client
import itertools
import pathlib
import re
import shutil
import ssl
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FILES = pathlib.Path("/srv/www")
CACHED: set[str] = set()
BLOBS: dict[str, tuple[pathlib.Path, int]] = {}
IS_SLOW = itertools.cycle((False, True))


class Mirror(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        path = self.path.partition("?")[0]
        if re.search(r"gz$|/manifests/[^:]+$", path) and path not in CACHED:
            CACHED.add(path)
            if not next(IS_SLOW):
                self.send_error(503)
                return
            time.sleep(15)
        file = FILES / path.removeprefix("/truncated").lstrip("/")
        if path.startswith("/v2/"):
            self.forward()
        elif path in BLOBS:
            self.send_file(*BLOBS[path])
        elif ".." in path or not file.is_file():
            self.send_error(404)
        elif path.endswith("gz"):
            blob = f"/blobs/{hashlib.sha256(path.encode()).hexdigest()}"
            BLOBS[blob] = (file, file.stat().st_size // (2 if path.startswith("/truncated") else 1))
            self.respond(302, {"Location": blob})
        else:
            self.send_file(file, file.stat().st_size)

    do_HEAD = do_GET  # noqa: N815

    def respond(self, status: int, headers: dict[str, str]) -> None:
        self.send_response(status)
        for header in headers.items():
            self.send_header(*header)
        self.end_headers()

    def send_file(self, file: pathlib.Path, size: int) -> None:
        self.respond(200, {"Content-Length": str(size)})
        with file.open("rb") as content:
            while part := content.read(min(size - content.tell(), 1 << 20)):
                self.wfile.write(part)

    def forward(self) -> None:
        registry = http.client.HTTPConnection("127.0.0.1", 5000)
        registry.request(self.command, self.path, headers=dict(self.headers))
        response = registry.getresponse()
        self.respond(response.status, dict(response.headers))
        shutil.copyfileobj(response, self.wfile)


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/srv/mirror.crt", "/srv/mirror.key")
ThreadingHTTPServer.request_queue_size = 128
server = ThreadingHTTPServer(("127.0.0.2", 443), Mirror)
server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
server.serve_forever()

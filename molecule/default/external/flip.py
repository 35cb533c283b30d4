"""Verify that a connection survives while the watcher removes and restores its rule."""

import http.client
import ssl
import subprocess
import sys
import time


def request(connection):
    connection.request("GET", "/readyz")
    response = connection.getresponse()
    response.read()
    return response.status, connection.sock.getsockname()


context = ssl.create_default_context(cafile="/etc/kubernetes/pki/ca.crt")
connection = http.client.HTTPSConnection(sys.argv[1], int(sys.argv[2]), timeout=5, context=context)
before = request(connection)
subprocess.run(["systemctl", "stop", "quorum-kube-lb-redirect"], check=True)
between = request(connection)
subprocess.run(["systemctl", "start", "quorum-kube-lb-redirect"], check=True)
time.sleep(3)
after = request(connection)
assert before == between == after, (before, between, after)
assert before[0] == 200, before

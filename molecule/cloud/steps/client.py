"""client.py KUBECONFIG STOP_FILE connects to the API five times a second until STOP_FILE appears, at most 20 minutes.

Like kubectl, it reads the kubeconfig, resolves the name and verifies the certificate each time; it never retries.
Prints JSON: the number of responses from each server, and the failures.
"""

import base64
import collections
import http.client
import json
import pathlib
import re
import ssl
import sys
import time


def main():
    kubeconfig, stop = map(pathlib.Path, sys.argv[1:])
    ca = re.search(r"certificate-authority-data: (\S+)", kubeconfig.read_text())[1]
    context = ssl.create_default_context(cadata=base64.b64decode(ca).decode())
    responses, failed = collections.Counter(), []
    end = time.monotonic() + 1200
    while time.monotonic() < end and not stop.exists():
        server = re.search(r"server: https://(\S+)", kubeconfig.read_text())[1]
        connection = http.client.HTTPSConnection(server, context=context, timeout=30)
        try:
            connection.request("GET", "/version")
            json.load(connection.getresponse())["gitVersion"]
            responses[server] += 1
        except (OSError, http.client.HTTPException, KeyError, ValueError) as error:
            failed.append(f"{time.strftime('%X')} {server}: {error!r}")
        connection.close()
        time.sleep(0.2)
    stop.unlink(missing_ok=True)
    print(json.dumps({"responses": responses, "failed": failed}))


main()

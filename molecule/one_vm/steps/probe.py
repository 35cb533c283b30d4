"""Runs the probes in the JSON list on stdin, in its own network namespace, and prints a JSON list of their results.

["large", ADDRESS, PORT, PODS]    gets /large until each of these pods has responded
["connect", ADDRESS, PORT]
["resolve", SERVER, NAME, ADDRESS]
["ping", ADDRESS]
"""

import http.client
import ipaddress
import json
import socket
import struct
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

RECORD_TYPES = {4: 1, 6: 28}  # A and AAAA


def large(address, port, pods):
    missing = set(pods)
    for _ in range(50):  # A Service chooses at random.
        connection = http.client.HTTPConnection(address, port, timeout=10)
        connection.request("GET", "/large")
        pod, _, body = connection.getresponse().read().partition(b"\n")
        connection.close()
        if len(body) != 2**20 or pod.decode() not in pods:
            return f"{len(body)} bytes from {pod.decode()}"
        missing.discard(pod.decode())
        if not missing:
            return "ok"
    return f"no response from {sorted(missing)}"


def connect(address, port):
    socket.create_connection((address, port), timeout=3).close()
    return "ok"


def resolve(server, name, address):
    expected = ipaddress.ip_address(address)
    labels = b"".join(bytes([len(label)]) + label.encode() for label in [*name.split("."), ""])
    query = struct.pack("!6H", 1, 0x100, 1, 0, 0, 0) + labels + struct.pack("!2H", RECORD_TYPES[expected.version], 1)
    with socket.socket(socket.AF_INET6 if ":" in server else socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(5)
        client.connect((server, 53))
        client.send(query)
        response = client.recv(512)
    return "ok" if expected.packed in response[len(query) :] else f"the response {response.hex()}"


def ping(address):
    result = subprocess.run(["ping", "-c", "1", "-w", "5", address], capture_output=True, text=True, check=False)
    return (result.stdout + result.stderr).strip() if result.returncode else "ok"


def run(probe):
    kind, *arguments = probe
    try:
        return {"large": large, "connect": connect, "resolve": resolve, "ping": ping}[kind](*arguments)
    except (TimeoutError, socket.timeout):  # They differ in the Python of Debian 11.
        return "timeout"
    except (OSError, http.client.HTTPException) as error:
        return repr(error)


with ThreadPoolExecutor(16) as pool:
    print(json.dumps(list(pool.map(run, json.load(sys.stdin)))))

"""Put a cluster of the lab under load, and report what its clients see.

The clients run on the controller, so they survive the loss of any host:

  etcd  writes a new key every 50 ms
  api   reads a Namespace through the endpoint every 100 ms
  web   calls the node port of steps/web.yml every 100 ms

They append each request to DIRECTORY/requests, and end after an hour or when DIRECTORY is removed.
"""

from __future__ import annotations

import argparse
import base64
import fcntl
import json
import os
import ssl
import subprocess
import sys
import threading
import time
from collections import deque
from contextlib import closing
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "etcd"))
import writer

MAX_SECONDS = 3600
START_SECONDS = 90
NODE_PORT, KUBE_PROXY_PORT = 30080, 10256
ERRORS = (OSError, HTTPException)


class Request(NamedTuple):
    client: str
    number: int  # Unique for all runs of the load. etcd stores it as the key.
    end: float  # Seconds since the epoch.
    error: str


def get(connection, path):
    connection.request("GET", path)
    response = connection.getresponse()
    response.read()
    if response.status != 200:
        raise HTTPException(f"status {response.status} from {connection.host}")


class Etcd:
    """Writes through one member until that fails, and then through the next."""

    interval = 0.05

    def __init__(self, directory, settings):
        context = ssl.create_default_context(cafile=f"{settings['etcd_ca']}/ca.crt")
        context.load_cert_chain(directory / "etcd.crt", directory / "etcd.key")
        self.members = deque(writer.Client(address, lambda: context) for address in settings["members"])

    def request(self, number):
        if not writer.written(self.members[0], number):
            self.members.rotate()
            raise HTTPException("not acknowledged")


class Api:
    """Never retries. Reconnects every second with the current kubeconfig, so it reaches all API servers."""

    interval = 0.1

    def __init__(self, directory, settings):
        self.kubeconfig, self.pem = Path(settings["kubeconfig"]), directory / "admin.pem"
        self.text, self.connection, self.reconnect_at = "", None, 0.0

    def request(self, _number):
        if time.monotonic() > self.reconnect_at:
            self.reconnect()
        try:
            get(self.connection, "/api/v1/namespaces/default")
        except ERRORS:
            self.connection.close()
            raise

    def reconnect(self):
        if self.connection:
            self.connection.close()
        if (text := self.kubeconfig.read_text()) != self.text:
            config = yaml.safe_load(text)
            cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
            self.pem.write_bytes(b"".join(base64.b64decode(user[f"client-{x}-data"]) for x in ("certificate", "key")))
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
            context.load_cert_chain(self.pem)
            self.connection = HTTPSConnection(cluster["server"].removeprefix("https://"), timeout=1, context=context)
        self.text, self.reconnect_at = text, time.monotonic() + 1


class Web:
    """Opens a connection for each request, so that kube-proxy selects a pod each time.

    Like a cloud's load balancer, it skips a node whose kube-proxy fails the health check. It repeats no other request.
    """

    interval = 0.1

    def __init__(self, _directory, settings):
        self.nodes = deque(settings["nodes"])

    def request(self, _number):
        for _attempt in range(len(self.nodes)):
            error = self.error(NODE_PORT, "/")
            if not error:
                return
            if not self.error(KUBE_PROXY_PORT, "/healthz"):
                raise HTTPException(error)
            self.nodes.rotate(-1)
        raise HTTPException("no node is healthy")

    def error(self, port, path):
        try:
            with closing(HTTPConnection(self.nodes[0], port, timeout=2)) as connection:
                get(connection, path)
        except ERRORS as error:
            return f"{error!r} through {self.nodes[0]}"
        return ""


CLIENTS = {"etcd": Etcd, "api": Api, "web": Web}


def repeat(directory, name, client):
    deadline = time.monotonic() + MAX_SECONDS
    with (directory / "requests").open("a", buffering=1) as log:
        while (began := time.monotonic()) < deadline and (directory / "running").exists():
            number, error = time.time_ns() // 1000, ""
            try:
                client.request(number)
            except ERRORS as failure:
                error = repr(failure)
            log.write(json.dumps(Request(name, number, time.time(), error)) + "\n")
            time.sleep(max(0.0, began + client.interval - time.monotonic()))


def requests(directory):
    """Return all requests. The text after the last line break is incomplete."""
    return [Request(*json.loads(line)) for line in (directory / "requests").read_text().split("\n")[:-1]]


def run(directory):
    """Run the clients in the foreground."""
    settings = json.loads((directory / "settings").read_text())
    with (directory / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        threads = [
            threading.Thread(target=repeat, args=(directory, name, client(directory, settings)))
            for name, client in CLIENTS.items()
        ]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()


def stop(directory):
    """Stop the clients, and wait for their last requests."""
    (directory / "running").unlink(missing_ok=True)
    with (directory / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)


def start(directory, **settings):
    """Start or restart the clients in the background, and begin a measurement when each has a response."""
    ca = settings["etcd_ca"]
    issue = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=load"
    files = ["-CA", f"{ca}/ca.crt", "-CAkey", f"{ca}/ca.key", "-keyout", "etcd.key", "-out", "etcd.crt"]
    subprocess.run([*issue.split(), *files], cwd=directory, check=True)
    stop(directory)
    (directory / "settings").write_text(json.dumps(settings))
    (directory / "requests").touch()
    (directory / "running").touch()
    began = time.time()
    with (directory / "output").open("w") as output:
        command = [sys.executable, __file__, directory, "run"]
        subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
    errors = dict.fromkeys(CLIENTS, "no request")
    while any(errors.values()):
        if time.time() > began + START_SECONDS:
            stop(directory)
            sys.exit(f"no response within {START_SECONDS} s: {errors}\n{(directory / 'output').read_text()}")
        time.sleep(0.5)
        errors.update({request.client: request.error for request in requests(directory) if request.end > began})
    (directory / "began").write_text(str(time.time()))


def clock(seconds):
    return time.strftime("%X", time.localtime(seconds))


def figures(own, began, end):
    """Summarize the requests of one client. `downtime` is the longest time in seconds between two responses."""
    failed = [request for request in own if request.error]
    streaks = [
        len(list(streak)) for has_failed, streak in groupby(bool(request.error) for request in own) if has_failed
    ]
    times = [began, *(request.end for request in own if not request.error), end]
    downtime, since = max((after - before, before) for before, after in zip(times, times[1:]))
    return {
        "succeeded": len(own) - len(failed),
        "failed": len(failed),
        "failed_in_a_row": max(streaks, default=0),
        "downtime": round(downtime, 2),
        "downtime_began": clock(since),
        "errors": [f"{clock(request.end)} {request.error}" for request in failed[:10]],
    }


def report(directory):
    """Print JSON: the figures of each client since `start`, and how many of all acknowledged writes etcd has lost."""
    began, end = float((directory / "began").read_text()), time.time()
    everything = requests(directory)
    recent = [request for request in everything if began < request.end < end]
    acknowledged = {request.number for request in everything if request.client == "etcd" and not request.error}
    stored = writer.held(list(Etcd(directory, json.loads((directory / "settings").read_text())).members))
    result = {name: figures([each for each in recent if each.client == name], began, end) for name in CLIENTS}
    totals = {"acknowledged_writes": len(acknowledged), "lost_writes": len(acknowledged - stored)}
    print(json.dumps({"seconds": round(end - began), **totals, **result}))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directory", type=lambda path: Path(path).resolve(), metavar="DIRECTORY")
    commands = parser.add_subparsers(required=True)
    for command in (start, report, stop, run):
        commands.add_parser(command.__name__, help=command.__doc__).set_defaults(command=command)
    add = commands.choices["start"].add_argument
    add("--kubeconfig", required=True, type=os.path.abspath)
    add("--etcd-ca", required=True, type=os.path.abspath, help="directory with ca.crt and ca.key")
    add("--members", required=True, nargs="+", help="addresses of the etcd members")
    add("--nodes", required=True, nargs="+", help="addresses of the nodes")
    options = vars(parser.parse_args())
    options["directory"].mkdir(mode=0o700, exist_ok=True)
    options.pop("command")(**options)


if __name__ == "__main__":
    main()

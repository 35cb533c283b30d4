"""Put a cluster of the lab under load, and report what its clients see.

The clients run on the controller, so they survive the loss of any host:

  etcd  writes a new key every 50 ms
  api   reads a Namespace through the endpoint every 100 ms
  web   calls the node port of web.yml every 100 ms

With --frontend, a fourth one calls that address as often.
One more client for each API server calls its /readyz, to see when it restarts.
They append each request to DIRECTORY/requests, and end after an hour or when DIRECTORY is removed.
"""

from __future__ import annotations

import argparse
import base64
import fcntl
import json
import os
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections import deque
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from itertools import chain, combinations
from pathlib import Path
from typing import NamedTuple

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "etcd"))
import writer  # ../../etcd/writer.py

MAX_SECONDS = 3600
START_SECONDS = 300
# A slow response is no failure. Only a hang is.
HANG_SECONDS = 30
NODE_PORT, KUBE_PROXY_PORT = 30080, 10256
ERRORS = (OSError, HTTPException)
CLOSED_BY_PEER = (ConnectionResetError, BrokenPipeError, ssl.SSLEOFError, ssl.SSLZeroReturnError)
# client-go repeats a GET that often (rest/with_retry.go, 1.34).
RETRIES = 10
STOPPED, NOT_READY = "stopped", "not ready"


class Request(NamedTuple):
    client: str
    number: int  # Its start in microseconds since the epoch. etcd stores it as the key.
    end: float  # Seconds since the epoch.
    error: str


class Restart(NamedTuple):
    """A time during which an API server was certainly out of service. Slow responses never make it longer."""

    server: str
    stopped: float
    last_failure: float


class StatusError(HTTPException):
    """A response other than 200."""


class RetryLaterError(StatusError):
    """A response with the header Retry-After, which an API server sends on open connections while it shuts down."""


class Connection(HTTPSConnection):
    """With TCP keepalive, as in Go: without it, a client never learns that the VIP has moved during its request."""

    def connect(self):
        self.sock = socket.create_connection((self.host, self.port), self.timeout)
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in ((socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 1), (socket.TCP_KEEPCNT, HANG_SECONDS)):
            self.sock.setsockopt(socket.IPPROTO_TCP, option, value)
        self.sock = self._context.wrap_socket(self.sock, server_hostname=self.host)


def get(connection, path):
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        body = response.read()
    except ERRORS:
        connection.close()
        raise
    if response.status != 200:
        connection.close()
        error = RetryLaterError if response.getheader("Retry-After") else StatusError
        raise error(f"status {response.status} from {connection.host}: {body[:200]}")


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
    """Reconnects every second with the current kubeconfig, so it reaches all API servers.

    Like client-go, it repeats a request if the connection is closed or the server asks for that, and no other.
    """

    interval, path = 0.1, "/api/v1/namespaces/default"

    def __init__(self, directory, settings):
        self.kubeconfig, self.pem = Path(settings["kubeconfig"]), directory / "admin.pem"
        self.text, self.connection, self.reconnect_at, self.timeout = "", None, 0.0, settings["timeout"]

    def request(self, _number):
        if time.monotonic() > self.reconnect_at:
            self.reconnect()
        for attempt in range(RETRIES):
            with suppress(RetryLaterError, *CLOSED_BY_PEER):
                return get(self.connection, self.path)
            time.sleep(self.interval * attempt)
        return get(self.connection, self.path)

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
            endpoint = cluster["server"].removeprefix("https://")
            self.connection = Connection(endpoint, timeout=self.timeout, context=context)
        self.text, self.reconnect_at = text, time.monotonic() + 1


class ApiServer:
    """Calls /readyz of one API server, without the load balancer."""

    interval = 0.2

    def __init__(self, address):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        self.connection = Connection(address, 6443, timeout=HANG_SECONDS, context=context)

    def request(self, _number):
        try:
            get(self.connection, "/readyz")
        except ConnectionRefusedError as error:
            raise HTTPException(STOPPED) from error
        except StatusError as error:
            raise HTTPException(NOT_READY) from error


class Web:
    """Opens a connection for each request, so that kube-proxy selects a pod each time.

    Like a cloud's load balancer, it skips a node whose kube-proxy fails the health check. It repeats no other request.
    """

    interval = 0.1

    def __init__(self, _directory, settings):
        self.nodes, self.timeout = deque(settings["nodes"]), settings["timeout"]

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
            with closing(HTTPConnection(self.nodes[0], port, timeout=self.timeout)) as connection:
                get(connection, path)
        except ERRORS as error:
            return f"{error!r} through {self.nodes[0]}"
        return ""


class Frontend:
    """Calls a load balancer on a new connection each time, and repeats no request."""

    interval = 0.1

    def __init__(self, _directory, settings):
        self.address, self.timeout = settings["frontend"], settings["timeout"]

    def request(self, _number):
        with closing(HTTPConnection(self.address, timeout=self.timeout)) as connection:
            get(connection, "/")


CLIENTS = {"etcd": Etcd, "api": Api, "web": Web}


def client_classes(settings):
    return {**CLIENTS, "frontend": Frontend} if settings.get("frontend") else CLIENTS


def repeat(directory, name, client):
    deadline = time.monotonic() + MAX_SECONDS
    with (directory / "requests").open("a", buffering=1) as log:
        while (began := time.monotonic()) < deadline and (directory / "running").exists():
            number, error = time.time_ns() // 1000, ""
            try:
                client.request(number)
            except ERRORS as failure:
                error = str(failure) or repr(failure)
            log.write(json.dumps(Request(name, number, time.time(), error)) + "\n")
            time.sleep(max(0.0, began + client.interval - time.monotonic()))


def requests(directory, since=0.0):
    """Return the requests that ended after that time. The text after the last line break is incomplete."""
    found = (Request(*json.loads(line)) for line in (directory / "requests").read_text().split("\n")[:-1])
    return [request for request in found if request.end > since]


def run(directory):
    """Run the clients in the foreground."""
    settings = json.loads((directory / "settings").read_text())
    with (directory / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        clients = {name: client(directory, settings) for name, client in client_classes(settings).items()}
        clients |= {address: ApiServer(address) for address in settings["members"]}
        threads = [threading.Thread(target=repeat, args=(directory, *each)) for each in clients.items()]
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
    errors = dict.fromkeys(client_classes(settings), "no request")
    while any(errors.values()):
        if time.time() > began + START_SECONDS:
            stop(directory)
            sys.exit(f"no response within {START_SECONDS} s: {errors}\n{(directory / 'output').read_text()}")
        time.sleep(0.5)
        errors.update({each.client: each.error for each in requests(directory, began) if each.client in errors})
    (directory / "began").write_text(str(time.time()))


def clock(seconds):
    return time.strftime("%X", time.localtime(seconds))


def figures(own, began, end):
    """Summarize the requests of one client. `downtime` is the longest time in seconds between two responses."""
    failed = [request for request in own if request.error]
    times = [began, *(request.end for request in own if not request.error), end]
    downtime, since = max((after - before, before) for before, after in zip(times, times[1:]))
    return {
        "succeeded": len(own) - len(failed),
        "failed": len(failed),
        "downtime": round(downtime, 2),
        "downtime_began": clock(since),
        "errors": [f"{clock(request.end)} {request.error}" for request in failed[:10]],
    }


def restarts(own):
    """Return each time that an API server closed its port after it had been ready, from the requests of its client."""
    found, was_ready, is_down = [], False, False
    for request in own:
        if not request.error:
            was_ready, is_down = True, False
        elif is_down and request.error in (STOPPED, NOT_READY):
            found[-1] = found[-1]._replace(last_failure=request.number / 1e6)
        elif was_ready and request.error == STOPPED:
            found.append(Restart(request.client, request.end, request.end))
            is_down = True
    return found


def overlaps(all_restarts):
    """Return a line for each API server that stopped before an earlier one was back."""
    return [
        f"{clock(later.stopped)} {later.server} stopped before {earlier.server} was back"
        for earlier, later in combinations(sorted(all_restarts, key=lambda restart: restart.stopped), 2)
        if later.stopped < earlier.last_failure
    ]


def report(directory):
    """Print JSON: what each client has seen since `start`, and how many of all acknowledged writes etcd has lost."""
    began, end = float((directory / "began").read_text()), time.time()
    everything = requests(directory)
    recent = [request for request in everything if began < request.end < end]
    acknowledged = {request.number for request in everything if request.client == "etcd" and not request.error}
    settings = json.loads((directory / "settings").read_text())
    stored = writer.held(list(Etcd(directory, settings).members))
    names = client_classes(settings)
    result = {name: figures([each for each in recent if each.client == name], began, end) for name in names}
    servers = [restarts(each for each in recent if each.client == address) for address in settings["members"]]
    result |= {"restarts": [len(each) for each in servers], "overlaps": overlaps(chain(*servers))}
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
    add("--members", required=True, nargs="+", help="addresses of the etcd members and API servers")
    add("--nodes", required=True, nargs="+", help="addresses of the nodes")
    add("--frontend", help="ADDRESS:PORT of a load balancer for the Deployment")
    add("--timeout", type=float, default=HANG_SECONDS, help="seconds after which an API or web request fails")
    options = vars(parser.parse_args())
    options["directory"].mkdir(mode=0o700, exist_ok=True)
    options.pop("command")(**options)


if __name__ == "__main__":
    main()

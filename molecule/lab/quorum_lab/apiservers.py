"""Runs etcd and real API servers as systemd units on the control plane hosts, or a stub instead of an API server."""

from __future__ import annotations

import ssl
import time
import urllib.error
import urllib.request
from pathlib import Path

from quorum_lab import machine
from quorum_lab.access import Access
from quorum_lab.certificates import Authority
from quorum_lab.containers import PROGRAMS_MOUNT
from quorum_lab.engine import Engine, open_engine
from quorum_lab.errors import LabError
from quorum_lab.files import put
from quorum_lab.hosts import running_host, running_hosts
from quorum_lab.process import locked, say
from quorum_lab.programs import fetch
from quorum_lab.settings import Host, Settings

STUB = Path(__file__).resolve().parents[1] / "guest" / "stub.py"
FOLDER = "/etc/lab"
CA_PATH = "/etc/kubernetes/pki/ca.crt"
READY_SECONDS = 180

# Separate ports, because the role etcd needs 2379 and 2380.
ETCD_UNIT = """\
[Unit]
Description=Lab: etcd behind the API servers
After=network.target

[Service]
Type=notify
ExecStart={etcd} --name {name} --data-dir /var/lib/lab-etcd \\
    --listen-client-urls http://{address}:12379 --advertise-client-urls http://{address}:12379 \\
    --listen-peer-urls http://{address}:12380 --initial-advertise-peer-urls http://{address}:12380 \\
    --initial-cluster {members} --initial-cluster-token lab --unsafe-no-fsync --log-level warn
Restart=always
RestartSec=1
TimeoutStartSec=infinity

[Install]
WantedBy=multi-user.target
"""

APISERVER_UNIT = """\
[Unit]
Description=Lab: kube-apiserver
After=lab-etcd.service network.target

[Service]
Type=notify
ExecStart={apiserver} --etcd-servers={endpoints} --secure-port=6443 --advertise-address={address} \\
    --tls-cert-file={folder}/apiserver.crt --tls-private-key-file={folder}/apiserver.key --client-ca-file={ca} \\
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \\
    --service-account-key-file={folder}/sa.key --service-account-signing-key-file={folder}/sa.key \\
    --service-cluster-ip-range=10.96.0.0/16 --authorization-mode=Node,RBAC --allow-privileged=true \\
    --disable-admission-plugins=ServiceAccount
Restart=always
RestartSec=1
TimeoutStartSec=infinity

[Install]
WantedBy=multi-user.target
"""

STUB_UNIT = """\
[Unit]
Description=Lab: a server in the place of kube-apiserver that gives one answer to everything
Conflicts=lab-apiserver.service

[Service]
ExecStart=/usr/bin/python3 {folder}/stub.py {folder}/apiserver.crt {folder}/apiserver.key {folder}/stub-code
Restart=always
RestartSec=1
"""


def apiservers(settings: Settings) -> Path:
    """Start an API server on each running control plane host, copy the CA to all hosts, and return the kubeconfig."""
    machine.install_packages({"openssl": "openssl"})
    with locked(settings.lock, f"another command changes the lab {settings.name}"):
        engine = open_engine(settings)
        hosts = running_hosts(engine, settings)
        masters = [host for host in hosts if host.is_master]
        if not masters:
            raise LabError(f"lab {settings.name} has no running master (start it with `lab up`)")
        programs = _programs(settings)
        authority = _prepared(settings)
        for host in hosts:
            engine.execute(host.container, put(CA_PATH, authority.ca.read_text(), 0o644))
        for master in masters:
            _install(engine, authority, master, masters, programs)
        _await_ready(authority, masters)
    return authority.kubeconfig


def stub(settings: Settings, name: str, code: int) -> None:
    """Respond with this status code on port 6443 of the host, until `unstub`."""
    if not 200 <= code <= 599:
        raise LabError(f"{code} is not an HTTP status that a server ends an answer with (expected 200 to 599)")
    engine, host = running_host(settings, name)
    authority = _prepared(settings)
    script = [
        put(CA_PATH, authority.ca.read_text(), 0o644),
        _server_files(authority, host),
        put(f"{FOLDER}/stub.py", STUB.read_text(), 0o644),
        put(f"{FOLDER}/stub-code", f"{code}\n", 0o644),
        put("/etc/systemd/system/lab-stub.service", STUB_UNIT.format(folder=FOLDER), 0o644),
        "systemctl daemon-reload",
        "systemctl start lab-stub.service",
    ]
    engine.execute(host.container, "\n".join(script))
    _await_port(host)


def unstub(settings: Settings, name: str) -> None:
    """Remove the stub, and start the host's API server again if it has one."""
    engine, host = running_host(settings, name)
    engine.execute(host.container, "systemctl stop lab-stub.service")
    installed = ("exec", host.container, "test", "-e", "/etc/systemd/system/lab-apiserver.service")
    if engine.run(*installed, check=False).returncode == 0:
        engine.execute(host.container, "systemctl start --no-block lab-apiserver.service")
        _await_ready(Authority(settings), [host])


def _prepared(settings: Settings) -> Authority:
    """Create the CA, and record in the inventory that the lab provides the API servers."""
    authority = Authority(settings)
    authority.prepare()
    Access(settings).publish(settings.hosts.values())
    return authority


def _programs(settings: Settings) -> dict[str, str]:
    """Return the path of each binary on the hosts, which mount the cache read-only."""
    names = ("etcd", "kube-apiserver")
    folders = fetch(*names)
    mounted = settings.cache / "programs"
    found = {}
    for name in names:
        path = next(folder / name for folder in folders if (folder / name).exists())
        found[name] = f"{PROGRAMS_MOUNT}/{path.relative_to(mounted)}"
    return found


def _install(engine: Engine, authority: Authority, host: Host, masters: list[Host], programs: dict[str, str]) -> None:
    etcd_unit = ETCD_UNIT.format(
        etcd=programs["etcd"],
        name=host.name,
        address=host.address,
        members=",".join(f"{master.name}=http://{master.address}:12380" for master in masters),
    )
    apiserver_unit = APISERVER_UNIT.format(
        apiserver=programs["kube-apiserver"],
        address=host.address,
        endpoints=",".join(f"http://{master.address}:12379" for master in masters),
        folder=FOLDER,
        ca=CA_PATH,
    )
    script = [
        _server_files(authority, host),
        put(f"{FOLDER}/sa.key", authority.service_account_key.read_text(), 0o600),
        put("/etc/systemd/system/lab-etcd.service", etcd_unit, 0o644),
        put("/etc/systemd/system/lab-apiserver.service", apiserver_unit, 0o644),
        "systemctl daemon-reload",
        "systemctl enable --quiet lab-etcd.service lab-apiserver.service",
        "systemctl start --no-block lab-etcd.service lab-apiserver.service",
    ]
    engine.execute(host.container, "\n".join(script))


def _server_files(authority: Authority, host: Host) -> str:
    certificate, key = authority.server(host)
    return "\n".join(
        [
            put(f"{FOLDER}/apiserver.crt", certificate.read_text(), 0o644),
            put(f"{FOLDER}/apiserver.key", key.read_text(), 0o600),
        ]
    )


def _await_ready(authority: Authority, hosts: list[Host]) -> None:
    """Wait until every API server responds to /readyz with 200 over verified TLS."""
    say(f"waiting for the API servers of {', '.join(host.name for host in hosts)}")
    context = ssl.create_default_context(cafile=str(authority.ca))
    deadline = time.monotonic() + READY_SECONDS
    waiting = {host.name: f"https://{host.address}:6443/readyz" for host in hosts}
    last = {}
    while waiting:
        for name, url in list(waiting.items()):
            last[name] = _answer(url, context)
            if last[name] == "200":
                del waiting[name]
        if time.monotonic() > deadline:
            told = "; ".join(f"{name}: {last[name]}" for name in waiting)
            raise LabError(
                f"not ready after {READY_SECONDS} s: {told} (look: lab exec HOST -- journalctl -u lab-apiserver)"
            )
        time.sleep(0.3)


def _await_port(host: Host) -> None:
    context = ssl._create_unverified_context()
    for dummy in range(100):
        if _answer(f"https://{host.address}:6443/", context).isdigit():
            return
        time.sleep(0.1)
    raise LabError(f"the stub on {host.name} does not answer (look: lab exec {host.name} -- journalctl -u lab-stub)")


def _answer(url: str, context: ssl.SSLContext) -> str:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    try:
        with opener.open(url, timeout=3) as answer:
            return str(answer.status)
    except urllib.error.HTTPError as error:
        return str(error.code)
    except OSError as error:
        return str(getattr(error, "reason", error))

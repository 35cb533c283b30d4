"""Makes the lab as unfriendly as a real site: hardened hosts, two subnets, and a proxy as the only way out."""

from __future__ import annotations

import ipaddress
import secrets
from typing import Any

from quorum_lab import containers, machine
from quorum_lab.access import Access
from quorum_lab.engine import LABEL, open_engine
from quorum_lab.errors import LabError
from quorum_lab.files import put
from quorum_lab.hosts import running_hosts
from quorum_lab.process import locked, say
from quorum_lab.settings import Host, Settings

# The router has the last address of each subnet.
ROUTER_BYTES = (126, 254)
PROXY_PORT = 3128
MIRROR, DEAD_MIRROR = "https://mirror.lab.test", "https://dead.lab.test"

HARDEN = """\
echo 'PermitRootLogin no' >/etc/ssh/sshd_config.d/hardened.conf
systemctl reload ssh
for file in /etc/pam.d/common-session*; do echo 'session optional pam_umask.so umask=077' >>"$file"; done
echo 'tmpfs /tmp tmpfs mode=1777,noexec,nosuid,nodev 0 0' >>/etc/fstab
systemctl daemon-reload
mount /tmp
find /var/lib/apt/lists /var/cache/apt/*.bin -type f -delete 2>/dev/null || true
systemd-run --quiet --unit=lab-apt-lock python3 /usr/local/sbin/lab-apt-lock
"""

SUBNET_UNIT = """\
[Unit]
Description=Lab: the subnet of this host, and its router
DefaultDependencies=no
Before=sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/ip -4 address flush dev eth0
ExecStart=/usr/sbin/ip address add {address}/25 dev eth0
ExecStart=/usr/sbin/ip route replace default via {router}

[Install]
WantedBy=sysinit.target
"""


def harden(settings: Settings) -> None:
    """Give the hosts no root login, umask 077, /tmp with noexec, empty apt lists, and a locked apt."""
    engine = open_engine(settings)
    holder = put("/usr/local/sbin/lab-apt-lock", (containers.GUEST / "apt_lock.py").read_text(), 0o644)
    for host in running_hosts(engine, settings):
        engine.execute(host.container, f"{holder}\n{HARDEN}")


def cloud_up(settings: Settings) -> None:
    """Start the router with its proxy and mirrors, move the hosts behind it, and add both to the inventory."""
    access = Access(settings)
    versions = {name: value for name, value in access.versions().items() if name.endswith("_version")}
    if not (settings.is_cloud and versions):
        raise LabError("a cloud needs QUORUM_LAB_CLOUD=yes for `lab up`, and `lab programs`")
    with locked(settings.lock, f"another command changes the lab {settings.name}"):
        engine = open_engine(settings)
        hosts, router, password = running_hosts(engine, settings), f"{settings.name}-router", secrets.token_hex(12)
        lower, upper = map(settings.address, ROUTER_BYTES)
        say("starting the router, the proxy and the mirrors")
        engine.remove(router, check=False)
        engine.run(
            *("run", "--detach", "--name", router, "--hostname", "router", "--label", f"{LABEL}={settings.name}"),
            *("--privileged", "--network", settings.network, "--ip", upper),
            *machine.resource_limits(),
            *containers.engine_options(settings),
            *("--volume", f"{containers.GUEST}:/opt/lab/guest:ro", engine.container_image(hosts[0].container)),
            *("sleep", "infinity"),
        )
        values = {"subnet": settings.subnet, "address": lower, "port": PROXY_PORT, "password": password, **versions}
        assignments = " ".join(f"{name}={value}" for name, value in values.items())
        ca_cert = engine.execute(router, f"{assignments} bash /opt/lab/guest/router.sh", timeout=900)
        proxy = f"http://lab:{password}@{upper}:{PROXY_PORT}"
        for host in hosts:
            engine.execute(host.container, _host_script(settings, host, proxy))
        # The lab builds the images itself, so it pins the digests that they have in its registry.
        digests = dict(map(str.split, engine.execute(router, "cat /srv/digests").strip().splitlines()))
        variables = {**_variables(proxy, ca_cert, versions), "kube_image_digests": digests}
        access.save_versions({**access.versions(), **variables})


def _variables(proxy: str, ca_cert: str, versions: dict[str, str]) -> dict[str, Any]:
    mirrors = {name: [f"{DEAD_MIRROR}/{name}", f"{MIRROR}/{name}"] for name in ("dl.k8s.io", "github.com")}
    mirrors |= {name: [DEAD_MIRROR, MIRROR] for name in ("registry.k8s.io", "quorum.invalid")}
    # The lab packs the archives itself, so the pinned checksums of the default versions do not apply.
    listed = "https://github.com/SUMS"
    return {
        "kube_http_proxy": proxy,
        "kube_mirrors": mirrors,
        "kube_mirror_ca": ca_cert,
        "container_runtime_checksums": dict.fromkeys(("containerd", "cni-plugins", "crictl"), f"sha256:{listed}"),
        "etcd_archive_checksum": f"sha256:{listed}",
        "kubeadm_checksums": {versions["kube_version"]: f"sha256:{listed}"},
    }


def _host_script(settings: Settings, host: Host, proxy: str) -> str:
    """Like many administrators, the script sets the proxy for all logins, with an exception only for localhost."""
    is_upper = ipaddress.ip_address(host.address) >= ipaddress.ip_address(settings.address(128))
    router = settings.address(ROUTER_BYTES[is_upper])
    unit = SUBNET_UNIT.format(address=host.address, router=router)
    names = ("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY")
    environment = "".join(f"{name}={proxy}\n" for name in names) + "no_proxy=localhost,127.0.0.1\n"
    return "\n".join(
        [
            put("/etc/systemd/system/lab-subnet.service", unit, 0o644),
            put("/etc/environment", environment, 0o644),
            put("/etc/resolv.conf", f"nameserver {router}", 0o644),  # It refuses all queries.
            "systemctl enable --quiet --now lab-subnet.service",
        ]
    )

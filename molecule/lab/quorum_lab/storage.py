"""An S3 server outside the hosts: a container on .202 that runs rclone."""

from __future__ import annotations

from quorum_lab import machine
from quorum_lab.engine import LABEL, open_engine
from quorum_lab.errors import LabError
from quorum_lab.hosts import running_hosts
from quorum_lab.programs import fetch
from quorum_lab.settings import Settings

ADDRESS_BYTE, PORT = 202, 8000
LOGINS = ("lab-access-key,lab-secret-key", "worker-access-key,worker-secret-key")


def storage_up(settings: Settings) -> None:
    """Create the server, or start it again with its data."""
    engine, container = open_engine(settings), f"{settings.name}-storage"
    if engine.state(container):
        engine.run("start", container)
        return
    hosts = running_hosts(engine, settings)
    if not hosts:
        raise LabError("the storage needs a running host (`lab up`)")
    [directory] = fetch("rclone")
    engine.run(
        *("run", "--detach", "--name", container, "--label", f"{LABEL}={settings.name}", "--privileged"),
        *("--network", settings.network, "--ip", settings.address(ADDRESS_BYTE), *machine.resource_limits()),
        *("--volume", f"{directory}/rclone:/opt/lab/rclone:ro", engine.container_image(hosts[0].container)),
        *("/opt/lab/rclone", "serve", "s3", f"--addr=:{PORT}", "/srv"),
        *(f"--auth-key={login}" for login in LOGINS),
    )


def storage_down(settings: Settings) -> None:
    """Stop the server."""
    open_engine(settings).run("stop", "--time=0", f"{settings.name}-storage")

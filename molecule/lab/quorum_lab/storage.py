"""A restic REST server outside the hosts: a container on .202 that runs this machine's rclone."""

from __future__ import annotations

import shutil

from quorum_lab import machine
from quorum_lab.engine import LABEL, open_engine
from quorum_lab.errors import LabError
from quorum_lab.hosts import running_hosts
from quorum_lab.settings import Settings

ADDRESS_BYTE, PORT = 202, 8000


def storage_up(settings: Settings) -> None:
    """Create the server, or start it again with its data."""
    engine, container = open_engine(settings), f"{settings.name}-storage"
    if engine.state(container):
        engine.run("start", container)
        return
    hosts, rclone = running_hosts(engine, settings), shutil.which("rclone")
    if not (hosts and rclone):
        raise LabError("the storage needs a running host (`lab up`) and rclone (`apt-get install rclone`)")
    engine.run(
        *("run", "--detach", "--name", container, "--label", f"{LABEL}={settings.name}", "--privileged"),
        *("--network", settings.network, "--ip", settings.address(ADDRESS_BYTE), *machine.resource_limits()),
        *("--volume", f"{rclone}:/opt/lab/rclone:ro", engine.container_image(hosts[0].container)),
        *("/opt/lab/rclone", "serve", "restic", f"--addr=:{PORT}", "--cache-objects=false", "/srv/repository"),
    )


def storage_down(settings: Settings) -> None:
    """Stop the server."""
    open_engine(settings).run("stop", "--time=0", f"{settings.name}-storage")

"""Run systemd hosts in containers, in a separate network, for the tests and the demo."""

from __future__ import annotations

import argparse
import json
import os
import signal
import sys

from quorum_lab import hosts
from quorum_lab.access import USERS, Access
from quorum_lab.apiservers import apiservers as start_apiservers
from quorum_lab.apiservers import stub as start_stub
from quorum_lab.apiservers import unstub
from quorum_lab.balancer import balancer_down, balancer_up
from quorum_lab.bastion import bastion_up
from quorum_lab.cloud import cloud_up, harden
from quorum_lab.containers import VOLUME
from quorum_lab.engine import KEEP_CLOCK, open_engine
from quorum_lab.errors import LabError
from quorum_lab.image import ensure_image, remove_images
from quorum_lab.process import say
from quorum_lab.programs import provide
from quorum_lab.requirements import problems
from quorum_lab.settings import DISTROS, HOST_BYTES, Settings, read_settings
from quorum_lab.storage import storage_down, storage_up

EPILOG = """environment:
  QUORUM_LAB_NAME    name of the lab (default: quorum); labs with different names and subnets can run in parallel
  QUORUM_LAB_SUBNET  its network (default: 172.19.170.0/24); hosts .183-.187, VIP .100, load balancer .200
  QUORUM_LAB_IPV6    yes: add IPv6 addresses (fd00:172:19:170::183 and up), and use them for the cluster
                     dual: add them, and leave kube_node_ip and kube_ha_address to your inventory
  QUORUM_LAB_CLOUD   yes: give master-3 and node-1 the addresses .85 and .86, which `cloud` puts into a second subnet
  QUORUM_LAB_USER    SSH user in the inventory of `connection`: root (default) or deploy
  QUORUM_KUBE_CACHE  directory for state, binaries and image build files (default: ~/.cache/quorum.kube)
"""


def arguments() -> argparse.ArgumentParser:
    """Return the parser of the command line."""
    parser = argparse.ArgumentParser(
        prog="lab", description=__doc__, epilog=EPILOG, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")

    def command(name: str, text: str, host: bool = False) -> argparse.ArgumentParser:
        sub = commands.add_parser(name, help=text, description=text)
        if host:
            sub.add_argument("host", metavar="HOST", choices=list(HOST_BYTES), help=", ".join(HOST_BYTES))
        return sub

    command("check", "list what this machine lacks for a cluster of five hosts; installs nothing")
    sub = command("up", "start the hosts; running hosts stay unchanged")
    sub.add_argument("--hosts", default=",".join(HOST_BYTES), help="comma-separated; default: all five")
    sub.add_argument("--distro", choices=DISTROS, help=f"of new hosts; default: their previous one, or {DISTROS[0]}")
    sub.add_argument("--volume", default=VOLUME, help="where new hosts get a disk for images; default: %(default)s")
    sub.add_argument("--minimal", action="store_true", help="new hosts lack the packages that only scenarios install")
    command("down", "remove the hosts, the network and the files of this lab")
    command("programs", "fetch the binaries and images of a cluster, and put their versions into the inventory")
    sub = command("image", "build the host image, and print its name (`up` also builds it if it is missing)")
    sub.add_argument("distro", nargs="?", choices=DISTROS, default=DISTROS[0])
    command("prune", "remove the host images that no lab uses; `up` rebuilds them")
    command("status", "show the state of each host")
    sub = command("exec", "run a command on a host as root (default: a shell)", host=True)
    sub.add_argument("words", nargs=argparse.REMAINDER, metavar="-- CMD …")
    command("kill", "stop a host at once, as in a power failure", host=True)
    command("start", "boot a killed host", host=True)
    command("wipe", "remove a host with its disk; `up` then starts a blank one", host=True)
    command("unplug", "disconnect a host from the network", host=True)
    command("plug", "reconnect a host to the network", host=True)
    command("apiservers", "start etcd and kube-apiserver on the control plane hosts; print the kubeconfig's path")
    sub = command("stub", "replace a host's API server with a stub that always returns CODE", host=True)
    sub.add_argument("code", type=int, metavar="CODE", help="HTTP status, such as 200, 401, 429, 500")
    command("unstub", "remove the stub and restore the host's API server", host=True)
    sub = command("balancer", "start or remove an external load balancer (.200) for port 6443 of the control plane")
    sub.add_argument("direction", choices=("up", "down"))
    sub = command("storage", "start or stop an S3 server (.202, port 8000); its data stays")
    sub.add_argument("direction", choices=("up", "down"))
    command("harden", "make the hosts like a hardened cloud image after its first boot; log in as deploy afterward")
    command("cloud", "put the hosts behind a router, with a proxy and mirrors as their only way out")
    command("bastion", "start an SSH jump host (.203), and let the hosts drop all connections from this machine")
    sub = command("connection", "print the path of an inventory with the connection settings of the hosts")
    user = os.environ.get("QUORUM_LAB_USER") or USERS[0]
    sub.add_argument("--user", choices=USERS, default=user, help="deploy uses sudo with a password")
    sub.add_argument("--list", action="store_true", help="print the inventory as JSON, like an inventory script")
    sub = command("engine", "run a podman command with the lab's settings, for debugging")
    sub.add_argument("words", nargs=argparse.REMAINDER, metavar="-- CMD …")
    return parser


def check(settings: Settings, _options: argparse.Namespace) -> int:
    if found := problems(settings):
        raise LabError("\n  - ".join(["this machine cannot run the cluster yet. Nothing was installed.", *found]))
    return 0


def up(settings: Settings, options: argparse.Namespace) -> int:
    names = [name for name in options.hosts.split(",") if name]
    hosts.up(settings, names, options.distro, options.volume, minimal=options.minimal)
    say(f"lab {settings.name} is up in {settings.subnet}: {', '.join(names)}")
    return 0


def status(settings: Settings, _options: argparse.Namespace) -> int:
    found = hosts.status(settings)
    for host in found:
        print(f"{host.name:10} {host.address:16} {host.state}")
    if not found:
        print(f"there is no lab {settings.name}")
    return 0 if found and all(host.state == "running" for host in found) else 1


def execute(settings: Settings, options: argparse.Namespace) -> int:
    engine, host = hosts.running_host(settings, options.host)
    words = options.words[1:] if options.words[:1] == ["--"] else options.words
    terminal = ["-t"] if sys.stdin.isatty() and sys.stdout.isatty() else []
    command = engine.command("exec", "-i", *terminal, host.container, *KEEP_CLOCK, *(words or ["bash", "-l"]))
    os.execvp(command[0], command)


def connection(settings: Settings, options: argparse.Namespace) -> int:
    access = Access(settings)
    if options.list:
        hosts_found = access.hosts(options.user)
        group = {"hosts": list(hosts_found), "vars": access.variables(options.user)}
        print(json.dumps({"all": group, "_meta": {"hostvars": hosts_found}}))
        return 0
    path = access.inventory(options.user)
    if not path.exists():
        raise LabError(f"there is no lab {settings.name} (start it with `lab up`)")
    print(path)
    return 0


def engine(settings: Settings, options: argparse.Namespace) -> int:
    words = options.words[1:] if options.words[:1] == ["--"] else options.words
    command = open_engine(settings).command(*words)
    os.execvp(command[0], command)


def apiservers(settings: Settings, _options: argparse.Namespace) -> int:
    print(start_apiservers(settings))
    return 0


def programs(settings: Settings, _options: argparse.Namespace) -> int:
    provide(settings)
    return 0


def image(settings: Settings, options: argparse.Namespace) -> int:
    print(ensure_image(open_engine(settings, install=True), options.distro, settings.cache))
    return 0


def stub(settings: Settings, options: argparse.Namespace) -> int:
    start_stub(settings, options.host, options.code)
    say(f"{options.host} answers {options.code} on port 6443")
    return 0


def balancer(settings: Settings, options: argparse.Namespace) -> int:
    (balancer_up if options.direction == "up" else balancer_down)(settings)
    say(f"balancer {options.direction}: {settings.balancer}")
    return 0


def storage(settings: Settings, options: argparse.Namespace) -> int:
    (storage_up if options.direction == "up" else storage_down)(settings)
    return 0


def harden_hosts(settings: Settings, _options: argparse.Namespace) -> int:
    harden(settings)
    return 0


def cloud(settings: Settings, _options: argparse.Namespace) -> int:
    cloud_up(settings)
    return 0


def bastion(settings: Settings, _options: argparse.Namespace) -> int:
    bastion_up(settings)
    return 0


def down(settings: Settings, _options: argparse.Namespace) -> int:
    hosts.down(settings)
    return 0


def prune(settings: Settings, _options: argparse.Namespace) -> int:
    for name in remove_images(open_engine(settings)):
        say(f"removed {name}")
    return 0


def change_host(settings: Settings, options: argparse.Namespace) -> int:
    """Run a command whose only argument is a host."""
    HOST_COMMANDS[options.command](settings, options.host)
    say(f"{options.command}: {options.host}")
    return 0


HOST_COMMANDS = {
    "kill": hosts.kill,
    "plug": hosts.plug,
    "start": hosts.start,
    "unplug": hosts.unplug,
    "unstub": unstub,
    "wipe": hosts.wipe,
}
COMMANDS = {
    **dict.fromkeys(HOST_COMMANDS, change_host),
    "apiservers": apiservers,
    "balancer": balancer,
    "bastion": bastion,
    "storage": storage,
    "check": check,
    "cloud": cloud,
    "connection": connection,
    "down": down,
    "engine": engine,
    "exec": execute,
    "harden": harden_hosts,
    "image": image,
    "programs": programs,
    "prune": prune,
    "status": status,
    "stub": stub,
    "up": up,
}


def main() -> int:
    options = arguments().parse_args()
    return COMMANDS[options.command](read_settings(os.environ), options)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except LabError as error:
        print(f"lab: {error}", file=sys.stderr)
        sys.exit(1)
    except KeyboardInterrupt:
        print("lab: interrupted; run the same command again to go on", file=sys.stderr)
        sys.exit(130)

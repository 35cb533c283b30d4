# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep system updates away from packages: with a hold in apt, and with `excludepkgs` in dnf (man 5 dnf.conf)."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..._base.data import Params, Result
from ..._linux.files import FileChanges, read_exact
from ..._linux.host import Host
from .packages import uses_apt

DNF_CONFIG = "/etc/dnf/dnf.conf"
# The versionlock plugin would do the same, but it is a separate package.
_MAIN_SECTION = re.compile(r"^\[main\].*\n?(?:(?!\[).*\n|(?!\[).+)*", re.MULTILINE)
_EXCLUDES = re.compile(r"^excludepkgs *=(.*(?:\n[ \t]+\S.*)*)\n?", re.MULTILINE)


def read_holds(host: Host, names: Sequence[str]) -> dict[str, list[str]]:
    """Return the packages that are `held`, and the installed ones that are `unheld`."""
    if not names:
        return {"held": [], "unheld": []}
    if uses_apt(host):
        rows = [line.split() for line in host.run(["dpkg", "--get-selections", *names]).stdout.splitlines()]
        return {
            key: [row[0] for row in rows if row[1] == selection]
            for key, selection in (("held", "hold"), ("unheld", "install"))
        }
    excluded = dnf_excludes(host.read(DNF_CONFIG))
    installed = host.run(["rpm", "--query", "--queryformat=%{NAME}\\n", *names]).stdout.splitlines()
    return {
        "held": [name for name in names if name in excluded],
        "unheld": [name for name in names if name in installed and name not in excluded],
    }


def set_holds(host: Host, names: Sequence[str], held: bool) -> None:
    """Hold the packages, or remove their holds."""
    if uses_apt(host):
        selections = "".join(f"{name} {'hold' if held else 'install'}\n" for name in names)
        host.run(["dpkg", "--set-selections"], stdin=selections, check=True)
        return
    config, changes = read_exact(host, DNF_CONFIG) or "", FileChanges(host)
    others = [name for name in dnf_excludes(config) if name not in names]
    changes.stage(DNF_CONFIG, _with_excludes(config, [*others, *names] if held else others))
    changes.apply()


def dnf_excludes(config: str) -> list[str]:
    """Return `excludepkgs` of the section `main`. dnf adds the values of its alias `exclude`, which stays unmanaged."""
    section = _MAIN_SECTION.search(config)
    line = _EXCLUDES.search(section[0]) if section else None
    return line[1].replace(",", " ").split() if line else []


def _with_excludes(config: str, names: Sequence[str]) -> str:
    line = f"excludepkgs={','.join(names)}\n" if names else ""
    section = _MAIN_SECTION.search(config)
    if section is None:
        return f"[main]\n{line}{config}"
    header, dummy, body = section[0].partition("\n")
    body = _EXCLUDES.sub(lambda match: line, body, count=1) if _EXCLUDES.search(body) else line + body
    return f"{config[: section.start()]}{header}\n{body}{config[section.end() :]}"


def work(host: Host, params: Params) -> Result:
    held = params["state"] == "present"
    names = read_holds(host, params["packages"])["unheld" if held else "held"]
    if names and not host.check_mode:
        set_holds(host, names, held)
    return {"changed": bool(names), "packages": names}

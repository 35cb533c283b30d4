# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the repositories of the nodes' volumes, with restic on the controller."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ....module_utils._backup.repository import Repository, cluster_tag
from ....module_utils._backup.retention import Listed, histories
from ....module_utils._backup.volumes import INCOMPLETE_TAG, Volume, directories_in, exclusion_advice
from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.text import plural
from ..._values.plain import plain
from ..inventory.volume_repositories import CLUSTER_URL, Variables, node_repository, repository_name, storage
from ..topology_fact import TopologyFact
from . import repository
from .volume_plan import VolumeContext

_DAMAGE = "docs/volume_backup.md#replace-a-damaged-repository"


class VolumeStorage:
    """The repositories of the hosts in `volume_senders`. Each is listed at most once.

    `restored` selects the cluster whose volumes a restore takes, as in `Listed`.
    """

    def __init__(self, topology: TopologyFact, hostvars: Variables, restored: str = "") -> None:
        self._topology, self._hostvars, self._restored = topology, hostvars, restored
        self._listings: dict[str, list[Listed] | InputError] = {}

    def name(self, host: str) -> str:
        """Return the last part of the URL of a host's repository."""
        return repository_name(self._topology["by_name"][host]["node_name"])

    def repository(self, host: str) -> Repository:
        """Return a host's repository."""
        above = storage(self._hostvars, self._topology["control_plane"], host)
        return node_repository(above, self._topology["by_name"][host]["node_name"])

    def snapshots(self, host: str) -> list[Listed]:
        """Return those that a restore may use, oldest first. A repository that no run has created yet has none."""
        if host not in self._listings:
            self._listings[host] = self._list(host)
        if isinstance(listing := self._listings[host], InputError):
            raise listing
        return listing

    def _list(self, host: str) -> list[Listed] | InputError:
        try:
            snapshots = repository.listing(self.repository(host), cluster_tag(self._topology["cluster_name"]))
        except repository.AbsentError:
            return []
        except InputError as error:
            expected = f"{error.problems[0].expected}; to go on without volumes, {exclusion_advice(['*/*'], ())}"
            return InputError([Problem(self.name(host), error.problems[0].found, expected)])
        # An append-only server also keeps the original of a snapshot that was tagged.
        snapshots.sort(key=lambda snapshot: (snapshot.time, INCOMPLETE_TAG in snapshot.tags))
        snapshots = [snapshot for snapshot in snapshots if not snapshot.is_future(time.time())]
        of_rivals: set[Listed] = set()
        for ca in {snapshot.ca for snapshot in snapshots}:
            found = histories([snapshot for snapshot in snapshots if snapshot.ca == ca])
            others = [history for history in found if all(snapshot.restored != self._restored for snapshot in history)]
            if len(others) < len(found):
                of_rivals.update(*others)
            elif len(found) > 1:
                return InputError([repository.rivals_problem(self.name(host), found, "those of one cluster")])
        return [snapshot for snapshot in snapshots if snapshot not in of_rivals]

    def context(self, volumes: Sequence[Mapping[str, Any]], registered: str) -> VolumeContext:
        """Return the input of a plan. The hosts have the results of volumes_info in the variable `registered`."""
        states = {name: plain(self._hostvars[name].get(registered, {})) for name in self._topology["by_name"]}
        states = {name: state for name, state in states.items() if "paths" in state}
        bound = [Volume(volume["claim"], volume["node"], volume["path"]) for volume in volumes]
        return VolumeContext(self._topology, bound, states, self.snapshots, restored=self._restored)

    def verify(self, show: Callable[[str], None]) -> list[str]:
        """Read all data of each repository, and return a line about it. Raise InputError with all that fail."""
        lines, problems = [], []
        for host in self._topology["volume_senders"]:
            try:
                snapshots = repository.listing(self.repository(host), cluster_tag(self._topology["cluster_name"]))
            except InputError as error:
                problems += [problem._replace(place=self.name(host)) for problem in error.problems]
                continue
            show(f"reading all data of {self.name(host)}")
            try:
                repository.check_data(self.repository(host))
            except InputError as error:
                expected = f"intact data; repeat the run once, in case {host} was pruning, and see {_DAMAGE}"
                problems.append(Problem(self.name(host), error.problems[0].found, expected))
                continue
            line = f"{self.name(host)}: {plural(len(snapshots), 'snapshot')}"
            for newest in snapshots[-1:]:
                volumes = plural(len(directories_in(newest)), "volume")
                line += f"; the newest is {newest.id[:8]} ({newest.date[:40]}), with {volumes}"
            lines.append(line)
        if problems:
            raise InputError(problems)
        return lines

    def destinations(self) -> list[str]:
        """Return each repository to which the cluster sends, without its login."""
        control_plane = self._topology["control_plane"]
        urls = [plain(self._hostvars[host][CLUSTER_URL]) for host in self._topology["backup_senders"]]
        for host in self._topology["volume_senders"]:
            above = storage(self._hostvars, control_plane, host).url
            urls.append(f"{above.rstrip('/')}/{self.name(host)}")
        return list(dict.fromkeys(re.sub(r"(://)[^/]*@", r"\1", url) for url in urls))

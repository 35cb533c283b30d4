# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the extra flags of the kubelet with its files, its Node and its process."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..._base.errors import InputError, Problem, RefusalError
from ..._kubeadm.host.kubectl import get_raw
from ..._kubeadm.paths import KUBELET_UNIT_DROP_IN
from ..._linux.host import Host
from ..._linux.processes import find_host_processes
from ..._linux.unit_files import long_flags, unit_files
from ..kubelet_flags import FLAGS, VARIABLE, flag_changes, registration_problems


def _extra_flags(text: str) -> dict[str, str]:
    return {name: value for name, value in long_flags(text).items() if name in FLAGS}


class ExtraFlags:
    """Create it before the files change. `config` has the `path` and `content` of each file that the kubelet gets."""

    def __init__(self, host: Host, node_name: str, config: Sequence[Mapping[str, str]]) -> None:
        self._host, self._node_name = host, node_name
        self._previous = host.read(KUBELET_UNIT_DROP_IN)
        contents = {file["path"]: file["content"] for file in config}
        unit = contents.get(KUBELET_UNIT_DROP_IN, self._previous)
        self.wanted = _extra_flags(unit)
        self.changes = flag_changes(long_flags(self._previous), long_flags(unit))

    def check_other_files(self) -> None:
        """Raise RefusalError if a file such as /etc/default/kubelet gives a flag another value."""
        if not self.wanted:
            return
        problems = []
        for path, text in unit_files(self._host, "kubelet").items():
            for name, value in _extra_flags(text).items():
                if path != KUBELET_UNIT_DROP_IN and self.wanted.get(name, value) != value:
                    expected = f"{self.wanted[name]}, as in {VARIABLE}; remove the flag there"
                    problems.append(Problem(f"{path} on {self._node_name}", f"--{name}={value}", expected))
        if problems:
            raise RefusalError(problems)

    def check_node(self, *, has_api: bool, is_deleted: bool) -> None:
        """Raise RefusalError if the Node exists without a flag that counts only when it registers."""
        changes = [change for change in self.changes if change.name in ("--cloud-provider", "--provider-id")]
        if is_deleted or not changes:
            return
        if not has_api:  # The stopped kubelet may be what the API lacks.
            names = " and ".join(change.name for change in changes)
            self._host.warn(f"no API responds, so nothing has checked that {names} fit the Node {self._node_name}")
            return
        node = get_raw(self._host, f"/api/v1/nodes/{self._node_name}", "kubelet")
        if problems := list(registration_problems(node, changes)):
            raise RefusalError(problems)

    def check_process(self) -> None:
        """Raise InputError unless the running kubelet has the flags, for example because a unit replaces ExecStart."""
        if not self.wanted:
            return
        for process in find_host_processes(self._host, "kubelet")[:1]:
            running = long_flags(" ".join(process.argv))
            if missing := [f"--{name}={value}" for name, value in self.wanted.items() if running.get(name) != value]:
                found = f"after its restart, it lacks {' '.join(missing)}"
                expected = f"the flags of {VARIABLE}; see systemctl cat kubelet"
                raise InputError([Problem(f"kubelet on {self._node_name}", found, expected)])

    def roll_back(self) -> None:
        """Restore the previous flags. A lost file has none that the kubelet is known to run with."""
        if self.changes and self._previous:
            self._host.write(KUBELET_UNIT_DROP_IN, self._previous)

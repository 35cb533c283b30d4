# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a command for which the kernel follows no symbolic link in some directories.

restic opens each file by its path. While it reads a volume, a pod can replace a directory there with a link to any
directory of the host. The mount option `nosymfollow` (Linux 5.10) prevents that, and restic still saves links as links.
"""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterable
from pathlib import PurePosixPath

from ..._linux.host import Host

UNPROTECTED = "a pod can make this backup read files of the host, because the mount option nosymfollow does not work"


def without_symlinks(host: Host, directories: Iterable[str]) -> list[str]:
    """Return a command that runs its arguments in a mount namespace in which these directories have that option.

    If the system cannot do that, warn and return [].
    """
    tops = sorted({os.path.realpath(host.path(directory)) for directory in directories})
    # A plain bind would hide a volume that is a mount point, and restic would save it as empty.
    steps = [["mount", "--no-mtab", "--rbind", top, top] for top in tops]
    below = [point for point in _mount_points(host) if any(map(PurePosixPath(point).is_relative_to, tops))]
    for point in sorted({*tops, *below}):
        steps.append(["mount", "--no-mtab", "--options=remount,bind,nosymfollow", point])
        # An older kernel or mount ignores the option without an error. Without the plus, `no` would negate it.
        steps.append(["findmnt", "--options=+nosymfollow", f"--mountpoint={point}"])
    script = " && ".join([*(f"{shlex.join(step)} >/dev/null" for step in steps), 'exec "$@"'])
    # As a slave, the namespace holds on to no disk that the host unmounts during a long backup.
    command = ["unshare", "--mount", "--propagation=slave", "sh", "-c", script, "sh"]
    if error := host.run([*command, "true"], timeout=60).error:
        host.warn(f"{UNPROTECTED} ({error.splitlines()[0]}); it needs Linux 5.10, see docs/threat_model.md")
        return []
    return command


def _mount_points(host: Host) -> list[str]:
    """The fifth field has octal escapes for spaces (proc_pid_mountinfo(5))."""
    fields = [line.split(" ")[4] for line in host.read("/proc/self/mountinfo").split("\n") if line]
    return [re.sub(r"\\([0-7]{3})", lambda match: chr(int(match[1], 8)), field) for field in fields]

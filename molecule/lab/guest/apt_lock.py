"""Hold the locks of apt, like unattended-upgrades after the first boot.

They are released 10 s after the first apt-get that needs them has started, or after 20 minutes.
"""

import contextlib
import fcntl
import pathlib
import time

LOCKS = ("/var/lib/dpkg/lock-frontend", "/var/lib/apt/lists/lock")


def is_needed() -> bool:
    for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            command = path.read_bytes()
            if b"apt-get\0" in command and b"Dir::State" not in command and b"--simulate" not in command:
                return True
    return False


with contextlib.ExitStack() as stack:
    for name in LOCKS:
        fcntl.lockf(stack.enter_context(open(name, "w", encoding="ascii")), fcntl.LOCK_EX)
    end = time.monotonic() + 1200
    while time.monotonic() < end and not is_needed():
        time.sleep(0.1)
    time.sleep(10)

"""Hold the locks of apt, like unattended-upgrades after the first boot.

They are released 10 s after another process has first tried to get one, or after 20 minutes.
"""

import contextlib
import ctypes
import fcntl
import select
import sys
import time

LOCKS = ("/var/lib/dpkg/lock-frontend", "/var/lib/apt/lists/lock")
IN_OPEN = 0x20

# An apt-get that fails at a lock lives too briefly to be found among the processes.
libc = ctypes.CDLL(None)
events = libc.inotify_init()
with contextlib.ExitStack() as stack:
    for name in LOCKS:
        fcntl.lockf(stack.enter_context(open(name, "w", encoding="ascii")), fcntl.LOCK_EX)
        if libc.inotify_add_watch(events, name.encode(), IN_OPEN) < 0:
            sys.exit(f"inotify cannot watch {name}")
    select.select([events], [], [], 1200)
    time.sleep(10)

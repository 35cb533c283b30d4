"""Run a playbook and kill it and its workers during a task: kill_at.py TASK COMMAND...

It kills when the first host reports a change in that task, and exits with 0; or with 1 if the playbook has ended first.
"""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import sys


def process_tree(pid: int) -> list[int]:
    """Return the process and its descendants. ansible-core starts each worker in a separate session."""
    children = subprocess.run(["ps", "-o", "pid=", "--ppid", str(pid)], stdout=subprocess.PIPE, text=True, check=False)
    return [pid, *(descendant for child in children.stdout.split() for descendant in process_tree(int(child)))]


def main() -> int:
    target, command = sys.argv[1], sys.argv[2:]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    name = ""
    for line in process.stdout or ():
        sys.stdout.write(line)
        if line.startswith("TASK ["):
            name = line[len("TASK [") : line.rindex("]")].partition(" (on ")[0]
        elif line.startswith("changed: [") and name == target:
            os.kill(process.pid, signal.SIGSTOP)
            for pid in process_tree(process.pid):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            print(f"killed in task {target}")
            return 0
    return 1


if __name__ == "__main__":
    sys.exit(main())

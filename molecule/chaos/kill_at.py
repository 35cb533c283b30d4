"""Run a playbook and kill it and its workers during a task: kill_at.py TASK COMMAND...

If TASK is a number, kill at a random moment in the two seconds after that task starts. If it is a name, kill when the
first host reports a change. Exit with 0 after the kill, or with 1 if the playbook ended first.
"""

from __future__ import annotations

import contextlib
import os
import random
import signal
import subprocess
import sys
import time


def process_tree(pid: int) -> list[int]:
    """Return the process and its descendants. ansible-core starts each worker in a separate session."""
    children = subprocess.run(["ps", "-o", "pid=", "--ppid", str(pid)], stdout=subprocess.PIPE, text=True, check=False)
    return [pid, *(descendant for child in children.stdout.split() for descendant in process_tree(int(child)))]


def main() -> int:
    target, command = sys.argv[1], sys.argv[2:]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    name, tasks = "", 0
    for line in process.stdout or ():
        sys.stdout.write(line)
        position = ""
        # Ansible names a meta task once for each host.
        if line.startswith("TASK [") and not line.startswith(f"TASK [{name}]"):
            name, tasks = line[len("TASK [") : line.rindex("]")], tasks + 1
            position = str(tasks)
        elif line.startswith("changed: ["):
            position = name
        if position == target:
            if target.isdigit():
                time.sleep(random.Random(target).uniform(0, 2))
            os.kill(process.pid, signal.SIGSTOP)
            for pid in process_tree(process.pid):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            print(f"killed in task {target}")
            return 0
    return 1


if __name__ == "__main__":
    sys.exit(main())

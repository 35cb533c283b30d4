"""Run a playbook and press Ctrl-C during a wait: interrupt_at.py TEXT COMMAND...

It interrupts soon after a line with that text, and exits with 0; or with 1 if the playbook has ended first.
"""

from __future__ import annotations

import signal
import subprocess
import sys
import time


def main() -> int:
    text, command = sys.argv[1], sys.argv[2:]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    for line in process.stdout or ():
        sys.stdout.write(line)
        if text in line:
            time.sleep(3)  # The line precedes the wait. By now, the module is at work on its host.
            process.send_signal(signal.SIGINT)
            process.wait()
            print("interrupted")
            return 0
    return 1


if __name__ == "__main__":
    sys.exit(main())

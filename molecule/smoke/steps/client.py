"""client.py STOP_FILE COMMAND… repeats a command until that file exists, and then ten times more; at most ten minutes.

Prints JSON: the number of calls, the seconds of the longest, and the start, duration and stderr of each failure.
"""

import datetime
import json
import os
import subprocess
import sys
import time


def main():
    stop_file, *command = sys.argv[1:]
    end = time.monotonic() + 600
    took, failed, remaining = [], [], 10
    while remaining and (start := time.monotonic()) < end:
        remaining -= os.path.exists(stop_file)
        began = str(datetime.datetime.now())
        done = subprocess.run(command, check=False, capture_output=True, text=True)
        took.append(time.monotonic() - start)
        if done.returncode:
            failed.append({"began": began, "took": round(took[-1], 1), "stderr": done.stderr.strip()})
    print(json.dumps({"calls": len(took), "longest": round(max(took), 1), "failed": failed}))


main()

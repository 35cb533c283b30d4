"""client.py SECONDS COMMAND… repeats a command for that time.

Prints JSON: the number of calls, the seconds of the longest, and the start, duration and stderr of each failure.
"""

import datetime
import json
import subprocess
import sys
import time


def main():
    seconds, *command = sys.argv[1:]
    end = time.monotonic() + float(seconds)
    took, failed = [], []
    while (start := time.monotonic()) < end:
        began = str(datetime.datetime.now())
        done = subprocess.run(command, check=False, capture_output=True, text=True)
        took.append(time.monotonic() - start)
        if done.returncode:
            failed.append({"began": began, "took": round(took[-1], 1), "stderr": done.stderr.strip()})
    print(json.dumps({"calls": len(took), "longest": round(max(took), 1), "failed": failed}))


main()

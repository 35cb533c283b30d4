#!/usr/bin/env bash
# daemon.sh FILE [COMMAND…] stops the process of FILE.pid, and starts the command for at most three hours.
set -eu
file=$1
shift
# The ID can belong to another process by now.
if pid=$(cat "$file.pid" 2>/dev/null) && [ "$(readlink "/proc/$pid/fd/1")" = "$(readlink -f "$file.log")" ]; then
    kill "$pid"
    timeout 30 tail --pid="$pid" --sleep-interval=0.1 --follow /dev/null || true
fi
rm -f "$file.pid"
if [ $# -gt 0 ]; then
    setsid timeout 3h "$@" </dev/null >"$file.log" 2>&1 &
    echo $! >"$file.pid"
fi

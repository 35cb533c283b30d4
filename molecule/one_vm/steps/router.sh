#!/usr/bin/env bash
# Makes node-2 an IPv6 router that advertises itself to node-1 only. The other hosts keep their static route.
set -euo pipefail
steps=$(dirname "$0")
lab=$steps/../../lab/lab

"$lab" exec node-2 -- sh -ec 'cat >/root/advertise.py
    sysctl --quiet net.ipv6.conf.all.forwarding=1
    node=$(ip -6 -brief address show eth0 scope global | grep -o "fd00:.*::")186
    systemctl is-active --quiet advertise || systemd-run --unit=advertise --property=Restart=always --property=RestartSec=2 python3 /root/advertise.py "$node"
' <"$steps/advertise.py"

"$lab" exec node-1 -- sh -ec 'timeout 60 sh -c "until ip -6 route show default | grep \"proto ra\"; do sleep 0.5; done"
    ip -6 route delete $(ip -6 route show default | grep -v "proto ra" | cut -d" " -f1-3)' </dev/null

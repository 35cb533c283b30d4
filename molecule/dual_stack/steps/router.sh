#!/usr/bin/env bash
# Starts master-2 as an IPv6 router that advertises itself to node-1 only. The other hosts keep their static route.
set -euo pipefail
steps=$(dirname "$0")
lab=$steps/../../lab/lab

"$lab" up --hosts master-2 ${QUORUM_LAB_DISTRO:+--distro "$QUORUM_LAB_DISTRO"}
"$lab" exec master-2 -- sh -ec 'cat >/root/advertise.py
    sysctl --quiet net.ipv6.conf.all.forwarding=1
    node=$(ip -6 -brief address show eth0 scope global | grep -o "fd00:.*::")186
    systemctl is-active --quiet advertise || systemd-run --unit=advertise --property=Restart=always --property=RestartSec=2 python3 /root/advertise.py "$node"
' <"$steps/advertise.py"

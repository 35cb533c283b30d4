#!/usr/bin/env bash
# blank_hosts.sh HOST… replaces all nodes with these blank hosts. node-1 gets its IPv6 default route only from the router.
set -euo pipefail
lab=$(dirname "$0")/../../lab/lab

for host in $("$lab" status | awk '$1 != "master-2" { print $1 }'); do
    "$lab" wipe "$host"
done
"$lab" up --hosts "$(IFS=, && echo "$*")" ${QUORUM_LAB_DISTRO:+--distro "$QUORUM_LAB_DISTRO"}

"$lab" exec node-1 -- sh -ec 'cat >/etc/systemd/system/lab-no-static-route.service
    systemctl enable --now lab-no-static-route
    timeout 60 sh -c "until ip -6 route show default | grep \"proto ra\"; do sleep 0.5; done"' <<END
[Unit]
Description=Lab: delete the IPv6 default route that the container engine adds at each start
Before=network.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/sbin/ip -6 route delete default via $("$lab" exec node-1 -- ip -6 route show default </dev/null | awk '!/proto ra/ { print $3 }')

[Install]
WantedBy=multi-user.target
END

#!/usr/bin/env bash
# tunnel.sh LAB tests the connections between the pods of the Deployment web, which run on node-1 and node-2.
set -euxo pipefail
lab=$1
packets=$(cat "$(dirname "$0")/packets.py")
on() { "$lab" exec "$1" -- "${@:2}"; }
api() { on master-2 kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl "$@"; }
retry() { for _ in $(seq 60); do "$@" && return; sleep 0.5; done; return 1; }
field() { api get pods --selector=app=web "--field-selector=spec.nodeName=$1" "--output=jsonpath={.items[0].$2}"; }
in_pod() { on "$1" nsenter --net --target="$(on "$1" pidof web)" "${@:2}"; }
is_large() { test "$("$@" | wc -c)" -gt 1000000; }

client=$(field node-2 metadata.name)
server=$(field node-1 status.podIP)
node_1=$(field node-1 status.hostIP)
node_2=$(field node-2 status.hostIP)
reaches() { is_large api exec "$client" -- /web get "http://$1/large"; }

reaches "$server:8080"
for _ in 1 2 3 4; do
    reaches web.default.svc.cluster.local
    reaches "$node_1:30080"
    is_large on master-1 curl --silent --fail --max-time 30 "http://$node_2:30080/large"
done
is_large on master-1 curl --silent --fail --max-time 30 "http://$server:8080/large"
in_pod node-2 ip link show eth0 | grep -F 'mtu 1450'

# A Service can lead to the port of the tunnel, too.
api create service nodeport tunnel --tcp=4789 --node-port=30789
trap 'api delete service tunnel; api delete endpointslice tunnel' EXIT
api patch service tunnel --type=json '--patch=[{"op": "remove", "path": "/spec/selector"}, {"op": "replace", "path": "/spec/ports/0/protocol", "value": "UDP"}]'
on master-2 kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl create --validate=false --filename=- <<END
{"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": {"name": "tunnel", "labels": {"kubernetes.io/service-name": "tunnel"}},
 "addressType": "IPv4", "endpoints": [{"addresses": ["$node_1"]}], "ports": [{"name": "4789", "port": 4789, "protocol": "UDP"}]}
END
service=$(api get service tunnel '--output=jsonpath={.spec.clusterIP}')
for node in node-1 node-2; do retry on $node sh -c "nft list table ip kube-proxy | grep -qF 'dnat to $node_1:4789'"; done

# Each packet carries a datagram for the pod on node-1. Only that of a node may arrive.
mac=$(on node-1 cat /sys/class/net/quorum-vxlan/address)
send() { "${@:2}" python3 -c "$packets" send "$1" "$mac" "$server" "$node_1:4789" "${server%.*}.1:4789" "$service:4789" "$node_1:30789" "$node_2:30789"; }
exec 3< <(in_pod node-1 python3 -uc "$packets" receive)
read -r -u 3 _ready
send remote-pod in_pod node-2
send local-pod in_pod node-1
send stranger "$lab" engine -- exec "$QUORUM_LAB_NAME-router"
on node-2 python3 -c "$packets" send node "$mac" "$server" "$node_1:4789"
test "$(sort -u <&3 | xargs)" = node

# A pod must not get the tunnel's packets as replies to its own.
in_pod node-1 python3 -c "$packets" steal "$node_2" &
until on node-1 test -e /run/stealing; do sleep 0.2; kill -0 $!; done
reaches "$server:8080"
on node-1 rm /run/stealing
wait $!

for damage in 'ip link delete quorum-vxlan' 'ip neighbor flush dev quorum-vxlan nud permanent' "bridge fdb delete $mac dev quorum-vxlan"; do
    on node-2 sh -c "$damage"
    retry reaches "$server:8080"
done

on node-2 sh -ec 'cd /etc/systemd/network
    printf "[Match]\nName=eth0\n[Link]\nUnmanaged=yes\n" >10-eth0.network
    printf "[Match]\nName=*\n[Network]\nDHCP=no\n" >zz-default.network
    mkdir -p /run/systemd/system/systemd-networkd.service.d  # With a read-only /sys, it does not wait for udev.
    printf "[Service]\nReadOnlyPaths=/sys\n" >/run/systemd/system/systemd-networkd.service.d/lab.conf
    systemctl daemon-reload
    systemctl restart systemd-networkd
    timeout 60 sh -c "while networkctl list | grep -qE \"pending|initialized\"; do sleep 0.2; done"
    test -n "$(bridge link)"'
reaches "$server:8080"
on node-2 sh -c 'systemctl stop systemd-networkd.socket systemd-networkd; rm /etc/systemd/network/10-eth0.network /etc/systemd/network/zz-default.network'

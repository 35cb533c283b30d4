# The default layout of .ci/vm: the VM itself is the host. Like a cloud image, it has cloud-init and netplan with DHCP.
# It lives in a network namespace without a way out, except to Debian's mirror, so it can have the example's address.
# shellcheck shell=bash disable=SC2154,SC2034
PACKAGES=cloud-init,netplan.io,systemd-resolved,sudo,libpam-systemd,iproute2,procps,kmod,e2fsprogs
address=172.19.170.183
gateway=172.19.170.1
mac=52:54:00:00:00:b7
in_network=(ip netns exec "$namespace")

in_vm() {
    "${in_network[@]}" ssh -q -i "$vm/key" -o IdentitiesOnly=yes -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$vm/known_hosts" \
        -o ConnectTimeout=60 -o ServerAliveInterval=30 "debian@$address" sudo "${@@Q}"
}

prepare_disk() {
    local programs seed=$root/var/lib/cloud/seed/nocloud
    say "copying the binaries and images"
    mapfile -t programs < <("$CHECKOUT/tests/assets/fetch" --copy cluster)
    mkdir -p "$root/opt/lab/programs" "$seed"
    cp --recursive --dereference "${programs[@]}" "$root/opt/lab/programs"
    awk '$1 == "deb" { split($2, url, "/"); print url[3]; exit }' "$root/etc/apt/sources.list" >"$vm/mirror"

    : >"$root/etc/machine-id"
    ln -sf ../run/systemd/resolve/stub-resolv.conf "$root/etc/resolv.conf"
    echo 'datasource_list: [NoCloud]' >"$root/etc/cloud/cloud.cfg.d/90-datasource.cfg"
    printf '%s\n' 'instance-id: vm-1' 'local-hostname: vm-1' >"$seed/meta-data"
    # Debian's own cloud images also rewrite /etc/hosts at each boot.
    cat >"$seed/user-data" <<END
#cloud-config
manage_etc_hosts: true
apt: {preserve_sources_list: true}
ssh_genkeytypes: [ed25519]
ssh_authorized_keys: ["$(cat "$vm/key.pub")"]
END
}

start_network() {
    local mirror
    mirror=$(cat "$vm/mirror")
    ip netns add "$namespace"
    ip -netns "$namespace" -batch - <<END
link set lo up
tuntap add $tap mode tap
address add $gateway/24 dev $tap
link set $tap up
END
    "${in_network[@]}" dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --address="/$mirror/$gateway" --local=/#/ \
        --dhcp-range="${gateway%.1}.0,static" --dhcp-host="$mac,$address" --dhcp-leasefile="$vm/leases" --pid-file="$vm/dnsmasq.pid"
    # A Unix socket carries the VM's requests to the mirror out of the namespace.
    socat "UNIX-LISTEN:$vm/mirror.sock,fork" "TCP:$mirror:80" &>"$vm/relay.log" &
    echo $! >"$vm/outer-relay.pid"
    "${in_network[@]}" socat TCP-LISTEN:80,fork,reuseaddr "UNIX-CONNECT:$vm/mirror.sock" &>>"$vm/relay.log" &
    echo $! >"$vm/inner-relay.pid"
}

# Without these, the checks after the run would prove nothing.
verify_blank_host() {
    in_vm bash -euxs <<'END'
cloud-init status --wait >/dev/null
grep --quiet /swapfile /proc/swaps
test ! -e /sys/module/br_netfilter
networkctl status eth0 | grep --quiet 'Network File: /run/systemd/network/10-netplan-'
ip -4 address show dev eth0 dynamic | grep --quiet inet
END
}

verify() {
    say "checking swap, AppArmor, a memory limit, a Service and DNS"
    in_vm bash -euxs <<'END'
test -z "$(swapon --noheadings)"
test -e /sys/module/br_netfilter
END
    in_vm bash <"$CHECKOUT/tests/vm/verify.sh"
    in_vm bash -euxs <<<'test "$(cat "/proc/$(pgrep --exact web)/attr/current")" = "cri-containerd.apparmor.d (enforce)"'
}

reboot_vm() {
    local boot_id
    say "note: rebooting the VM"
    boot_id=$(in_vm cat /proc/sys/kernel/random/boot_id)
    in_vm systemctl reboot || true  # The connection can end before the command returns.
    wait_for grep --quiet --invert-match "$boot_id" /proc/sys/kernel/random/boot_id
    wait_for sh -c 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get --raw=/readyz >/dev/null 2>&1'
    # The kubelet's graceful shutdown ends a Pod for good, and this one has no controller. verify creates it again.
    in_vm kubectl --kubeconfig=/etc/kubernetes/admin.conf delete pod web --ignore-not-found --timeout=900s
}

run_test() {
    start_network
    boot -netdev "tap,id=lan,ifname=$tap,script=no,downscript=no" -device "virtio-net-pci,netdev=lan,mac=$mac,romfile="
    verify_blank_host
    create_cluster host "$vm/known_hosts" "$vm/key" <"$state/versions.json"
    verify
    reboot_vm
    verify
}

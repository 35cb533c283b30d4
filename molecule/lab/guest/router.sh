#!/usr/bin/env bash
# Sets up the router of a cloud: its filter, a proxy, and behind the proxy a mirror of files and images. Prints their CA.
# The environment has subnet, address (in the second subnet), port and password (of the proxy), and the lab's versions.
# shellcheck disable=SC2154
set -euo pipefail
exec 3>&1 >&2
programs=/opt/lab/programs
arch=$(dpkg --print-architecture)

find /var/lib/apt/lists -type f -delete  # Those of the image name only a few packages.
apt-get -qq update
apt-get -qq -y --no-install-recommends install docker-registry skopeo tinyproxy-bin >/dev/null

# Like a VPC, it drops foreign source addresses. Nothing leaves the cloud.
ip address add "$address/24" dev eth0
sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.{all,eth0}.send_redirects=0
nft --file - <<END
table ip cloud {
    chain forward {
        type filter hook forward priority filter; policy drop;
        ip saddr $subnet ip daddr $subnet accept
    }
}
END

# pack URL CHECKSUM_FILE COMMAND DIRECTORY PREFIX BINARY… publishes an archive as its project does.
pack() {
    mkdir -p "/srv/www/${1%/*}"
    tar --create --dereference --directory="$programs/$4" --transform="s,^,$5," "${@:6}" | gzip -1 >"/srv/www/$1"
    (cd "/srv/www/${1%/*}" && "$3" "${1##*/}" >"$2")
    sha256sum "/srv/www/$1" >>/srv/sums
}
file=kubernetes-node-linux-$arch.tar.gz
pack "dl.k8s.io/release/v$kube_version/$file" "$file.sha512" sha512sum "kubernetes-v$kube_version" kubernetes/node/bin/ kube{adm,ctl,let}
sed -i 's/ .*//' "/srv/www/dl.k8s.io/release/v$kube_version/$file.sha512"
file=etcd-v$etcd_version-linux-$arch
pack "github.com/etcd-io/etcd/releases/download/v$etcd_version/$file.tar.gz" SHA256SUMS sha256sum "etcd-v$etcd_version" "$file/" etcd{,ctl,utl}
version=$container_runtime_version
file=containerd-$version-linux-$arch.tar.gz
pack "github.com/containerd/containerd/releases/download/v$version/$file" "$file.sha256sum" sha256sum "containerd-v$version" bin/ containerd{,-shim-runc-v2} ctr
version=v$container_runtime_cni_version
file=cni-plugins-linux-$arch-$version.tgz
pack "github.com/containernetworking/plugins/releases/download/$version/$file" "$file.sha256" sha256sum "cni-plugins-$version" ./ bridge host-local loopback portmap
if [[ -v container_runtime_crictl_version ]]; then
    version=v$container_runtime_crictl_version
    file=crictl-$version-linux-$arch.tar.gz
    pack "github.com/kubernetes-sigs/cri-tools/releases/download/$version/$file" "$file.sha256" sha256sum "crictl-$version" ./ crictl
fi
mv /srv/sums /srv/www/github.com/SUMS

# Nothing listens at the second address. Both are on loopback, so the hosts reach them only through the proxy.
printf '127.0.0.2 mirror.lab.test\n127.0.0.3 dead.lab.test\n' >>/etc/hosts
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mirror \
    -addext subjectAltName=DNS:mirror.lab.test -keyout /srv/mirror.key -out /srv/mirror.crt
echo '{version: 0.1, log: {level: error}, storage: {filesystem: {rootdirectory: /srv/registry}}, http: {addr: "127.0.0.1:5000"}}' >/srv/registry.yml
printf '%s\n' "Port $port" 'Timeout 600' 'MaxClients 200' "BasicAuth lab $password" >/srv/proxy.conf
start() { setsid --fork "${@:2}" </dev/null >"/var/log/$1.log" 2>&1 3>&-; }
start registry docker-registry serve /srv/registry.yml
start mirror python3 -u /opt/lab/guest/mirror.py
start proxy tinyproxy -d -c /srv/proxy.conf

curl --silent --fail --retry 60 --retry-connrefused --retry-delay 1 http://127.0.0.1:5000/v2/
for archive in "$programs/images-v$kube_version"/*.tar; do
    name=$(tar --extract --to-stdout --file="$archive" index.json | grep -oP 'io.containerd.image.name": *"\K[^"]+')
    skopeo copy --quiet --dest-tls-verify=false --dest-compress-level=1 --digestfile=/srv/digest "oci-archive:$archive" "docker://127.0.0.1:5000/${name#*/}"
    echo "$name $(cat /srv/digest)" >>/srv/digests
done
cat /srv/mirror.crt >&3

#!/usr/bin/env bash
# Builds an apt repository in /srv/packages from the lab's binaries, with the names, relations, files and services of the real ones:
# repository.sh KUBERNETES CONTAINERD PLUGINS
set -euo pipefail
umask 022
source=/opt/lab/programs

# binaries PACKAGE DIRECTORY FILE…
binaries() { install -D --target-directory="$1/$2" "${@:3}"; }

# file PACKAGE PATH LINE…
file() {
    install -d "$1/$(dirname "$2")"
    printf '%s\n' "${@:3}" >"$1/$2"
}

# service PACKAGE NAME LINE…: it is started as soon as the package is installed, unless the host's policy refuses
service() {
    file "$1" "lib/systemd/system/$2.service" '[Service]' "${@:3}" '[Install]' WantedBy=multi-user.target
    file "$1" DEBIAN/postinst '#!/bin/sh' 'set -e' "deb-systemd-helper enable $2.service" 'systemctl daemon-reload' "deb-systemd-invoke start $2.service"
    file "$1" DEBIAN/prerm '#!/bin/sh' "deb-systemd-invoke stop $2.service"
    file "$1" DEBIAN/postrm '#!/bin/sh' "[ \"\$1\" != purge ] || deb-systemd-helper purge $2.service" 'systemctl daemon-reload'
    chmod 755 "$1"/DEBIAN/p*
}

# package NAME VERSION [RELATION]…: builds it from the directory NAME
package() {
    file "$1" DEBIAN/control "Package: $1" "Version: $2" 'Architecture: amd64' 'Maintainer: Lab <lab@example.com>' "Description: $1" "${@:3}"
    (cd "$1" && find etc -type f ! -name '.*' -printf '/%p\n' 2>&-) >"$1/DEBIAN/conffiles" || true
    dpkg-deb -Znone --build "$1" >/dev/null
    cat "$1/DEBIAN/control" >>Packages
    printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' "$1" "$(stat -c %s "$1.deb")" "$(sha256sum "$1.deb" | cut -d' ' -f1)" >>Packages
    rm -r "$1"
}

rm -rf /srv/packages
mkdir -p /srv/packages
cd /srv/packages

# Mirrors the packages of pkgs.k8s.io and Docker. cri-tools is empty, and runc comes from the distribution.
binaries kubelet usr/bin "$source/kubernetes-v$1/kubelet"
service kubelet kubelet ExecStart=/usr/bin/kubelet Restart=always RestartSec=10
file kubelet etc/default/kubelet KUBELET_EXTRA_ARGS=
file kubelet etc/kubernetes/manifests/.kubelet-keep
file kubelet var/lib/kubelet/.kubelet-keep
package kubelet "$1-1.1" 'Depends: iptables (>= 1.4.21), kubernetes-cni (>= 1.2.0), mount, util-linux'

binaries kubeadm usr/bin "$source/kubernetes-v$1/kubeadm"
file kubeadm lib/systemd/system/kubelet.service.d/10-kubeadm.conf '[Service]' \
    'Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"' \
    'Environment=KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml' \
    EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env EnvironmentFile=-/etc/default/kubelet ExecStart= \
    'ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS'
package kubeadm "$1-1.1" 'Depends: kubelet (>= 1.19.0), kubectl (>= 1.19.0), kubernetes-cni (>= 1.2.0), cri-tools (>= 1.28.0)'

binaries kubectl usr/bin "$source/kubernetes-v$1/kubectl"
package kubectl "$1-1.1"
package cri-tools "$1-1.1"

binaries kubernetes-cni opt/cni/bin "$source/cni-plugins-v$3"/*
file kubernetes-cni etc/cni/net.d/.kubernetes-cni-keep
package kubernetes-cni "$3-1.1"

dpkg-deb --extract /var/cache/apt/archives/runc_*.deb runc
binaries containerd.io usr/bin "$source/containerd-v$2"/{containerd,containerd-shim-runc-v2,ctr} runc/usr/sbin/runc
rm -r runc
service containerd.io containerd ExecStart=/usr/bin/containerd Type=notify Delegate=yes KillMode=process Restart=always
file containerd.io etc/containerd/config.toml 'disabled_plugins = ["cri"]'
package containerd.io "$2-1" 'Depends: libseccomp2' 'Provides: containerd, runc' 'Conflicts: containerd, runc' 'Replaces: containerd, runc'

echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list.d/lab.list
apt-get update -qq -o Dir::Etc::sourcelist=sources.list.d/lab.list -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0

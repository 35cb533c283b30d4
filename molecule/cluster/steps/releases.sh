#!/usr/bin/env bash
# Creates downloads in the upstream layouts. The last file of each role has a wrong checksum: releases.sh DIRECTORY
set -eu
bin_dir=$1/v1.0.0/bin/linux/amd64
mkdir -p "$bin_dir"
cd "$bin_dir"
for binary in kubeadm kubelet; do
    echo "$binary" >$binary
    sha256sum $binary >$binary.sha256
done
echo forged >kubelet
cd "$1/v1.0.0"
for archive in containerd-1.0.0-linux-amd64.tar.gz:sha256sum cni-plugins-linux-amd64-v1.0.0.tgz:sha256; do
    tar czf "${archive%:*}" bin
    sha256sum "${archive%:*}" >"${archive%:*}.${archive#*:}"
done
echo forged >cni-plugins-linux-amd64-v1.0.0.tgz

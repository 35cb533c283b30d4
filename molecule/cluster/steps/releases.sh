#!/usr/bin/env bash
# Creates downloads in the upstream layouts. The last file of each role has a wrong checksum: releases.sh DIRECTORY
set -eu
mkdir -p "$1/v1.0.0/bin"
cd "$1/v1.0.0"
echo original | sha512sum | cut -d' ' -f1 >kubernetes-node-linux-amd64.tar.gz.sha512
echo forged >kubernetes-node-linux-amd64.tar.gz
for archive in containerd-1.0.0-linux-amd64.tar.gz:sha256sum cni-plugins-linux-amd64-v1.0.0.tgz:sha256; do
    tar czf "${archive%:*}" bin
    sha256sum "${archive%:*}" >"${archive%:*}.${archive#*:}"
done
echo forged >cni-plugins-linux-amd64-v1.0.0.tgz

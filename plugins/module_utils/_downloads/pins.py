# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checksums of release archives and the digests of images. `make pins` adds rows from the upstream servers.

A published checksum only reveals a damaged download. A pinned one also reveals a forged download.
An archive is named by the last two parts of its URL. An image's digest is that of its index, for all architectures.
"""

from __future__ import annotations

_TABLE = """
v1.10.0/cni-plugins-linux-amd64-v1.10.0.tgz
    sha256:ce8603d6a1bd448efba5bd6dc44f38dce349f821aa57e1bb354b52628ebf1853
v1.10.0/cni-plugins-linux-arm64-v1.10.0.tgz
    sha256:4f25d7f136be368746185fba6557d799cf3e1890f7556d450744ea20d300d68c
v1.37.2/kubernetes-node-linux-amd64.tar.gz
    sha512:6e9f34d35a40f5b4e0026b98cfaa30b52530d2b3e0dc78a8600ce66ae0552e8966e5db78a360d62908d0fe35ef0f816d6da0e21d0f6bc7f26beba3a3a0b3ecdb
v1.37.2/kubernetes-node-linux-arm64.tar.gz
    sha512:841361fa8a16fa523d7cb4f936f09a9abe1eb240bcc25e07bc31b42964e7ba11c4c762b4f6f53c0efcaf1af466cabbc7b847e7b0e036582ab5ab25706559eb95
v1.37.2/kubernetes-node-linux-ppc64le.tar.gz
    sha512:ef6b00e8268c922a39173a494ac46ad51ba68285ff7796dc0344d620a791d0d8e0223b623d1515cd1c7e3b2defbaee48e344925d2ddef34df607879f70c08ffe
v1.37.2/kubernetes-node-linux-s390x.tar.gz
    sha512:0d4072a65161c04fab94ff40ac24a4e01e987c184e887f18d4efaf268a2aa713fdc4eac96a5432b3b97d4339d587f916ac84b19d62047cd0aaee03954501a729
v2.4.2/containerd-2.4.2-linux-amd64.tar.gz
    sha256:35880c1dd4627e8ce56526bfabb39c144e83458ffdb197ce6f05d17d94d7d91e
v2.4.2/containerd-2.4.2-linux-arm64.tar.gz
    sha256:fdfab81a86192ddb8165d72f116ec985485c9e12505e323c4f4579c48020f276
v3.5.33/etcd-v3.5.33-linux-amd64.tar.gz
    sha256:5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95
v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz
    sha256:ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5
v3.6.14/etcd-v3.6.14-linux-arm64.tar.gz
    sha256:fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e
"""
PINS = dict(zip(_TABLE.split()[::2], _TABLE.split()[1::2]))

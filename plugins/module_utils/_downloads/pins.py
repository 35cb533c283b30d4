# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checksums of release archives and the digests of images. `make pins` adds rows from the upstream servers.

A published checksum only reveals a damaged download. A pinned one also reveals a forged download.
An archive is named by the last two parts of its URL. An image's digest is that of its index, for all architectures.
An unconfirmed row comes from public repositories, and awaits `make pins`, which removes the note if upstream agrees.
"""

from __future__ import annotations

import re

_TABLE = """
registry.k8s.io/coredns/coredns:v1.14.6  (unconfirmed, from several unrelated projects)
    sha256:900f9c109f7a33545d3c811516e8376df9019147b750f5ce3e254468769176ea
registry.k8s.io/etcd:3.7.0-0  (unconfirmed, from several unrelated projects)
    sha256:6ecefbe2510c4a30573a62a4d6dd175acf881ca67003fcd91849a16df7a724d5
registry.k8s.io/kube-apiserver:v1.37.2  (unconfirmed, from the publisher's promoter manifest)
    sha256:3e563afb5cb5b72a10bac7012698dd09f5a42bde7d22de8d7d3c12e654df86b4
registry.k8s.io/kube-apiserver:v1.37.4  (unconfirmed, from the publisher's promoter manifest)
    sha256:f5047cb8d8f62ba5839d6bdff81857c87674f456f32137c98d7e76265b3ed62f
registry.k8s.io/kube-apiserver:v1.38.0  (unconfirmed, from the publisher's promoter manifest)
    sha256:4939fc987833b4e0d2fd6b77252045271a5f119a47bd29d5d0021d6073e4fb6e
registry.k8s.io/kube-controller-manager:v1.37.2  (unconfirmed, from the publisher's promoter manifest)
    sha256:28e62daf706ed815a8bd1dd27b03294ba09421b2e1674e9a83bbac38e24ceb0c
registry.k8s.io/kube-controller-manager:v1.37.4  (unconfirmed, from the publisher's promoter manifest)
    sha256:4346f683d7ae1593d4a256cf6adb18acb80bacc99a147a10c1bab03d591c7c58
registry.k8s.io/kube-controller-manager:v1.38.0  (unconfirmed, from the publisher's promoter manifest)
    sha256:629cc70de3627e001248ac0d6743381d34ac301877d910e1cd2a80b518bd1847
registry.k8s.io/kube-proxy:v1.37.2  (unconfirmed, from the publisher's promoter manifest)
    sha256:b2e075697d7ab4f0878775dff9e5dccf818b67644437175210ce72fc1ec70551
registry.k8s.io/kube-proxy:v1.37.4  (unconfirmed, from the publisher's promoter manifest)
    sha256:17f827b6639526fe989761cc7604025506189ed31cd16c9400c711cdf6bdce7f
registry.k8s.io/kube-proxy:v1.38.0  (unconfirmed, from the publisher's promoter manifest)
    sha256:7698f808fec0d57c4de4ae98ba971f2601d440a9085345bea0f65cde585591ac
registry.k8s.io/kube-scheduler:v1.37.2  (unconfirmed, from the publisher's promoter manifest)
    sha256:028c847fc321b8a7f9787f7b1c0840f832d6b68439be2e5c09279ffb14203d6b
registry.k8s.io/kube-scheduler:v1.37.4  (unconfirmed, from the publisher's promoter manifest)
    sha256:30b53ba2fbd7bfc563614875be6d6f7c17816c4203f4fcee4ce6224e26d5566e
registry.k8s.io/kube-scheduler:v1.38.0  (unconfirmed, from the publisher's promoter manifest)
    sha256:67955215c91b7dd24263ad16bdf42c49df3920fd6985a0b7547ce125cc2e98d3
registry.k8s.io/metrics-server/metrics-server:v0.8.1  (unconfirmed, from the publisher's promoter manifest)
    sha256:b2d2efaf5ac3b366ed0f839d2412a2c4279d4fc2a2a733f12c52133faed36c41
registry.k8s.io/metrics-server/metrics-server:v0.9.2  (unconfirmed, from the publisher's promoter manifest)
    sha256:4d9d1c00911c693b5c17f5306c76955822a9c4b822ae6e8d37ff6829b5eadbd1
registry.k8s.io/pause:3.10.2  (unconfirmed, from several unrelated projects)
    sha256:f548e0e8e3dc1896ca956272154dde3314e8cc4fde0a57577ee9fa1c63f5baf4
v1.10.0/cni-plugins-linux-amd64-v1.10.0.tgz  (unconfirmed, from several unrelated projects)
    sha256:ce8603d6a1bd448efba5bd6dc44f38dce349f821aa57e1bb354b52628ebf1853
v1.10.0/cni-plugins-linux-arm64-v1.10.0.tgz  (unconfirmed, from several unrelated projects)
    sha256:4f25d7f136be368746185fba6557d799cf3e1890f7556d450744ea20d300d68c
v1.35.4/kubernetes-node-linux-amd64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:bfdde7cb0eb382d28b37a499d041a210a10afc86280b1d0eefeec179e8563b8848f744ad0302a239662e3b5219622cdc2925a69c9d8098d7cd6237c659d78932
v1.35.4/kubernetes-node-linux-arm64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:754ed5fc01a1675b7aad31feb4b4a68ebde1d63411e2565249cac9cc7b57631652808f3ec2fcc3530c9a5b2dbd39cef305b4f286c39f35e70ede616458312b3b
v1.35.4/kubernetes-node-linux-ppc64le.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:b6c31f757863ffb37ba030f75f1b323c6e7d18f0106c78219e2ad08ecfbc9768e89957373be4a36d5aa04030b7d48abb259dbe5d7a44d3c3d28011724d47cc96
v1.35.4/kubernetes-node-linux-s390x.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:65684796f3411a3cd90198c6fced6f2a09e75b289588b9ac43998b999dd94831412626eacd5276e298abf287f572bfffe19e178bd3b5c8d405d789ff403b489c
v1.36.3/kubernetes-node-linux-amd64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:b5add334d47bd6a13b4d69b282776bb3308e463b134b39ddde78ca23c38ca1a1eb0f32a0eedba58fbbc75b7a9ba164167cc3564b954db13e065891f7fa000b80
v1.36.3/kubernetes-node-linux-arm64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:3f1ada831460d716026bcfcd83e117e751cf1e493372ae42323682b02b8c2a9b5f69ee2b42e243bc74695b890399869a46da0cd8230dea2852999295e1fc78d4
v1.36.3/kubernetes-node-linux-ppc64le.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:4f9208c7831f9cba55677448c30a6a273fd920bfae78bdafe5a6b55068b0cf3ab98cd509fd4464816b006528809833b3bdb41f3fb692d032e0e00e88474afb1c
v1.36.3/kubernetes-node-linux-s390x.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:5241bc39d1d2ad71f35c020768f06654353d525a6d630861b081bc5524e01247f377d7428caf5bae4a438a853d99cd932c75c16430f97b463ac202b4dee3d434
v1.37.0/crictl-v1.37.0-linux-amd64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:67c983ee8a6bbce73d39a186e633c5fe4f8a70e62171ac3bd92a9c1b2c601670
v1.37.0/crictl-v1.37.0-linux-arm64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:c9dfdf9ebc353a0027c88622206a5e90ee6f0e78cfabf1a9ef4dc575298fd555
v1.37.2/kubernetes-node-linux-amd64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:6e9f34d35a40f5b4e0026b98cfaa30b52530d2b3e0dc78a8600ce66ae0552e8966e5db78a360d62908d0fe35ef0f816d6da0e21d0f6bc7f26beba3a3a0b3ecdb
v1.37.2/kubernetes-node-linux-arm64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:841361fa8a16fa523d7cb4f936f09a9abe1eb240bcc25e07bc31b42964e7ba11c4c762b4f6f53c0efcaf1af466cabbc7b847e7b0e036582ab5ab25706559eb95
v1.37.2/kubernetes-node-linux-ppc64le.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:ef6b00e8268c922a39173a494ac46ad51ba68285ff7796dc0344d620a791d0d8e0223b623d1515cd1c7e3b2defbaee48e344925d2ddef34df607879f70c08ffe
v1.37.2/kubernetes-node-linux-s390x.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:0d4072a65161c04fab94ff40ac24a4e01e987c184e887f18d4efaf268a2aa713fdc4eac96a5432b3b97d4339d587f916ac84b19d62047cd0aaee03954501a729
v1.37.3/kubernetes-node-linux-amd64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:780a6c91d7918ac55192e0faf5242a4675413a9f21ff187ccb045d7dcce2b31be81ae04731ad390ca34e4d991a5c9e4caea28eab416d78f63eed14afea8d3a74
v1.37.3/kubernetes-node-linux-arm64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:25e3576d5f406895b268fedbafb6cdc5409e5a92c136d2ac403603833183866ccc841b9656a69f65e2c813d66f21aa1454bbdf4cc7dbc067fa9d96bf91053d97
v1.37.3/kubernetes-node-linux-ppc64le.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:f039ae0562c5fcfb1bd4de8d0c8ae458643336aa55b6f0586071c6967908931556ff39d7cbdcbac62ca2c0ab04082aa12ca543139694f972bdaa0cde628fb3a7
v1.37.3/kubernetes-node-linux-s390x.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:afeb2d08ca9ce0912e27da08f91b74b1b90337c52a2746111442fc3c183d212cac688dccc7e03922fa831bb154cd56d14bb2de6661e85db06a396927fa0ebf92
v1.37.4/kubernetes-node-linux-amd64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:4c498324bbc0e41f54dae8c497d28a07dbb826c7ec449a0c15d38b234115de6b239576917792758e7f21302ecd8954d1dd4b2bf525159130e61734d2de11e117
v1.37.4/kubernetes-node-linux-arm64.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:8bdf82de0af6e4b252057460a9f43df4251a674990b5a2259b7327136bf56ffda8034182981cf5ba9e7654e61b64b528cd1ed590b5a0b1d0ac762611c9f26895
v1.37.4/kubernetes-node-linux-ppc64le.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:6bca87c80c6f7e555883f13269e7f484c893c36616670e965e77f3abb71b7b18851877bfab8274deb94ce98ad8cee87bce5916095f1d02dc1c894f0c2a2ad4ff
v1.37.4/kubernetes-node-linux-s390x.tar.gz  (unconfirmed, from the publisher's changelog)
    sha512:ee7e1da3dfcbe66b071f08ece7ef2967a7cd0929da8274066ba03dffb280f122e8b87aa317d6618ae0f24e9ed083e46e4fbd947bd1c1c84ba98346e29eac421b
v2.3.4/containerd-2.3.4-linux-amd64.tar.gz  (unconfirmed, from kubespray)
    sha256:9d68969855fbf676cdb8ed758e420fb048d61f984f61de3e53eddfebe484d168
v2.3.4/containerd-2.3.4-linux-arm64.tar.gz  (unconfirmed, from kubespray)
    sha256:a985fbb7e18fc0362d31a055338f5d7b0e087a3e27f14c70d1c5965399a29f95
v2.3.4/containerd-static-2.3.4-linux-amd64.tar.gz  (unconfirmed, from kubespray)
    sha256:1d0eccd52471ab75e8d4645b538f73dc635f905cd2be776366eb1036a0089595
v2.3.4/containerd-static-2.3.4-linux-arm64.tar.gz  (unconfirmed, from kubespray)
    sha256:ad21f456a69bca9c183a8bde892a7576d5d09ae88b3e376a47bde4a886037ab3
v2.4.2/containerd-2.4.2-linux-amd64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:35880c1dd4627e8ce56526bfabb39c144e83458ffdb197ce6f05d17d94d7d91e
v2.4.2/containerd-2.4.2-linux-arm64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:fdfab81a86192ddb8165d72f116ec985485c9e12505e323c4f4579c48020f276
v2.4.2/containerd-static-2.4.2-linux-amd64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:da656542e754c699a0f438eab925e6ffdbd6346a4428e659f83dc058f04dcffe
v2.4.2/containerd-static-2.4.2-linux-arm64.tar.gz  (unconfirmed, from several unrelated projects)
    sha256:37b84b9534533672528141b9d815f58621a2fe5deee2daa84317800255756689
v3.5.33/etcd-v3.5.33-linux-amd64.tar.gz  (unconfirmed, from kubespray)
    sha256:5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95
v3.5.33/etcd-v3.5.33-linux-arm64.tar.gz  (unconfirmed, from kubespray)
    sha256:0764c5c0acef155f4bfa0487791cc5776adef66315bf16ec0653883bfd463a90
v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz  (unconfirmed, from kubespray)
    sha256:ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5
v3.6.14/etcd-v3.6.14-linux-arm64.tar.gz  (unconfirmed, from kubespray)
    sha256:fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e
v3.6.18/etcd-v3.6.18-linux-amd64.tar.gz  (unconfirmed, from kubespray)
    sha256:3482439e0971c6f538b477356fc86825c3a792d2a8d5e67b15550b552e35f3cb
v3.6.18/etcd-v3.6.18-linux-arm64.tar.gz  (unconfirmed, from kubespray)
    sha256:99804bec39d07ab315e28e37c0428d6da995908d81b8a21a5cfd91b2f3a5c577
"""
_ROWS = re.findall(r"^(\S+)(.*)\n +(\S+)$", _TABLE, re.MULTILINE)
PINS = {name: digest for name, dummy, digest in _ROWS}
NOTES = {name: note for name, note, dummy in _ROWS}

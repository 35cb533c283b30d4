# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option of the modules that reach the internet."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  downloads:
    description:
      - How to reach the internet.
      - The default comes from C(kube_mirrors), C(kube_mirror_ca), C(kube_mirror_allow_http), C(kube_image_digests),
        C(kube_http_proxy) and C(kube_no_proxy).
    type: dict
    suboptions:
      mirrors:
        description: Mirrors, in the order in which to try them.
        type: list
        elements: dict
        default: []
        suboptions:
          url: {type: str, required: true, description: URL without a login.}
          login: {type: str, default: "", description: "C(USER:PASSWORD) in Base64."}
          upstream: {type: str, default: "", description: Host that a mirror replaces.}
      ca_cert: {type: str, default: "", description: PEM certificates to trust in addition to those of the host.}
      proxy:
        description: HTTP proxy.
        type: dict
        suboptions:
          url: {type: str, required: true, description: URL without a login.}
          login: {type: str, default: "", description: "C(USER:PASSWORD) in Base64."}
          upstream: {type: str, default: "", description: Host that a mirror replaces.}
      no_proxy: {type: list, elements: str, default: [], description: "Names, domains and subnets to reach directly."}
      image_digests: {type: dict, default: {}, description: "Digest of each pinned image, by C(REGISTRY/NAME:TAG)."}
      allow_http: {type: bool, default: false, description: Whether a checksum file may have a URL without TLS.}
"""

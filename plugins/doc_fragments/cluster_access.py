# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of the modules that connect to an API server. They are the same as in kubernetes.core."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  kubeconfig:
    description:
      - Path of the kubeconfig, several paths separated by colons, or its content as a mapping.
      - Defaults to E(K8S_AUTH_KUBECONFIG), then to E(KUBECONFIG), then to C(~/.kube/config), and in a pod to its
        own cluster. As in kubectl, the first file wins.
      - M(quorum.kube.manifest) reads the file on the controller, and decrypts it if ansible-vault has encrypted it.
      - The other modules read it, like all their paths, on the host that runs them. For an encrypted file, pass its
        content, from the lookup P(ansible.builtin.file#lookup) and the filter P(ansible.builtin.from_yaml#filter).
    type: raw
  context:
    description: Context in the kubeconfig. Defaults to E(K8S_AUTH_CONTEXT).
    type: str
  host:
    description:
      - URL of the API server. Defaults to E(K8S_AUTH_HOST).
      - As in kubectl, a URL with V(http://) gets no token or password.
    type: str
  api_key:
    description: Bearer token. Defaults to E(K8S_AUTH_API_KEY).
    type: str
  username:
    description: User for HTTP basic authentication. Defaults to E(K8S_AUTH_USERNAME).
    type: str
  password:
    description: Password of O(username). Defaults to E(K8S_AUTH_PASSWORD).
    type: str
  validate_certs:
    description: Whether to verify the API server's certificate. Defaults to E(K8S_AUTH_VERIFY_SSL).
    type: bool
    aliases: [verify_ssl]
  ca_cert:
    description: Path of the cluster's CA certificate. Defaults to E(K8S_AUTH_SSL_CA_CERT).
    type: path
    aliases: [ssl_ca_cert]
  client_cert:
    description: Path of the client certificate. Defaults to E(K8S_AUTH_CERT_FILE).
    type: path
    aliases: [cert_file]
  client_key:
    description: Path of the client's private key. Defaults to E(K8S_AUTH_KEY_FILE).
    type: path
    aliases: [key_file]
  proxy:
    description: URL of an HTTP, HTTPS or SOCKS 5 proxy. Defaults to E(K8S_AUTH_PROXY).
    type: str
  no_proxy:
    description: Comma-separated hosts, domains and networks that bypass O(proxy).
    type: str
  proxy_headers:
    description: Headers for the proxy.
    type: dict
    suboptions:
      proxy_basic_auth:
        description: Credentials for the proxy, as C(user:password).
        type: str
      basic_auth:
        description: Credentials for the server, as C(user:password).
        type: str
      user_agent:
        description: Value of the User-Agent header.
        type: str
  persist_config:
    description: Whether to save refreshed tokens in the kubeconfig.
    type: bool
  impersonate_user:
    description: User to impersonate. Defaults to E(K8S_AUTH_IMPERSONATE_USER).
    type: str
  impersonate_groups:
    description: Groups to impersonate. Defaults to E(K8S_AUTH_IMPERSONATE_GROUPS).
    type: list
    elements: str
requirements:
  - The Python library urllib3, for access to a live cluster
  - PySocks for a SOCKS proxy, and the library kubernetes for a kubeconfig with C(auth-provider)
"""

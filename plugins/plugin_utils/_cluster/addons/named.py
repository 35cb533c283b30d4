# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a named add-on into one with a `definition`: upstream's objects, adapted to the inventory and the cluster."""

from __future__ import annotations

import hashlib
import json
import os
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from ....module_utils._backup.volumes import DEFAULT_PARENT, new_volume_parent
from ....module_utils._base.errors import InputError, Problem
from ....module_utils._bundle.bundle import INDEX, image_files, parse_index
from ....module_utils._downloads.host.artifacts import PULL_SECONDS
from ....module_utils._downloads.host.download import Downloader
from ....module_utils._downloads.host.manifests import download_manifest, manifest_file, saved_manifest
from ....module_utils._downloads.mirrors import Downloads
from ....module_utils._input.manifests import load
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings
from ....module_utils._kube.api.snapshot_fields import ACME_ANNOTATION
from ....module_utils._kube.lint.support.ingresses import TRAEFIK as OWN_CONTROLLER
from ....module_utils._kube.lint.support.ingresses import TRAEFIK_FOR_NGINX, traefik_classes
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ....module_utils._kube.scheduling.cluster.storage import DEFAULT_CLASS
from ....module_utils._system_pods.placement import control_plane_affinity, control_plane_tolerations
from ..inventory.variables.addons import Addon
from ..inventory.variables.named_addons import (
    BUSYBOX,
    CALICO,
    LOCAL_PATH,
    METALLB,
    TRAEFIK,
    NamedAddon,
    release_for,
)
from .access_policy import access_policy
from .acme import add_acme, choose_node

Objects = list[dict[str, Any]]
_DEFAULT_ANNOTATIONS = {
    "IngressClass": ("ingressclass.kubernetes.io/is-default-class",),
    "StorageClass": DEFAULT_CLASS,  # Kubernetes still accepts the second one, from the beta.
}
# Each volume is open to all users, because that of its pod is unknown. So only root may enter their directory.
_LOCAL_PATH_SETUP = """\
#!/bin/sh
set -eu
chmod 0700 "${VOL_DIR%/*}"
mkdir -m 0777 -p "$VOL_DIR"
"""


class Site(NamedTuple):
    """What the named add-ons adapt to."""

    names: Collection[str] = ()  # of all add-ons that are present
    pod_subnet: str = ""
    data_dirs: Mapping[str, str] = {}  # `kube_data_dir` or "", by the name of the node
    bundle_dir: str = ""
    downloads: Downloads = Downloads()
    live: Callable[[str, str], Sequence[Object]] = lambda _api_version, _kind: ()  # lists the cluster's objects
    only_pod_node: str = ""  # the name of the Node, if exactly one runs pods
    acme_values: Mapping[str, Any] = {}  # those of traefik, if it has `acme_email`
    kubernetes_version: str = ""

    def image(self, name: str) -> str:
        """Return an image with its pinned digest, if any. A bundle has verified the pins, and changed the digests."""
        digest = "" if self.bundle_dir else self.downloads.image_digest(name)
        return f"{name}@{digest}" if digest else name


def resolve(addon: Addon, site: Site) -> Addon:
    """Return a named add-on with its objects, and any other one as it is. Raise `InputError`."""
    if not addon.is_named:
        return addon
    _check_bundle(addon.named_images(site.kubernetes_version), site)
    manifest = _manifest(release_for(addon.name, site.kubernetes_version), site)
    objects = [dict(document.value) for document in load(definition=manifest).documents]
    _ADAPTERS[addon.name](objects, addon, site)
    for workload in objects:
        if workload["kind"] == "Deployment":  # Its first pod may wait that long for its image.
            workload["spec"]["progressDeadlineSeconds"] = PULL_SECONDS
        for container in _containers(workload):
            container["image"] = site.image(container["image"])
    return addon._replace(definition=objects)


def _check_bundle(images: Sequence[str], site: Site) -> None:
    """Refuse a bundle that was made without the add-on. Its pods would wait in vain for their images."""
    index = Path(site.bundle_dir, INDEX)
    if not site.bundle_dir or not index.exists():
        return
    archives = {os.path.basename(path) for path in parse_index(index.read_text(encoding="utf-8")).checksums}
    missing = []
    for path, image in image_files(images, "").items():
        if os.path.basename(path) not in archives and not site.downloads.registry_mirrors(image.partition("/")[0]):
            missing.append(image)
    if missing:
        expected = "the images of each add-on; run quorum.kube.bundle again, and then quorum.kube.site"
        raise InputError([Problem(str(index), f"no {', '.join(missing)}", expected)])


def _manifest(named: NamedAddon, site: Site) -> str:
    if not named.url:
        return Path(__file__).with_name("traefik.yml").read_text(encoding="utf-8")
    cache = os.path.expanduser(os.path.join(os.environ.get("XDG_CACHE_HOME") or "~/.cache", "quorum.kube"))
    for directory in filter(None, (site.bundle_dir, cache)):
        if text := saved_manifest(directory, named.sha256):
            return text
    text = download_manifest(Downloader(site.downloads, time), named.url, named.sha256)
    path = Path(cache, manifest_file(named.sha256))
    with suppress(OSError):  # Without a cache, each run downloads it. A partly written file fails its checksum.
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
    return text


def _calico(objects: Objects, _addon: Addon, site: Site) -> None:
    """Source: docs.tigera.io/calico/3.33/reference/configure-calico-node."""
    settings = {
        "CALICO_IPV4POOL_CIDR": site.pod_subnet,
        "CALICO_IPV4POOL_VXLAN": "Always",  # Within a subnet, upstream sends what most clouds drop.
        "IP_AUTODETECTION_METHOD": "kubernetes-internal-ip",  # The default can choose the virtual IP.
    }
    daemon_set = _find(objects, "DaemonSet", "calico-node")
    _set_variables(_main_container(daemon_set), settings)
    # It would replace the host's plugins at each start, and its portmap needs iptables.
    installer = next(container for container in _containers(daemon_set) if container["name"] == "install-cni")
    _set_variables(installer, {"SKIP_CNI_BINARIES": "host-local,loopback,portmap"})


def _local_path(objects: Objects, _addon: Addon, site: Site) -> None:
    """A PersistentVolume has its own path and type, so a change of these applies only to new volumes."""
    storage_class = _find(objects, "StorageClass", "local-path")
    # With upstream's `hostPath`, the kubelet would replace a lost directory with an empty one.
    storage_class["metadata"]["annotations"] = {"defaultVolumeType": "local"}
    _make_default(storage_class, site)
    paths = [{"node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": [DEFAULT_PARENT]}]
    for node, directory in sorted(site.data_dirs.items()):
        if directory:
            paths.append({"node": node, "paths": [new_volume_parent(directory)]})
    config = _find(objects, "ConfigMap", "local-path-config")["data"]
    helper = yaml.safe_load(config["helperPod.yaml"])
    helper["spec"]["containers"][0]["image"] = site.image(BUSYBOX)  # Upstream names no tag.
    config.update({"config.json": json.dumps({"nodePathMap": paths}, indent=2), "helperPod.yaml": yaml.dump(helper)})
    config["setup"] = _LOCAL_PATH_SETUP
    # A running provisioner would see new paths only after a minute or two, and a new helper never.
    template = _find(objects, "Deployment", "local-path-provisioner")["spec"]["template"]
    digest = hashlib.sha256(json.dumps(config).encode()).hexdigest()
    template["metadata"]["annotations"] = {"quorum.kube/config-sha256": digest}
    objects += _volume_readers()
    _keep_token_from_workers(objects)


def _keep_token_from_workers(objects: Objects) -> None:
    """The provisioner may create privileged pods on any node. Upstream gives its account to each helper pod, too."""
    provisioner = _find(objects, "Deployment", "local-path-provisioner")
    pod = provisioner["spec"]["template"]["spec"]
    pod.update(tolerations=control_plane_tolerations(), affinity={"nodeAffinity": control_plane_affinity()})
    metadata = {"name": "local-path-helper", "namespace": provisioner["metadata"]["namespace"]}
    account = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": metadata,
        "automountServiceAccountToken": False,
    }
    objects.insert(objects.index(provisioner), account)
    _set_variables(_main_container(provisioner), {"SERVICE_ACCOUNT_NAME": metadata["name"]})


def _volume_readers() -> Objects:
    """Let a node's backup see whether a volume without a directory was deleted. It must know the random name."""
    api, metadata = "rbac.authorization.k8s.io", {"name": "quorum-kube-volume-backup"}
    role = {"kind": "ClusterRole", "rules": [{"apiGroups": [""], "resources": ["persistentvolumes"], "verbs": ["get"]}]}
    binding = {
        "kind": "ClusterRoleBinding",
        "roleRef": {"apiGroup": api, "kind": "ClusterRole", **metadata},
        "subjects": [{"apiGroup": api, "kind": "Group", "name": "system:nodes"}],
    }
    return [{"apiVersion": f"{api}/v1", "metadata": dict(metadata), **fields} for fields in (role, binding)]


def _metallb(objects: Objects, addon: Addon, site: Site) -> None:
    """kubeadm labels the control plane nodes so that load balancers skip them, even if they run the pods."""
    acme_node = choose_node(site.acme_values, site.only_pod_node, site.live)
    if any(_is_serving_control_plane(node, acme_node) for node in site.live("v1", "Node")):
        _main_container(_find(objects, "DaemonSet", "speaker"))["args"].append("--ignore-exclude-lb")
    for kind, spec in (
        ("IPAddressPool", {"addresses": addon.values["addresses"]}),
        ("L2Advertisement", {"ipAddressPools": ["default"]}),
    ):
        objects.append(
            {"apiVersion": "metallb.io/v1beta1", "kind": kind, "metadata": {"name": "default"}, "spec": spec}
        )


def _traefik(objects: Objects, addon: Addon, site: Site) -> None:
    _make_default(_find(objects, "IngressClass", "traefik"), site)
    service, container = _find(objects, "Service", "traefik"), _main_container(_find(objects, "DaemonSet", "traefik"))
    container["image"] = addon.named_images()[0]
    if METALLB in site.names:  # `Local` keeps the address of the client.
        service["spec"].update(type="LoadBalancer", externalTrafficPolicy="Local")
        container["args"].append("--providers.kubernetesingress.ingressendpoint.publishedservice=traefik/traefik")
    classes = {"traefik", *traefik_classes(site.live("networking.k8s.io/v1", "IngressClass"))}  # It serves them all.
    objects += access_policy(OWN_CONTROLLER, sorted(classes))
    if addon.values.get("nginx"):
        _serve_nginx_class(objects, site)
    if node := choose_node(addon.values, site.only_pod_node, site.live):
        add_acme(_find(objects, "DaemonSet", "traefik"), addon.values, node, METALLB in site.names)
        for value in objects:
            if value["kind"] == "IngressClass":
                value["metadata"].setdefault("annotations", {})[ACME_ANNOTATION] = "true"
    container["args"] += addon.values.get("args", ())


def _serve_nginx_class(objects: Objects, site: Site) -> None:
    """Source: Traefik 3.7, `pkg/provider/kubernetes/ingress-nginx`, and the rights in its reference."""
    for other in site.live("networking.k8s.io/v1", "IngressClass"):
        controller = field_at(other, "spec.controller")
        if other["metadata"]["name"] == "nginx" and controller != TRAEFIK_FOR_NGINX:
            found = f"true, but the IngressClass nginx belongs to {controller}"
            expected = "no other controller with that class; remove that one and its IngressClass, or remove the value"
            raise InputError([Problem("values.nginx", found, expected)])
    own = _find(objects, "IngressClass", "traefik")
    metadata = {"name": "nginx", "labels": own["metadata"]["labels"]}
    objects.append({**own, "metadata": metadata, "spec": {"controller": TRAEFIK_FOR_NGINX}})
    objects += access_policy(TRAEFIK_FOR_NGINX, ["nginx"])
    _find(objects, "ClusterRole", "traefik")["rules"] += [
        {"apiGroups": [""], "resources": ["configmaps", "namespaces"], "verbs": ["list", "watch"]},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]},
    ]
    flags = [f"controllerclass={TRAEFIK_FOR_NGINX}", "httpentrypoint=web", "httpsentrypoint=websecure"]
    flags.append("disablesvcexternalname=true")  # as for the class traefik: a tenant could publish any server
    if METALLB in site.names:
        flags.append("publishservice=traefik/traefik")
    container = _main_container(_find(objects, "DaemonSet", "traefik"))
    container["args"] += [f"--providers.kubernetesingressnginx.{flag}" for flag in flags]


def _make_default(own: dict[str, Any], site: Site) -> None:
    """Mark a StorageClass or an IngressClass as the default, unless another one is."""
    keys = _DEFAULT_ANNOTATIONS[own["kind"]]
    for other in site.live(own["apiVersion"], own["kind"]):
        annotations = mapping(field_at(other, "metadata.annotations"))
        is_default = any(annotations.get(key) == "true" for key in keys)
        if is_default and other["metadata"]["name"] != own["metadata"]["name"]:
            return
    own["metadata"].setdefault("annotations", {})[keys[0]] = "true"


def _set_variables(container: dict[str, Any], variables: Mapping[str, str]) -> None:
    container["env"] = [variable for variable in container["env"] if variable["name"] not in variables]
    container["env"] += [{"name": name, "value": value} for name, value in variables.items()]


def _is_serving_control_plane(node: Object, acme_node: str) -> bool:
    """Only a node with Traefik's pod can announce its address, and on `acme_node` that pod tolerates the taint."""
    taints = {taint.get("key") for taint in mappings(field_at(node, "spec.taints"))}
    has_pods = taints.isdisjoint(CONTROL_PLANE_KEYS) or field_at(node, "metadata.name") == acme_node
    return CONTROL_PLANE_KEYS[0] in mapping(field_at(node, "metadata.labels")) and has_pods


def _find(objects: Objects, kind: str, name: str) -> dict[str, Any]:
    return next(value for value in objects if (value["kind"], value["metadata"]["name"]) == (kind, name))


def _main_container(workload: Object) -> Any:
    return workload["spec"]["template"]["spec"]["containers"][0]


def _containers(workload: Object) -> Iterator[Any]:
    for key in ("initContainers", "containers"):
        yield from mappings(field_at(workload, f"spec.template.spec.{key}"))


_ADAPTERS = {CALICO: _calico, LOCAL_PATH: _local_path, METALLB: _metallb, TRAEFIK: _traefik}

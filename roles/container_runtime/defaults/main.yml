---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Where containerd and the CNI plugins come from: urls, a local folder, or packages of a repository that the host has.
container_runtime_source: urls

# local: the folder with containerd-vVERSION and cni-plugins-vVERSION in it, on the controller, or on the host itself.
container_runtime_source_dir: ""

# local: the folder with containerd-vVERSION and cni-plugins-vVERSION in it, on the controller, or on the host itself.
container_runtime_source_remote: false

# The releases. containerd's must be 2.0 or newer, also where a package brings it.
container_runtime_version: 2.4.2

# The releases. containerd's must be 2.0 or newer, also where a package brings it.
container_runtime_cni_version: 1.10.0

# urls: where the releases are. Checksums are those published beside the archives, unless they are given here.
container_runtime_url: "https://github.com/containerd/containerd/releases/download"

# urls: where the releases are. Checksums are those published beside the archives, unless they are given here.
container_runtime_cni_url: "https://github.com/containernetworking/plugins/releases/download"

# urls: where the releases are. Checksums are those published beside the archives, unless they are given here.
container_runtime_checksums: {}

# packages: the package that brings containerd.
container_runtime_package: containerd.io

# packages: the package that brings the CNI plugins, which kubelet's package needs in any case.
container_runtime_cni_package: kubernetes-cni

# The program that starts containers, runc or crun. The distribution's package brings it where it is not there.
container_runtime_oci_runtime: runc

# Which CNI plugins are installed, and where.
container_runtime_cni_plugins: [bridge, host-local, loopback, portmap]

# Which CNI plugins are installed, and where.
container_runtime_cni_bin_dir: /opt/cni/bin

# The image that holds a pod's namespaces. kubeadm warns when it is not the one of its release.
container_runtime_sandbox_image: "registry.k8s.io/pause:3.10.2"

# Whether the cgroups are made by systemd. It must be what kubelet does (cgroupDriver), and is by default.
container_runtime_systemd_cgroup: true

# What is put into containerd's configuration (version 3), in the place where it belongs there.
container_runtime_settings: {}

# Variables of containerd's process, such as HTTPS_PROXY and NO_PROXY.
container_runtime_environment: {}

# Archives of images that containerd gets without a registry, on the host, with wildcards where wanted.
container_runtime_image_archives: []

# Kernel modules and settings that containers on a bridge need.
container_runtime_kernel_modules: [overlay, br_netfilter]

# Kernel modules and settings that containers on a bridge need.
container_runtime_kernel_settings:
  net.bridge.bridge-nf-call-iptables: 1
  net.bridge.bridge-nf-call-ip6tables: 1
  net.ipv4.ip_forward: 1

# Whether containers have IPv6 addresses. A host that forwards IPv6 takes no routes from router advertisements any more
# (accept_ra: 1).
container_runtime_ipv6: false

# uninstall: whether images, and all else in /var/lib/containerd, are removed, too.
container_runtime_remove_images: false

---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Source of containerd, the CNI plugins and crictl. With packages, the host must have the repositories. Choices: urls,
# local, packages.
container_runtime_source: urls

# Directory with containerd-vVERSION, cni-plugins-vVERSION and crictl-vVERSION. Required if the source is local. A
# change affects only what a playbook does.
container_runtime_source_dir: ""

# Whether the source directory is on the host instead of the Ansible controller.
container_runtime_source_remote: false

# Version of containerd, 2.1 or newer. It does not select the version of a package. A change restarts containerd.
container_runtime_version: 2.4.4

# Version of the CNI plugins, unless they come from a package. A change applies in place.
container_runtime_cni_version: 1.10.0

# Version of crictl, unless it comes from a package. A crictl that the role has not installed stays. A change applies in
# place.
container_runtime_crictl_version: 1.37.0

# Checksums (sha256:HEX) that replace the pinned or published ones. Keys are containerd, cni-plugins, crictl. A change
# affects only what a playbook does.
container_runtime_checksums: {}

# Whether the role may replace the configuration of a running containerd that it has not set up. A change affects only
# what a playbook does.
container_runtime_replace_unmanaged: false

# Name of the containerd package, if the source is packages. A change applies only to a host without the package.
container_runtime_package: containerd.io

# Name of the package with the CNI plugins, if the source is packages. A change applies only to a host without the
# package.
container_runtime_cni_package: kubernetes-cni

# OCI runtime. If it is missing, the role installs the distribution's package. On RHEL 10, crun replaces a missing runc.
# A change drains the node and restarts containerd.
container_runtime_oci_runtime: runc

# Names of the managed CNI plugins. A change applies in place.
container_runtime_cni_plugins: [bridge, host-local, loopback, portmap]

# Pod sandbox (pause) image. If empty, a node keeps the one that it has. A change restarts containerd.
container_runtime_sandbox_image: ""

# Sandbox image of a new node. The playbook sets the one that kubeadm expects. A change applies only to new nodes.
container_runtime_default_sandbox_image: "registry.k8s.io/pause:3.10.2"

# Whether containerd uses the systemd cgroup driver. It must match the kubelet's cgroupDriver. A change is refused,
# because running containers keep it; run remove_node with the old value, and add the node again.
container_runtime_systemd_cgroup: true

# Settings to merge into containerd's config.toml (version 3). A change depends on the field.
container_runtime_settings: {}

# Environment variables of containerd. Only root can read them. A change restarts containerd.
container_runtime_environment: {}

# Proxy through which containerd pulls images. The playbook sets it to kube_http_proxy. A change restarts containerd.
container_runtime_http_proxy: ""

# Names, addresses and subnets that containerd reaches without the proxy. The playbook sets them.
container_runtime_no_proxy: []

# Whether to only set container_runtime_pending on a running node that needs a change. The playbook uses this to update
# such nodes in batches. A change affects only what a playbook does.
container_runtime_defer_changes: false

# The checks after a change of containerd that are expected to fail in this run.
container_runtime_verify_ignore: []

# Seconds to wait for a test pod to start after a change. 0 skips the test. A change affects only what a playbook does.
container_runtime_verify_seconds: 120

# Image archives on the host to import into containerd. Paths can contain wildcards. A change applies in place.
container_runtime_image_archives: []

# Image archives of an offline bundle, which the role imports too. The playbook sets them. A change applies in place.
container_runtime_bundle_archives: []

# Kernel modules to load, now and at boot. A change applies in place.
container_runtime_kernel_modules: [overlay, br_netfilter, nf_conntrack]

# Sysctls to set, now and at boot. They add to those of the role, and take precedence. A change applies in place.
container_runtime_kernel_settings: {}

# Minimum of fs.inotify.max_user_instances, which all pods with the same user ID share. A higher value of the host
# stays. A change applies in place.
container_runtime_inotify_instances: 8192

# Minimum of fs.inotify.max_user_watches. A higher value of the host stays. A change applies in place.
container_runtime_inotify_watches: 524288

# Soft limit of open files for each process of a new container, from 1024 to 1048576. A higher limit of the host stays.
# A change restarts containerd.
container_runtime_open_files: 65536

# Number of hosts in the cluster. Above 128, the role enlarges the neighbor table. A change applies in place.
container_runtime_cluster_size: 0

# Whether to forward IPv6 for pods. The host keeps its routes from router advertisements. A change applies in place.
container_runtime_ipv6: false

# Whether uninstall also deletes the images and all other data in /var/lib/containerd. A change affects only what a
# playbook does.
container_runtime_remove_images: false

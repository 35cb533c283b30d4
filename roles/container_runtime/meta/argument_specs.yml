---
argument_specs:
  main:
    short_description: Set up containerd
    description:
      - Installs containerd, an OCI runtime, the CNI plugins and crictl, starts containerd and imports image archives.
      - Downloads use C(kube_mirrors), C(kube_mirror_ca), C(kube_http_proxy) and C(kube_no_proxy), if you set them.
      - containerd also pulls images through these mirrors.
      - The other entry points also read these options.
    options:
      container_runtime_source:
        description: Source of containerd, the CNI plugins and crictl. With packages, the host must have the
          repositories.
        type: str
        default: urls
        choices: [urls, local, packages]
      container_runtime_source_dir:
        description: Directory with containerd-vVERSION, cni-plugins-vVERSION and crictl-vVERSION.
          Required if the source is local. A change affects only what a playbook does.
        type: str
        default: ""
      container_runtime_source_remote:
        description: Whether the source directory is on the host instead of the Ansible controller.
        type: bool
        default: false
      container_runtime_version:
        description: Version of containerd, 2.1 or newer. It does not select the version of a package.
          A change restarts containerd.
        type: str
        default: 2.4.4
      container_runtime_cni_version:
        description: Version of the CNI plugins, unless they come from a package. A change applies in place.
        type: str
        default: 1.10.0
      container_runtime_crictl_version:
        description: Version of crictl, unless it comes from a package. A crictl that the role has not installed stays.
          A change applies in place.
        type: str
        default: 1.37.0
      container_runtime_checksums:
        description: Checksums (sha256:HEX) that replace the pinned or published ones.
          Keys are containerd, cni-plugins, crictl. A change affects only what a playbook does.
        type: dict
        default: {}
      container_runtime_replace_unmanaged:
        description: Whether the role may replace the configuration of a running containerd that it has not set up.
          A change affects only what a playbook does.
        type: bool
        default: false
      container_runtime_package:
        description: Name of the containerd package, if the source is packages.
          A change applies only to a host without the package.
        type: str
        default: containerd.io
      container_runtime_cni_package:
        description: Name of the package with the CNI plugins, if the source is packages.
          A change applies only to a host without the package.
        type: str
        default: kubernetes-cni
      container_runtime_oci_runtime:
        description: >-
          OCI runtime. If it is missing, the role installs the distribution's package. On RHEL 10, crun replaces a
          missing runc. A change drains the node and restarts containerd.
        type: str
        default: runc
        choices: [runc, crun]
      container_runtime_cni_plugins:
        description: Names of the managed CNI plugins. A change applies in place.
        type: list
        default: [bridge, host-local, loopback, portmap]
        elements: str
      container_runtime_sandbox_image:
        description: Pod sandbox (pause) image. If empty, a node keeps the one that it has.
          A change restarts containerd.
        type: str
        default: ""
      container_runtime_default_sandbox_image:
        description: Sandbox image of a new node. The playbook sets the one that kubeadm expects.
          A change applies only to new nodes.
        type: str
        default: registry.k8s.io/pause:3.10.2
      container_runtime_systemd_cgroup:
        description: Whether containerd uses the systemd cgroup driver. It must match the kubelet's cgroupDriver.
          A change is refused, because running containers keep it; run remove_node with the old value, and add the node
          again.
        type: bool
        default: true
      container_runtime_settings:
        description: Settings to merge into containerd's config.toml (version 3). A change depends on the field.
        type: dict
        default: {}
      container_runtime_environment:
        description: Environment variables of containerd. Only root can read them. A change restarts containerd.
        type: dict
        default: {}
        no_log: true
      container_runtime_http_proxy:
        description: Proxy through which containerd pulls images. The playbook sets it to C(kube_http_proxy).
          A change restarts containerd.
        type: str
        default: ""
        no_log: true
      container_runtime_no_proxy:
        description: Names, addresses and subnets that containerd reaches without the proxy. The playbook sets them.
        type: list
        default: []
        elements: str
      container_runtime_defer_changes:
        description: Whether to only set C(container_runtime_pending) on a running node that needs a change. The
          playbook uses this to update such nodes in batches. A change affects only what a playbook does.
        type: bool
        default: false
      container_runtime_verify_ignore:
        description: The checks after a change of containerd that are expected to fail in this run.
        type: list
        elements: str
        default: []
      container_runtime_verify_seconds:
        description: Seconds to wait for a test pod to start after a change. V(0) skips the test.
          A change affects only what a playbook does.
        type: int
        default: 120
      container_runtime_image_archives:
        description: Image archives on the host to import into containerd. Paths can contain wildcards.
          A change applies in place.
        type: list
        default: []
        elements: str
      container_runtime_bundle_archives:
        description: Image archives of an offline bundle, which the role imports too. The playbook sets them.
          A change applies in place.
        type: list
        default: []
        elements: str
      container_runtime_kernel_modules:
        description: Kernel modules to load, now and at boot. A change applies in place.
        type: list
        default: [overlay, br_netfilter, nf_conntrack]
        elements: str
      container_runtime_kernel_settings:
        description: Sysctls to set, now and at boot. They add to those of the role, and take precedence.
          A change applies in place.
        type: dict
        default: {}
      container_runtime_inotify_instances:
        description: Minimum of fs.inotify.max_user_instances, which all pods with the same user ID share. A higher
          value of the host stays. A change applies in place.
        type: int
        default: 8192
      container_runtime_inotify_watches:
        description: Minimum of fs.inotify.max_user_watches. A higher value of the host stays.
          A change applies in place.
        type: int
        default: 524288
      container_runtime_open_files:
        description: Soft limit of open files for each process of a new container, from 1024 to 1048576. A higher limit
          of the host stays. A change restarts containerd.
        type: int
        default: 65536
      container_runtime_cluster_size:
        description: Number of hosts in the cluster. Above 128, the role enlarges the neighbor table.
          A change applies in place.
        type: int
        default: 0
      container_runtime_ipv6:
        description: Whether to forward IPv6 for pods. The host keeps its routes from router advertisements.
          A change applies in place.
        type: bool
        default: false
  download:
    short_description: Download the binaries for the source local
    description: Runs on the controller. Sets C(container_runtime_requirements) to the needed images and packages.
  uninstall:
    short_description: Uninstall containerd
    description: Stops all containers, removes the managed files and packages, and restores the previous configuration.
    options:
      container_runtime_remove_images:
        description: Whether uninstall also deletes the images and all other data in /var/lib/containerd.
          A change affects only what a playbook does.
        type: bool
        default: false

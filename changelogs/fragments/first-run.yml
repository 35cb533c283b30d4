---
major_changes:
  - kubeadm - the new pod network ``vxlan`` works on public clouds and across subnets. ``kube_vxlan_port`` selects its UDP port.
  - site, upgrade, bundle - ``kube_mirrors``, ``kube_mirror_ca``, ``kube_http_proxy`` and ``kube_no_proxy`` serve all downloads.
    In mainland China, ``kube_mirrors=daocloud`` is enough.
breaking_changes:
  - kubeadm - ``kube_network`` defaults to ``vxlan``, unless an add-on is the pod network. For a running cluster with another network, set it.
  - kubeadm - only the nodes of the inventory get routes to their pods.
  - kubeadm - the role turns swap off, unless ``kube_swap`` is ``allow`` or the kubelet has ``failSwapOn=false``.
  - container_runtime, etcd, kubeadm - ``kube_mirrors`` replaces ``kubeadm_url``, ``etcd_archive_url``, ``container_runtime_url``,
    ``container_runtime_cni_url`` and ``container_runtime_registry_mirrors``. A mirror of ``dl.k8s.io`` must serve the path ``/release``.
  - container_runtime - containerd must be 2.1 or newer. Logins of registries belong into ``kube_mirrors``.
  - all roles - the proxy in the environment of a host is ignored. Set ``kube_http_proxy``.
minor_changes:
  - preflight - wait for cloud-init, and test the downloads, the package sources and the pod network from each host.
  - preflight - advise ``kube_preflight_ignore`` only where no later task fails.
  - all roles - ``kube_timeout_factor`` multiplies every wait.
  - kubeadm - pull the images before kubeadm runs, and wait for DNS on new nodes.
  - container_runtime - a new node gets the sandbox image that kubeadm expects, and a host with glibc before 2.34 the static containerd.
  - ssh_trust - use ``ansible_user`` if sshd rejects root on all hosts.
  - etcd - a member is never swapped out. The next run restarts the members one at a time.
security_fixes:
  - kubeadm - the proxy of the login, with its password, no longer gets into the manifests of the control plane. If it has, change the password.
  - kubeadm - a node can no longer run commands on other nodes through the addresses of its Node object.
bugfixes:
  - all roles - install packages on a host whose lists are empty, outdated or locked.
  - all roles - files and directories get the same modes with any umask, and a run repairs those of earlier versions.
  - kubeadm - systemd-networkd leaves the interfaces of pods alone.
  - container_runtime - CNI plugins that report no version are no longer downloaded in every run.
  - haproxy - set the SELinux boolean that the policy has.

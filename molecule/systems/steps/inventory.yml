---
# Host variables, because the lab's inventory has host variables, too.
all:
  hosts:
    master-1: &static_binaries
      etcd_version: 3.6.18
      container_runtime_version: 2.4.4
      container_runtime_cni_version: 1.10.0
    master-2:
      <<: *static_binaries
      ansible_python_interpreter: /usr/bin/python3.9
    master-3:
      <<: *static_binaries
      kube_data_dir: /data/kube
    node-1: *static_binaries
    node-2:
      <<: *static_binaries
      kube_kubelet_extra_flags: {provider-id: "lab://node-2"}
  vars:
    kube_firewall: manage
    kube_replace_unmanaged: [container_runtime]
    kube_node_labels: {example.com/site: lab}
    # The nft of Debian 11 is too old for the mode nftables.
    kubeadm_proxy_mode: iptables
    # These two add their timers.
    kube_expose_metrics: true
    kube_metrics_token: a-token-of-the-lab-that-is-not-a-secret
    kube_backup_repository: /var/backups/repository
    kube_backup_repository_password: a password of the lab, not a secret

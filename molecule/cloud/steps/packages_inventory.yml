---
# The three hosts of one subnet, because the network of these manifests has plain routes.
kube_control_plane:
  hosts:
    master-1:
    master-2:
    node-2:
kube_node:
  hosts:
    node-2:
all:
  vars:
    kube_cluster_name: packages
    kube_ha_mode: external
    kube_ha_name: api.k8s.example.com
    kube_source: packages
    kube_etcd: stacked
    kube_addons:
      - {name: lab-network, network: true, src: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/steps/manifests.yml"}
    kubeadm_cluster_configuration: {etcd: {local: {imageTag: "{{ etcd_version }}-0"}}}

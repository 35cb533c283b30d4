---
# A private cloud: the hosts share a layer 2 network, and keepalived holds the virtual IP on one of them.
ansible_user: root

# In mainland China, uncomment kube_mirrors before the first run. For a proxy or an offline installation, see docs/mirrors.md.
# daocloud-workloads is for the images of your pods. Omit it if you have pull secrets for Docker Hub, gcr.io, ghcr.io, nvcr.io or quay.io.
# kube_mirrors: [daocloud, daocloud-workloads]

kube_cluster_name: example
kube_domain: k8s.example.com

kube_ha_mode: keepalived
kube_ha_address: 172.19.170.100
kube_ha_name: api.k8s.example.com

# Pod traffic uses VXLAN, on UDP port 4789. Within one subnet, kube_network: routed needs no tunnel.
# For Calico, remove kube_network, and list calico in kube_addons before the first run. See docs/pod_network.md.
# If another tool creates the cluster, set kube_bootstrap: none.
kube_version: "1.37.4"
kube_network: vxlan

# Volumes, and an ingress controller on ports 80 and 443 of the worker nodes. See docs/addons.md.
# kube_addons: [local-path, traefik]

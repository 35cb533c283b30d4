---
# The cluster of examples/private-cloud, with storage, addresses for Services, an ingress, and an application that uses them.
ansible_user: root

# In mainland China, uncomment kube_mirrors before the first run. For a proxy or an offline installation, see docs/mirrors.md.
# daocloud-workloads is for the images of your pods. Omit it if you have pull secrets for Docker Hub, gcr.io, ghcr.io, nvcr.io or quay.io.
# kube_mirrors: [daocloud, daocloud-workloads]

kube_cluster_name: example
kube_domain: k8s.example.com

kube_ha_mode: keepalived
kube_ha_address: 172.19.170.100
kube_ha_name: api.k8s.example.com

kube_version: "1.37.4"

# Unused addresses in the subnet of the hosts. Each Service of the type LoadBalancer gets one, and so does Traefik.
platform_addresses: 172.19.170.220-172.19.170.229

# Each add-on is ready before the next one starts. See docs/addons.md.
kube_addons:
  - local-path
  - name: metallb
    values:
      addresses: ["{{ platform_addresses }}"]
  - traefik
  # An add-on of your own. The top of its file says how to give it a certificate.
  - name: notes
    namespace: notes
    pod_security: restricted
    src: "{{ inventory_dir }}/../addons/notes"

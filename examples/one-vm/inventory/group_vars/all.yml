---
# One host runs the control plane, etcd and your pods. Its address is the API endpoint.
# docs/guides/private-cloud.md adds a virtual IP and two more hosts later.
ansible_user: root

# In mainland China, uncomment kube_mirrors before the first run. For a proxy or an offline installation, see docs/mirrors.md.
# daocloud-workloads is for the images of your pods. Omit it if you have pull secrets for Docker Hub, gcr.io, ghcr.io, nvcr.io or quay.io.
# kube_mirrors: [daocloud, daocloud-workloads]

kube_version: "1.37.4"

# See docs/addons.md.
kube_addons:
  - local-path  # volumes in a directory of the host
  - traefik  # serves your Ingresses on ports 80 and 443 of the host

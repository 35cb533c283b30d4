---
# One host runs the control plane, etcd and your pods. Its address is the API endpoint.
# docs/guides/private-cloud.md adds a virtual IP and two more hosts later.
ansible_user: root

# In mainland China, uncomment the next line before the first run.
# For a proxy or an offline installation, see docs/mirrors.md.
# kube_mirrors: daocloud

kube_version: "1.37.2"

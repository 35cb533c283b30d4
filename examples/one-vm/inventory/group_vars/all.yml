---
# One host runs the control plane, etcd and your pods. Its address is the API endpoint.
# docs/guides/one-vm.md adds a virtual IP and two more hosts later.
ansible_user: root

kube_version: "1.37.2"

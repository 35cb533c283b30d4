---
one_vm_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
one_vm_lab: "{{ one_vm_root }}/molecule/lab/lab"
one_vm_project: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/one-vm"
one_vm_kubectl: "{{ one_vm_lab }} exec master-1 -- kubectl --kubeconfig=/etc/kubernetes/admin.conf"
# All hosts see the disk of the machine, however full it is.
one_vm_healthy: 'everything is healthy|problems \(\d+\):(\n  the file system of \S+ on \S+ is \d+% full.*)+(?!.|\n  )'

---
# The work of site, in its order. A restore runs it, too.
- name: Check the cluster before a change of its endpoint
  ansible.builtin.import_playbook: baseline.yml
  vars: {__skips_baseline: "{{ __preflight.endpoint_change | default(none) is none }}"}

# Without internet access, packages and images come from the bundle. The next play can install haproxy, and the survey
# compares the images of each node with those of the bundle.
- name: Set up the offline bundle
  ansible.builtin.import_playbook: offline_bundle.yml

- name: Move a running cluster to another API endpoint
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: endpoint
  vars_files: [../vars/external_lb.yml, ../vars/haproxy.yml, ../vars/keepalived.yml, ../vars/kubeadm.yml]
  vars:
    ansible_ssh_transfer_method: piped
    __change: "{{ __preflight.endpoint_change | default(none) }}"
  tasks:
    - name: Stop unless the endpoint changes
      ansible.builtin.meta: end_play
      when: __change is none

    - name: Run the plan of preflight
      ansible.builtin.include_tasks: ../tasks/change_endpoint.yml

- name: Find the roles that have work
  ansible.builtin.import_playbook: survey.yml
  vars: {etcd_backup_now: false}

# This follows the survey, so that it need not read etcd and haproxy again. A run without changes shows it as its status.
- name: Check the cluster before the first change
  ansible.builtin.import_playbook: baseline.yml
  vars:
    __skips_baseline: "{{ __before.baseline is defined }}"
    __knows_etcd: "{{ 'etcd' in __converged | default([]) and etcd_cluster is defined }}"

- name: Open the ports of the cluster
  ansible.builtin.import_playbook: firewall.yml
  vars:
    __closes_ports: false
    __skipped: "{{ __converged | default([]) }}"

- name: Set up /etc/hosts
  ansible.builtin.import_playbook: hosts.yml
  vars: &only_with_work
    __skipped: "{{ __converged | default([]) }}"

- name: Configure needrestart
  ansible.builtin.import_playbook: needrestart.yml
  vars: *only_with_work

- name: Set up SSH trust
  ansible.builtin.import_playbook: ssh_trust.yml
  vars: *only_with_work

- name: Set up etcd
  ansible.builtin.import_playbook: etcd.yml
  vars: *only_with_work

# The later plays need the API, which an expired certificate breaks. The role etcd has already renewed its own.
- name: Renew the certificates of the nodes
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: certificates
  vars:
    ansible_ssh_transfer_method: piped
    __quiet: true
    __skipped: "{{ __converged | default([]) }}"
  tasks:
    - name: Stop if the cluster does not exist yet
      ansible.builtin.meta: end_play
      when: __site.creates_cluster | default(false) and __restore is not defined

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Stop unless the collection manages the cluster
      ansible.builtin.meta: end_play
      when: __topology.bootstrap != 'kubeadm'

    - name: Check the certificates
      ansible.builtin.import_tasks: ../tasks/certificate_plan.yml

    - name: Stop unless a certificate is due
      ansible.builtin.meta: end_play
      when: __renewal.steps | length == 0 or ansible_check_mode

    - name: Renew the certificates that are due
      ansible.builtin.include_tasks: ../tasks/certificate_renewal.yml

    # The survey does not count a renewal as work, so without this the run would not check the cluster again.
    - name: Save that the run has changed the cluster
      ansible.builtin.group_by:
        key: __changed
      changed_when: false

- name: Renew the certificates of the worker nodes
  ansible.builtin.import_playbook: renew_workers.yml

# If the API endpoint changes, check mode skips the plays that need it: it does not exist yet.
- name: Set up the API endpoint
  ansible.builtin.import_playbook: load_balancer.yml
  vars: *only_with_work
  when: &endpoint_exists not (ansible_check_mode and __preflight.endpoint_change | default(none) is mapping)

- name: Set up the container runtime
  ansible.builtin.import_playbook: container_runtime.yml
  vars: *only_with_work

- name: Update the add-ons that must know a new node before it joins
  ansible.builtin.import_playbook: addons.yml
  vars: {__only_addons: "{{ __site.addons | default([]) }}"}
  when: *endpoint_exists

- name: Set up the cluster
  ansible.builtin.import_playbook: kubeadm.yml
  vars:
    <<: *only_with_work
    __kubeadm_is_compared: "{{ __site.is_harmless | default(false) and '__changed' not in groups }}"
  when: *endpoint_exists

# haproxy needs the cluster CA to verify the API servers, and a node has it only after it has joined.
# Other load balancers copy it once the first control plane node has created it.
- name: Enable certificate verification on the load balancers
  ansible.builtin.import_playbook: haproxy.yml
  vars: &only_with_new_ca
    __skipped: >-
      {{ [] if (groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_load_balancer']) + [inventory_hostname])
               | map('extract', hostvars) | map(attribute='kubeadm_result', default={}) | select('changed') | length > 0
         else ['external_lb', 'haproxy'] }}

- name: Enable certificate verification on the local proxies of an external load balancer
  ansible.builtin.import_playbook: external_lb.yml
  vars: *only_with_new_ca

- name: Set up node labels, annotations and taints
  ansible.builtin.import_playbook: node_labels.yml

# Backups come after kubeadm: before that, an external etcd is empty and a stacked one does not exist.
- name: Set up etcd backups
  ansible.builtin.import_playbook: etcd_backup.yml
  vars:
    <<: *only_with_work
    etcd_backup_now: false
    __etcd_has_timer: "{{ __topology.etcd_mode == 'external' and 'etcd' not in __skipped }}"

# A restore sends its first backup only at its end. Otherwise a repeated restore would start from that one.
- name: Set up the backups in the repository
  ansible.builtin.import_playbook: backup_repository.yml
  vars:
    __skipped: "{{ ['backup_repository'] if __restore is defined else __converged | default([]) }}"

- name: Set up the metrics of the hosts
  ansible.builtin.import_playbook: host_metrics.yml
  vars: *only_with_work

# A run with tags closes none: it may have skipped the role that moves a service away from its previous port.
- name: Close the ports that the cluster no longer uses
  ansible.builtin.import_playbook: firewall.yml
  vars:
    <<: *only_with_work
    __closes_ports: "{{ ansible_run_tags | list == ['all'] and ansible_skip_tags | length == 0 }}"

# Last, so that a cluster whose add-on fails has its labels and backups.
- name: Set up the add-ons
  ansible.builtin.import_playbook: addons.yml
  when: *endpoint_exists

# Each node saves kube_unmanaged, so that a later run can show which parts it takes over.
# A host that has failed and a run with tags save nothing, because they may have left a part as it was.
- name: Record which parts are unmanaged
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Stop unless a complete run has changed which parts are unmanaged
      ansible.builtin.meta: end_play
      when: __run.unmanaged_records | length == 0 or ansible_run_tags | list != ['all'] or ansible_skip_tags | length > 0

    - name: Stop if a role has failed on the control plane
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Write the unmanaged parts of the node
      quorum.kube.internal.cluster_identity:
        unmanaged: "{{ __run.unmanaged_records[inventory_hostname] }}"
      when: __topology.bootstrap == 'kubeadm' and inventory_hostname in __run.unmanaged_records

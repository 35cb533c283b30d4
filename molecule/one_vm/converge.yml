---
- name: Create a cluster on one host
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Delete the files of an earlier cluster
      ansible.builtin.file:
        path: "{{ one_vm_project }}"
        state: absent

    - name: Copy the example
      ansible.builtin.copy:
        src: "{{ lab_root }}/examples/one-vm/"
        dest: "{{ one_vm_project }}"
        mode: preserve

    - name: Write the host and the two subnets into the inventory
      ansible.builtin.copy:
        content: "{{ edit | to_nice_yaml }}"
        dest: "{{ one_vm_project }}/inventory/hosts.yml"
        mode: "0644"
      vars:
        edit:
          all:
            vars: {kube_pod_subnet: "fd00:10:244::/56,10.244.0.0/16", kube_service_subnet: "fd00:10:96::/112,10.96.0.0/16"}
          kube_control_plane:
            hosts:
              master-1: {kube_node_ip: "{{ one_vm_prefix }}183"}  # It finds its IPv4 address itself.

    # certificate.yml starts that server. Until then, the guide's own Secret covers the site.
    - name: Give Traefik an ACME server
      ansible.builtin.lineinfile:
        path: "{{ one_vm_project }}/inventory/group_vars/all.yml"
        regexp: "^  - traefik"
        line: "  - {{ entry | to_json }}"
      vars:
        entry:
          name: traefik
          values:
            acme_email: admin@example.com
            nginx: true
            args:
              - --certificatesresolvers.default.acme.caserver=https://{{ hostvars['node-2'].ansible_host }}:14000/dir
              - --certificatesresolvers.default.acme.cacertificates=/etc/traefik-acme/ca.crt

    - name: Create the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: ["{{ one_vm_project }}/site.yml"]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml

    - name: The status says that the cluster is not highly available
      ansible.builtin.assert:
        that: "'not highly available: if master-1 fails, the API is down' in ran.stdout"
        quiet: true

    # A busy machine names more tasks, because more are slow.
    - name: Verify that the output is short, and has no list of changes
      ansible.builtin.assert:
        that:
          - (ran.stdout | split('PLAY RECAP') | first).splitlines() | reject('match', 'TASK ') | length <= 90
          - ran.stdout is not search('(?m)^CHANGED ') or 'set up as a control plane node' not in ran.stdout
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Get the program of each line in the journal
      ansible.builtin.command: "{{ lab_command }} exec master-1 -- journalctl --output=cat --output-fields=SYSLOG_IDENTIFIER"
      register: programs
      changed_when: false

    # Each module logs one line. The lock has five more calls, and metrics-server has one if the lab has its image.
    - name: Verify that the first run has made no more module calls than before
      ansible.builtin.assert:
        that:
          - calls | reject('search', 'metrics_server') | length in range(1, 56)
          - calls | select('search', 'metrics_server') | length <= 1
        fail_msg: "{{ calls }}"
        quiet: true
      vars:
        calls: "{{ programs.stdout_lines | select('match', 'ansible-') | reject('search', 'cluster_lock') }}"

    - name: Verify that only kubeadm has restarted the new kubelet
      ansible.builtin.command: "{{ lab_command }} exec master-1 -- journalctl --unit=kubelet --identifier=systemd --output=cat"
      register: kubelet
      changed_when: false
      failed_when: kubelet.stdout_lines | select('match', 'Stopping') | length != 1

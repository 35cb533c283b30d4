---
- name: Choose local_address
  hosts: all
  gather_facts: false
  tasks:
    - name: Choose local_address
      ansible.builtin.set_fact:
        kube_ha_mode: external
        kube_ha_port: 6443
        kube_external_lb_method: local_address

- name: Converge with local_address
  ansible.builtin.import_playbook: quorum.kube.load_balancer

- name: Verify local_address
  hosts: all
  gather_facts: false
  vars_files: expected.yml
  tasks:
    - name: The address and its sysctls come back without a run
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -eo pipefail
          for fault in 'address flush dev' 'link delete'; do
              ip $fault dummy-kube-lb
              sysctl --write net.ipv4.conf.all.arp_ignore=0
              timeout 10 sh -c 'until ip address show dev dummy-kube-lb up | grep -F "inet {{ kube_ha_address }}/" &&
                  grep 1 /proc/sys/net/ipv4/conf/all/arp_ignore; do sleep 0.2; done'
          done
      become: true
      changed_when: true
      when: inventory_hostname == groups.kube_control_plane[1]

    - name: Verify the host and its connections
      ansible.builtin.include_tasks: verify_host.yml

    - name: Verify that a dead API server affects no host
      ansible.builtin.include_tasks: dead_api_server.yml

- name: Reboot a control plane node
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Kill and start it
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", "{{ item }}", "{{ groups.kube_control_plane[2] }}"]
      loop: [kill, start]
      changed_when: true

- name: Verify that the address, the rule and the load balancer come back by themselves
  hosts: kube_control_plane[2]
  gather_facts: false
  vars_files: expected.yml
  tasks:
    - name: Wait for the API through the endpoint
      quorum.kube.endpoint_probe:
        host: "{{ kube_ha_name }}"
        port: "{{ kube_ha_port }}"
        wait: 60
      register: endpoint
      failed_when: endpoint.state != 'healthy'

    - name: Verify the host and its connections
      ansible.builtin.include_tasks: verify_host.yml

---
- name: Put the API servers behind a load balancer that cannot hairpin
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Start the load balancer
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", balancer, up]
      changed_when: true

- name: Configure a firewall that drops the health checks on one node
  hosts: kube_control_plane[1]
  gather_facts: false
  tasks:
    - name: Install nftables
      ansible.builtin.package:
        name: nftables

    - name: Write the firewall rules
      ansible.builtin.copy:
        dest: /etc/nftables.conf
        mode: "0755"
        content: |
          #!/usr/sbin/nft -f
          flush ruleset
          table inet filter {
            chain input {
              type filter hook input priority 0; policy drop;
              ct state established,related accept
              iif lo accept
              meta l4proto { icmp, ipv6-icmp } accept
              ip saddr {{ ansible_host | regex_replace('[0-9]+$', '0/24') }} accept
            }
          }

    - name: Load the firewall rules
      ansible.builtin.systemd_service:
        name: nftables.service
        state: restarted
        enabled: true

- name: Leave one control plane node without nftables
  hosts: kube_control_plane[2]
  gather_facts: false
  tasks:
    - name: Remove the package
      ansible.builtin.package:
        name: nftables
        state: absent

- name: Verify that hairpin connections fail before the role runs
  hosts: all
  gather_facts: false
  tasks:
    - name: Choose the mode
      ansible.builtin.set_fact: {kube_ha_mode: external, kube_ha_port: 6443}

    - name: Wait until a worker reaches the API through the load balancer every time
      quorum.kube.endpoint_probe:
        host: "{{ kube_ha_address }}"
        server_name: "{{ kube_ha_name }}"
        port: "{{ kube_ha_port }}"
        ca_cert: /etc/kubernetes/pki/ca.crt
        wait: 30
      register: worker
      failed_when: worker.state != 'healthy'
      when: inventory_hostname in groups.kube_node

    - name: "L12: the hairpin connections of a control plane node time out"
      quorum.kube.endpoint_probe:
        host: "{{ kube_ha_address }}"
        server_name: "{{ kube_ha_name }}"
        port: "{{ kube_ha_port }}"
        ca_cert: /etc/kubernetes/pki/ca.crt
        attempts: 24
        parallel: 12
        backends: "{{ dict(groups.kube_control_plane | zip(addresses)) | dict2items('name', 'address') }}"
      vars:
        addresses: "{{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') }}"
      register: master
      failed_when: master.state != 'hairpin' or master.errors.timeout < 5 or master.errors.timeout > 19
      when: inventory_hostname in groups.kube_control_plane and inventory_hostname != groups.kube_control_plane[1]

    - name: "L16: the node that drops the health checks is no longer a backend"
      quorum.kube.endpoint_probe:
        host: "{{ kube_ha_address }}"
        server_name: "{{ kube_ha_name }}"
        port: "{{ kube_ha_port }}"
        ca_cert: /etc/kubernetes/pki/ca.crt
      register: dropped
      failed_when: dropped.state != 'healthy'
      when: inventory_hostname == groups.kube_control_plane[1]

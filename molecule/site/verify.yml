---
- name: Verify the result of site
  hosts: all
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
  tasks:
    - name: "H3 H12: every name of every host resolves to the cluster's address"
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -o pipefail
          {% for host in site.hosts %}
          getent ahosts {{ host.fqdn }} | grep -qF '{{ host.address }} ' || echo '{{ host.fqdn }}'
          getent ahosts {{ host.name }} | grep -qF '{{ host.address }} ' || echo '{{ host.name }}'
          {% endfor %}
      register: unresolved
      changed_when: false
      failed_when: unresolved.stdout | length > 0

    - name: Verify the API endpoint by name, with the cluster CA
      ansible.builtin.uri:
        url: https://{{ site.name }}:{{ site.port }}/readyz
        ca_path: /etc/kubernetes/pki/ca.crt

    - name: Get the state of the VIP
      quorum.kube.load_balancer_info:
        address: "{{ site.address }}"
      register: load_balancer

    - name: "K11 K12: exactly one host holds the VIP"
      ansible.builtin.assert:
        that: ansible_play_hosts | map('extract', hostvars, ['load_balancer', 'holds_vip']) | select | length == 1
      run_once: true

    - name: Test the SSH logins of the control plane nodes
      quorum.kube.internal.ssh_trust_logins_info:
        cluster: "{{ site.cluster_name }}"
        hostname: "{{ inventory_hostname }}"
        hosts: "{{ site.ssh_trust_hosts }}"
      register: logins
      failed_when: logins.logins.values() | reject('equalto', 'ok') | length > 0

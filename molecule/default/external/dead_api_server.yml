---
- name: Stop the API server of one control plane node
  ansible.builtin.systemd_service:
    name: lab-apiserver.service
    state: stopped
  when: inventory_hostname == groups.kube_control_plane[0]

- name: "L12: every connection succeeds while any API server runs"
  quorum.kube.endpoint_probe:
    host: "{{ kube_ha_name }}"
    port: "{{ kube_ha_port }}"
    ca_cert: /etc/kubernetes/pki/ca.crt
    attempts: 24
    parallel: 12
    wait: 15
  register: endpoint
  failed_when: (endpoint.state == 'healthy') == (inventory_hostname in (blind | default([])))

- name: "L12: no rule redirects to a dead API server"
  ansible.builtin.command:
    cmd: nft list chain inet quorum_kube_lb_redirect local
  register: chain
  changed_when: false
  failed_when: (chain.stdout is search('dnat')) == (inventory_hostname == groups.kube_control_plane[0])
  when: "'redirect' in parts"

- name: Start it again
  ansible.builtin.systemd_service:
    name: lab-apiserver.service
    state: started
  when: inventory_hostname == groups.kube_control_plane[0]

- name: Wait until it responds
  quorum.kube.endpoint_probe:
    host: "{{ ansible_host }}"
    server_name: "{{ kube_ha_name }}"
    attempts: 1
    wait: 60
  register: own
  failed_when: own.state != 'healthy'
  when: inventory_hostname in groups.kube_control_plane

- name: Every connection succeeds again
  quorum.kube.endpoint_probe:
    host: "{{ kube_ha_name }}"
    port: "{{ kube_ha_port }}"
    ca_cert: /etc/kubernetes/pki/ca.crt
    attempts: 24
    parallel: 12
    wait: 30
  register: endpoint
  failed_when: endpoint.state != 'healthy'

---
- name: Test the faults that only a real host shows
  hosts: localhost
  gather_facts: false
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    neighbor: "{{ site.address | regex_replace('[0-9]+$', '90') }}"
    faults:
      master-2: systemd-run --unit=thief python3 -m http.server 8443
      node-1: |
        ip address add {{ site.address }}/24 dev eth0
        ip address add {{ neighbor }}/24 dev eth0
        DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends keepalived
        printf '%s\n' 'vrrp_instance foreign {' 'interface eth0' 'mcast_src_ip {{ neighbor }}' 'virtual_router_id {{ site.vrid }}' \
          'virtual_ipaddress { 192.0.2.1/32 }' '}' >/etc/keepalived/keepalived.conf
        systemctl restart keepalived
  tasks:
    - name: Take the port of haproxy, the VIP and the router ID
      ansible.builtin.command:
        argv: ["{{ lab_command }}", exec, "{{ item.key }}", --, sh, -ec, "{{ item.value }}"]
      loop: "{{ faults | dict2items }}"
      changed_when: true

    - name: "K13 K15 L2: preflight reports all three"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.preflight, --limit=kube_control_plane]
        rejected: (?s)(?=.*error +master-2 +kube_ha_port)(?=.*error +\S+ +kube_ha_address)(?=.*error +master-1 +kube_ha_vrid)

    - name: Replace both hosts with blank ones
      ansible.builtin.command: "{{ lab_command }} {{ item }}"
      loop: [wipe master-2, wipe node-1, "up --hosts master-2,node-1"]
      changed_when: true

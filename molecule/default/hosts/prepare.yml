---
# Not on the workers, because cloud-init cannot read an invalid byte.
- name: Prepare existing hosts files
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: "H1, H9: write aliases, an invalid byte and no final newline"
      ansible.builtin.shell:
        cmd: >-
          printf '127.0.0.1 localhost app.local\n127.0.1.1 %s\n::1 localhost ip6-localhost ip6-loopback\n# caf\351\n10.9.9.9 db.corp.example'
          {{ inventory_hostname }} > /etc/hosts
      changed_when: true

- name: Mount a hosts file, as container engines do
  hosts: master-3
  gather_facts: false
  become: true
  tasks:
    - name: Mount the file over itself  # noqa: command-instead-of-module
      ansible.builtin.command:
        cmd: mount --bind /etc/hosts /etc/hosts
      changed_when: true

- name: Set up cloud-init to manage the hosts file
  hosts: kube_node
  gather_facts: false
  become: true
  vars:
    # node-1 gets the setting from a file, node-2 from user data, which no file overrides.
    setting: "manage_etc_hosts: true\nfqdn: {{ inventory_hostname }}.{{ kube_domain }}\n"
    in_user_data: "{{ inventory_hostname == 'node-2' }}"
  tasks:
    - name: Install cloud-init
      ansible.builtin.apt:
        name: cloud-init
        install_recommends: false

    - name: Create the seed directory
      ansible.builtin.file:
        path: /var/lib/cloud/seed/nocloud
        state: directory
        mode: "0755"

    - name: "H7: configure cloud-init"
      ansible.builtin.copy:
        dest: "{{ item.path }}"
        content: "{{ item.content }}"
        mode: "0644"
      loop:
        - path: /var/lib/cloud/seed/nocloud/meta-data
          content: "instance-id: lab\n"
        - path: /var/lib/cloud/seed/nocloud/user-data
          content: "#cloud-config\n{{ setting if in_user_data else '{}\n' }}"
        - path: /etc/cloud/cloud.cfg
          content: |
            datasource_list: [NoCloud]
            network: {config: disabled}
            preserve_hostname: true
            {{ '' if in_user_data else setting }}
            cloud_init_modules: [update_etc_hosts]
            cloud_config_modules: []
            cloud_final_modules: []
            system_info: {distro: debian, paths: {cloud_dir: /var/lib/cloud/, templates_dir: /etc/cloud/templates/}}
      loop_control:
        label: "{{ item.path }}"

    - name: Restart the host
      ansible.builtin.command:
        argv: "{{ [lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/molecule/lab/lab', item, inventory_hostname] }}"
      loop: [kill, start]
      delegate_to: localhost
      become: false
      changed_when: true

    - name: Wait for the host
      ansible.builtin.wait_for_connection:

    - name: Wait for cloud-init
      ansible.builtin.command: cloud-init status --wait
      changed_when: false

    - name: Verify that cloud-init wrote the file
      ansible.builtin.command: grep -c "Your system has configured 'manage_etc_hosts' as True" /etc/hosts
      changed_when: false

- name: Back up the hosts files
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Copy the file
      ansible.builtin.copy:
        src: /etc/hosts
        dest: /root/hosts.before
        remote_src: true
        mode: "0644"

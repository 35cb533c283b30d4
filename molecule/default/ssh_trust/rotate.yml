---
- name: Prepare the rotation
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Copy the private key
      ansible.builtin.command: cp -p /root/.ssh/quorum_example /root/old_key
      changed_when: true

    - name: Start a rotation and leave it incomplete
      quorum.kube.internal.ssh_trust_key:
        cluster: example
        hostname: "{{ inventory_hostname }}"
        hosts: "{{ (hostvars | quorum.kube.topology(groups)).ssh_trust_hosts }}"
        stage: next
      when: inventory_hostname == 'master-2'

# revoke.yml needs the full mesh, with keys that work from anywhere.
- name: Rotate the keys, and extend the mesh
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run the rotation with verbose output
      ansible.builtin.include_tasks: ../steps/run.yml
      vars:
        arguments: [quorum.kube.ssh_trust, -vvv, "--extra-vars={{ settings | to_json }}"]
        settings: {ssh_trust_rotate: true, ssh_trust_mesh: full, ssh_trust_authorized_options: [], ssh_trust_authorized_from_addresses: false}

    - name: "S5: verify that the output has no private key"
      ansible.builtin.assert:
        that: "'PRIVATE KEY' not in ran.stdout + ran.stderr"
        quiet: true

- name: Use the old key
  hosts: kube_control_plane
  gather_facts: false
  become: true
  vars:
    other: "{{ 'master-2' if inventory_hostname == 'master-1' else 'master-1' }}"
  tasks:
    - name: Verify that the old key is rejected
      ansible.builtin.command:
        argv: [ssh, -n, -F, /dev/null, -i, /root/old_key, -o, IdentitiesOnly=yes, -o, BatchMode=yes, "{{ hostvars[other].ansible_host }}", "true"]
      register: old
      changed_when: false
      failed_when: old.rc != 255 or 'Permission denied' not in old.stderr

---
# The first half of restore.yml.
- name: Start the load
  ansible.builtin.include_tasks: load.yml

- name: Get the checksum of the encryption key, a token and the CA, and label the nodes
  ansible.builtin.command:
    cmd: "{{ item }}"
  register: state
  changed_when: true
  loop:
    - "{{ operate_lab }} exec {{ first }} -- sha256sum {{ encryption_file }}"
    - "{{ kubectl }} create token default --duration=3h"
    - "{{ operate_lab }} exec {{ first }} -- cat /etc/kubernetes/pki/ca.crt"
    - "{{ kubectl }} label nodes --all rack=by-hand"

- name: Write the vault password and the CA certificate
  ansible.builtin.copy:
    content: "{{ item.value }}"
    dest: "{{ operate_dir }}/{{ item.key }}"
    mode: "0600"
  loop: "{{ {'vault-password': 'a password of the lab', 'old-ca.crt': state.results[2].stdout} | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Back up the cluster under load, without the first host
  ansible.builtin.include_tasks: run.yml
  vars:
    arguments: [quorum.kube.backup, "{{ password }}", "--limit={{ groups.kube_control_plane | last }}"]

- name: Verify that the backup has checked the encryption keys
  ansible.builtin.assert:
    that: "'cannot check' not in ran.stderr and 'cannot provide' not in ran.stderr"
    fail_msg: "{{ ran.stderr }}"
    quiet: true

- name: Verify that a restore rejects the running cluster
  ansible.builtin.include_tasks: run.yml
  vars:
    arguments: "{{ restore }}"
    rejected: "{{ first }}: part of a cluster"

- name: Verify the figures
  ansible.builtin.include_tasks: figures.yml
  vars:
    step: the backup
    restarts: "{{ [0] * groups.kube_control_plane | length }}"

# No backup contains what is written after it.
- name: Stop the load
  ansible.builtin.command:
    cmd: "{{ operate_load }} stop"
  changed_when: true

- name: Get the objects
  ansible.builtin.command:
    cmd: "{{ identity }}"
  register: objects
  changed_when: false

- name: Back up the cluster
  ansible.builtin.include_tasks: run.yml
  vars:
    arguments: [quorum.kube.backup, "{{ password }}"]

- name: Destroy the hosts
  ansible.builtin.command:
    cmd: "{{ operate_lab }} wipe {{ item }}"
  changed_when: true
  loop: "{{ groups.all }}"

- name: Move the etcd CA away, as if the controller were lost too
  ansible.builtin.command:
    argv: [mv, -T, "{{ etcd_ca_dir }}", "{{ operate_dir }}/lost-etcd-ca"]
  changed_when: true

- name: Save what the restore must bring back
  ansible.builtin.copy:
    content: "{{ {'objects': objects.stdout, 'key': state.results[0].stdout, 'token': state.results[1].stdout} | to_json }}"
    dest: "{{ destroyed }}"
    mode: "0600"

---
# Issues a short-lived kubeconfig for one person, with the admin kubeconfig. See docs/security.md.
#   kube_user              the person's name
#   kube_user_groups       their groups
#   kube_user_valid_hours  the validity of the certificate
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Issue a kubeconfig
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  run_once: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Issue the certificate and write the kubeconfig
      quorum.kube.internal.user_kubeconfig:
        kubeconfig: "{{ __topology.kubeconfig }}"
        cluster_name: "{{ __topology.cluster_name }}"
        user: "{{ __topology.user }}"
        groups: "{{ __topology.user_groups }}"
        valid_hours: "{{ __topology.user_valid_hours }}"
        dest: "{{ __topology.user_kubeconfig }}"
        timeout: "{{ 60 * kube_timeout_factor | default(1) | float }}"
      register: __user_kubeconfig

    - name: Configure Git to ignore the kubeconfig
      quorum.kube.internal.git_ignore:
        paths: ["{{ __user_kubeconfig.path }}"]

    - name: Show the result
      quorum.kube.internal.result:
        text: "{{ __user_kubeconfig.msg }}"

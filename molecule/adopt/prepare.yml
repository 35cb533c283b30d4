---
- name: Create a cluster by hand
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build the binaries and images of all versions
      ansible.builtin.command:
        argv: "{{ item }}"
      environment:
        QUORUM_KUBE_VERSION: "{{ adopt_old_version }}"
      changed_when: false
      loop:
        - ["{{ lab_command }}", programs]
        - ["{{ lab_root }}/tests/assets/fetch", --copy, "cluster@{{ adopt_new_version }}"]
        - - "{{ lab_root }}/tests/assets/fetch"
          - kubeadm@{{ adopt_worker_version }}
          - kubectl@{{ adopt_worker_version }}
          - kubelet@{{ adopt_worker_version }}

    - name: Follow the guide
      ansible.builtin.command:
        cmd: "{{ adopt_steps }}/by_hand.sh {{ adopt_old_version }} {{ adopt_worker_version }}"
      changed_when: true

    - name: Save the credentials of the load, and a vault password
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
        chdir: "{{ lab_dir }}"
      vars:
        script: |
          umask 077
          mkdir -p etcd-ca
          for file in ca.crt ca.key; do on master-1 cat /etc/kubernetes/pki/etcd/$file >etcd-ca/$file; done
          on master-1 cat /etc/kubernetes/admin.conf >admin.conf
          echo 'a password of the lab' >vault-password
      changed_when: true

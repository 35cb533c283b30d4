---
# If the restore fails, repeat this step: once the file `destroyed` exists, it continues with the restore.
- name: Back up the cluster, destroy it, and restore it on blank hosts
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    destroyed: "{{ operate_dir }}/destroyed"
    password: --vault-password-file={{ operate_dir }}/vault-password
    restore:
      - quorum.kube.restore
      - "{{ password }}"
      - --extra-vars=kube_restore_from={{ query('fileglob', kube_backup_dir ~ '/*.vault') | max }}
      - --extra-vars=kube_restore_confirm=example
    first: "{{ groups.kube_control_plane | first }}"
    kubectl: "{{ operate_lab }} exec {{ first }} -- kubectl --kubeconfig=/etc/kubernetes/admin.conf"
    identity: >-
      {{ kubectl }} get nodes,pods,serviceaccounts,services --no-headers
      --output=custom-columns=:.metadata.uid,:.metadata.labels.rack,:.spec.podCIDR,:.spec.clusterIP
    encryption_file: /etc/kubernetes/pki/quorum-kube/encryption.yaml
  tasks:
    - name: Back up and destroy the cluster
      ansible.builtin.include_tasks: steps/destroy.yml
      when: destroyed is not exists

    - name: Start blank hosts
      ansible.builtin.command:
        cmd: "{{ operate_lab }} up --hosts {{ groups.all | join(',') }}"
      changed_when: true

    - name: Restore the cluster
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: "{{ restore }}"

    - name: Verify that all pods run
      ansible.builtin.assert:
        that: "'pods are not ready' not in ran.stderr"
        fail_msg: "{{ ran.stderr }}"
        success_msg: "[duration of the restore: {{ ((ran.end | to_datetime(clock)) - (ran.start | to_datetime(clock))).seconds }} s]"
      vars:
        clock: "%Y-%m-%d %H:%M:%S.%f"

    - name: Verify that the etcd CA is that of the backup
      ansible.builtin.command:
        argv: [cmp, "{{ etcd_ca_dir }}/{{ item }}", "{{ operate_dir }}/lost-etcd-ca/{{ item }}"]
      changed_when: false
      loop: [ca.crt, ca.key]

    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Verify that the objects are the same, and that the old CA and token work
      vars:
        before: "{{ lookup('ansible.builtin.file', destroyed) | from_json }}"
      block:
        - name: Compare the objects
          ansible.builtin.command:
            cmd: "{{ identity }}"
          register: objects
          changed_when: false
          failed_when: objects.stdout != before.objects

        - name: Call each API server as a service account
          ansible.builtin.uri:
            url: https://{{ hostvars[item].ansible_host }}:6443/api
            ca_path: "{{ operate_dir }}/old-ca.crt"
            headers: {Authorization: "Bearer {{ before.token }}"}
            use_proxy: false
          loop: "{{ groups.kube_control_plane }}"

    # converge.yml has created the Secret, so it has also survived the upgrade and the replacement of nodes.
    - name: Verify that each API server has the encryption key and reads the Secret, and that the staged backup is gone
      ansible.builtin.command:
        cmd: >-
          {{ operate_lab }} exec {{ item }} -- sh -ec 'test ! -e /var/lib/quorum.kube/restore;
          grep -q {{ encryption_file }} /etc/kubernetes/manifests/kube-apiserver.yaml; sha256sum {{ encryption_file }};
          grep -rqa k8s:enc:secretbox /var/lib/etcd; test -s /var/log/kube-audit/audit.log;
          kubectl --kubeconfig=/etc/kubernetes/admin.conf --server=https://{{ hostvars[item].ansible_host }}:6443
          get secret password --output=jsonpath={.data.value}'
      register: key
      changed_when: false
      failed_when: >-
        key.rc != 0 or key.stdout_lines != [(lookup('ansible.builtin.file', destroyed) | from_json).key, 'lab' | b64encode]
      loop: "{{ groups.kube_control_plane }}"

    - name: Run site
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    - name: Verify that site changes nothing, and shows the age of the backup
      ansible.builtin.assert:
        that:
          - ran is not changed
          - "ran.stdout is search('last cluster backup: [0-9]+ min ago')"
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Verify that no acknowledged write of the whole scenario is lost
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: site after the restore
        restarts: "{{ [0] * groups.kube_control_plane | length }}"

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ operate_load }} stop"
      changed_when: true

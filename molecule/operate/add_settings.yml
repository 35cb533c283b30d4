---
- name: Start an OIDC issuer beside each API server
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: Generate the issuer's files and a token
      ansible.builtin.command:
        cmd: "{{ playbook_dir }}/settings/issuer.sh {{ operate_dir }}/issuer"
        creates: "{{ operate_dir }}/issuer/token"
      delegate_to: localhost
      become: false
      run_once: true

    - name: Copy the files
      ansible.builtin.copy:
        src: "{{ operate_dir }}/issuer"
        dest: /run/
        mode: preserve
      diff: false

    - name: Start the issuer
      ansible.builtin.command:
        cmd: >-
          systemd-run --unit=issuer --working-directory=/run/issuer
          openssl s_server -quiet -WWW -accept 127.0.0.1:9443 -cert tls.crt -key tls.key
        creates: /run/systemd/transient/issuer.service

- name: Add settings under load
  hosts: localhost
  gather_facts: false
  vars_files: [settings/values.yml]
  vars:
    settings: "{{ added }}"
  tasks:
    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Preview the changes
      ansible.builtin.include_tasks: settings/run.yml
      vars:
        arguments: [quorum.kube.kubeadm, --tags=kubeadm_configure, --check, --diff]

    - name: Verify that the preview has the fields and the restarts
      ansible.builtin.assert:
        that: item in ran.stdout
        fail_msg: "{{ ran.stdout }}"
        quiet: true
      loop:
        - "-extraArgs.terminated-pod-gc-threshold: 1000\n+extraArgs.terminated-pod-gc-threshold: 50"
        - "+certSANs.k8s.corp.example.com: true"
        - "+maxPods: 200"
        - "+metricsBindAddress: 127.0.0.1:10999"
        - kubelet on node-1, which restarts
        - restart kube-scheduler

    - name: Verify that the preview has changed nothing
      ansible.builtin.include_tasks: settings/verify.yml
      vars:
        is_added: false

    - name: Apply the changes
      ansible.builtin.include_tasks: settings/run.yml
      vars:
        arguments: [quorum.kube.kubeadm]

    - name: Verify that the clients were served
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: new settings
        restarts: "{{ [1] * api_servers }}"

    - name: Verify the settings
      ansible.builtin.include_tasks: settings/verify.yml
      vars:
        is_added: true

    - name: Verify that a second run changes nothing
      ansible.builtin.include_tasks: settings/unchanged.yml

    - name: Verify the profiles of the scheduler
      ansible.builtin.include_tasks: settings/place.yml

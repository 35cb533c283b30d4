---
- name: Adopt the cluster, and restart nothing
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: "{{ adopt_hosts }}"
    facts: .
    frontend: "{{ adopt_frontend }}"
  tasks:
    - name: Delete the inventory of an earlier attempt
      ansible.builtin.file:
        path: "{{ adopt_inventory }}"
        state: absent

    - name: Save the containers, processes and files
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Discover the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.discover, "--extra-vars=kube_discover_dir={{ adopt_inventory }}"]

    - name: Verify that it has changed nothing
      ansible.builtin.include_tasks: steps/same_fingerprint.yml

    - name: Verify that it has left no file either
      ansible.builtin.command:
        cmd: "{{ adopt_steps }}/traces.sh files {{ adopt_hosts }}"
      changed_when: false

    - name: Start the load
      ansible.builtin.include_tasks: ../default/steps/load.yml

    - name: Adopt the cluster with the unedited inventory
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.adopt]

    - name: Verify that it ends without a problem
      ansible.builtin.include_tasks: ../default/steps/healthy.yml

    - name: Verify that both timers run, and that the worker node has kept its patch version
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          for host in master-1 master-2 master-3; do
              on "$host" systemctl is-active quorum-kube-certificates.timer
              on "$host" systemctl is-active etcd-backup.timer
          done
          kubectl_on master-1 get node node-1 | grep ' v{{ adopt_worker_version }}$'
      changed_when: false

    - name: Verify that both frontends have served each request
      ansible.builtin.include_tasks: ../default/steps/figures.yml
      vars:
        step: the adoption
        restarts: [0, 0, 0]

    - name: Verify that the containers, processes and files are the same
      ansible.builtin.include_tasks: steps/same_fingerprint.yml

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ load_command }} stop"
      changed_when: true

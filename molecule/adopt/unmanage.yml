---
- name: Leave the cluster to plain kubeadm
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: "{{ adopt_hosts }}"
    facts: .
    frontend: "{{ adopt_frontend }}"
  tasks:
    - name: Save the containers, processes and files
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Start the load
      ansible.builtin.include_tasks: ../default/steps/load.yml

    - name: End the adoption
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.unmanage, --extra-vars=kube_confirm=unmanage:kubernetes]

    - name: Verify the figures
      ansible.builtin.include_tasks: ../default/steps/figures.yml
      vars:
        step: unmanage
        restarts: [0, 0, 0]

    - name: Stop the load
      ansible.builtin.command:
        cmd: "{{ load_command }} stop"
      changed_when: true

    - name: Verify that the containers, processes and files are the same
      ansible.builtin.include_tasks: steps/same_fingerprint.yml

    - name: Verify that no file and no object has the name of the collection
      ansible.builtin.command:
        cmd: "{{ adopt_steps }}/traces.sh {{ item }}"
      changed_when: false
      loop: ["files {{ adopt_hosts }}", objects master-1]

    # kubeadm writes the files of the same version again.
    - name: Upgrade a control plane node and join a blank worker node, as in the guide
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          repository master-1 {{ adopt_new_version }}
          guide master-1 upgrade {{ adopt_new_version }} apply --yes v{{ adopt_new_version }}
          install_node node-2 {{ adopt_new_version }}
          join_node master-1 node-2
          kubectl_on master-2 wait nodes/{master-1,node-2} --for=jsonpath={.status.nodeInfo.kubeletVersion}=v{{ adopt_new_version }} --timeout=5m
          kubectl_on master-2 wait nodes --all --for=condition=Ready --timeout=5m
      changed_when: true

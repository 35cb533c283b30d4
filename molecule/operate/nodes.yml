---
# One run removes a dead and a running node, and one replaces both. `-e "dead=node-1 alive=master-1"` swaps their parts.
- name: Remove and replace nodes
  hosts: localhost
  gather_facts: false
  vars:
    dead: master-1
    alive: node-1
    kubectl: >-
      {{ lab_command }} exec master-3 --
      kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl
  tasks:
    - name: Remove the nodes
      tags: remove
      block:
        - name: Start a StatefulSet on the node that dies
          ansible.builtin.command:
            cmd: "{{ kubectl }} {{ item }}"
            stdin: "{{ lookup('ansible.builtin.template', 'steps/database.yml') }}"
          loop:
            - label --overwrite namespace default admission.quorum.kube/control-plane=allow
            - apply --filename=-
            - rollout status statefulset/database --timeout=300s
            - wait pod/database-0 --for=jsonpath={.spec.nodeName}={{ dead }}
          changed_when: true

        - name: Stop the host as in a power failure
          ansible.builtin.command:
            cmd: "{{ lab_command }} kill {{ dead }}"
          changed_when: true

        - name: Wait for Kubernetes to notice
          ansible.builtin.command:
            cmd: "{{ kubectl }} wait node/{{ dead }} --for=condition=Ready=Unknown --timeout=40s"
          changed_when: false
          retries: 4

        - name: Start the load
          ansible.builtin.import_tasks: ../default/steps/load.yml

        - name: "H6 N9 O18 O19 O21: remove both, which leaves two etcd members"
          ansible.builtin.import_tasks: ../default/steps/run.yml
          vars:
            arguments:
              - quorum.kube.remove_node
              - --extra-vars=kube_remove_node={{ dead }},{{ alive }} kube_remove_node_dead=true

        - name: Verify that the StatefulSet runs again, and delete it
          ansible.builtin.command:
            cmd: "{{ kubectl }} {{ item }}"
          loop:
            - wait pod/database-0 --for=condition=Ready --timeout=300s
            - delete statefulset/database --cascade=foreground
          changed_when: true

        - name: Verify that no other host refers to the removed ones
          ansible.builtin.script:
            cmd: >-
              steps/references.sh {{ dead }} {{ alive }} {{ hostvars[dead].ansible_host }}
              {{ hostvars[alive].ansible_host }}
          loop: "{{ groups.all | difference([dead, alive]) }}"
          delegate_to: "{{ item }}"
          become: true
          register: references
          changed_when: false
          failed_when: references.rc != 0 or references.stdout | trim | length > 0

        - name: Verify that the running host is reset
          ansible.builtin.command:
            cmd: "{{ lab_command }} exec {{ alive }} -- test ! -e /etc/kubernetes/pki -a ! -e /usr/local/bin/kubelet"
          changed_when: false

        - name: Verify what the clients have seen
          ansible.builtin.import_tasks: ../default/steps/figures.yml
          vars:
            step: the removal
            restarts: [0, 0, 0]  # Each API server uses only the etcd member on its own host.

    - name: Replace the nodes
      tags: replace
      block:
        - name: Create a blank host in place of the dead one
          ansible.builtin.command:
            cmd: "{{ lab_command }} {{ item }} {{ dead }}"
          loop: [wipe, up --hosts]
          changed_when: true

        - name: Start the load
          ansible.builtin.import_tasks: ../default/steps/load.yml

        - name: "O20: join both under their old names"
          ansible.builtin.import_tasks: ../default/steps/run.yml
          vars:
            arguments: [quorum.kube.site]

        - name: Verify that etcd is complete
          ansible.builtin.assert:
            that: "'3 of 3 members healthy' in ran.stdout"
            fail_msg: "{{ ran.stdout_lines[-40:] }}"
            quiet: true

        - name: Verify what the clients have seen
          ansible.builtin.import_tasks: ../default/steps/figures.yml
          vars:
            step: the replacement
            restarts: [0, 0, 0]

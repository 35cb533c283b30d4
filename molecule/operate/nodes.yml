---
# One run removes a dead and a running node, and one replaces both. `-e "dead=node-1 alive=master-1"` swaps their parts.
- name: Remove, replace and maintain nodes
  hosts: localhost
  gather_facts: false
  vars:
    dead: master-1
    alive: node-1
    maintained: master-2
    kubectl: >-
      {{ operate_lab }} exec master-3 --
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
            cmd: "{{ operate_lab }} kill {{ dead }}"
          changed_when: true

        - name: Wait for Kubernetes to notice
          ansible.builtin.command:
            cmd: "{{ kubectl }} wait node/{{ dead }} --for=condition=Ready=Unknown --timeout=40s"
          changed_when: false
          retries: 4

        - name: Start the load
          ansible.builtin.import_tasks: steps/load.yml

        - name: "O18 O19 O21: remove both, which leaves two etcd members"
          ansible.builtin.import_tasks: steps/run.yml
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
            cmd: "{{ operate_lab }} exec {{ alive }} -- test ! -e /etc/kubernetes/pki -a ! -e /usr/local/bin/kubelet"
          changed_when: false

        - name: Verify what the clients have seen
          ansible.builtin.import_tasks: steps/figures.yml
          vars:
            step: the removal
            restarts: [0, 0, 0]  # Each API server uses only the etcd member on its own host.

    - name: Replace the nodes
      tags: replace
      block:
        - name: Create a blank host in place of the dead one
          ansible.builtin.command:
            cmd: "{{ operate_lab }} {{ item }} {{ dead }}"
          loop: [wipe, up --hosts]
          changed_when: true

        - name: Start the load
          ansible.builtin.import_tasks: steps/load.yml

        - name: "O20: join both under their old names"
          ansible.builtin.import_tasks: steps/run.yml
          vars:
            arguments: [quorum.kube.site]

        - name: Verify that etcd is complete
          ansible.builtin.assert:
            that: "'3 of 3 members healthy' in ran.stdout"
            fail_msg: "{{ ran.stdout_lines[-40:] }}"
            quiet: true

        - name: Verify what the clients have seen
          ansible.builtin.import_tasks: steps/figures.yml
          vars:
            step: the replacement
            restarts: [0, 0, 0]

    - name: Maintain a control plane node
      tags: maintain
      block:
        - name: Write the file with which packages request a reboot
          ansible.builtin.command:
            cmd: "{{ operate_lab }} exec {{ maintained }} -- touch /run/reboot-required"
          changed_when: true

        # A container exits when it reboots. That usually ends the sleep at once, and the timeout ends it otherwise.
        - name: Start the host again as soon as it is off
          ansible.builtin.shell:
            cmd: >-
              until grep -e '{{ maintained }} .*exited' -e '{{ maintained }} .*stopped' <({{ operate_lab }} status); do
              timeout 20 {{ operate_lab }} exec {{ maintained }} -- sleep 15 || sleep 1; done;
              {{ operate_lab }} start {{ maintained }}
            executable: /bin/bash
          async: 1900
          poll: 0
          changed_when: false

        - name: Start the load
          ansible.builtin.import_tasks: steps/load.yml

        - name: Run the maintenance, which only that host needs
          ansible.builtin.import_tasks: steps/run.yml
          vars:
            arguments: [quorum.kube.maintenance, --extra-vars=kube_maintenance_packages=false]

        - name: Verify the reboot, and that all nodes are ready and schedulable
          ansible.builtin.command:
            cmd: "{{ item }}"
          loop:
            - "{{ operate_lab }} exec {{ maintained }} -- test ! -e /run/reboot-required"
            - "{{ kubectl }} get nodes {{ groups.all | join(' ') }}"
          register: state
          changed_when: false
          failed_when: state.rc != 0 or state.stdout is search('NotReady|SchedulingDisabled')

        - name: Verify what the clients have seen
          ansible.builtin.import_tasks: steps/figures.yml
          vars:
            step: the maintenance
            restarts: [0, 1, 0]

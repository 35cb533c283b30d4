---
- name: Verify the change of the port
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: "K27: watch the endpoint on the old and the new port"
      quorum.kube.internal.endpoint_downtime:
        host: "{{ hostvars['master-1'].kube_ha_address }}"
        port: 8443
        fallback_ports: [9443]
        timeout: 30
        seconds: 900
        stop_file: /tmp/{{ lookup('env', 'QUORUM_LAB_NAME') }}.rolled
      async: 1000
      poll: 0
      register: watch

    - name: "K27: change the port on one host after the other"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.load_balancer, --tags=haproxy, --extra-vars=kube_ha_port=9443 kube_load_balancer_serial=1]

    - name: End the watch
      ansible.builtin.file:
        path: /tmp/{{ lookup('env', 'QUORUM_LAB_NAME') }}.rolled
        state: touch
        mode: "0600"
      changed_when: true

    - name: Read what the client saw
      ansible.builtin.async_status:
        jid: "{{ watch.ansible_job_id }}"
      register: rolled
      until: rolled.finished
      retries: 30
      delay: 1

    - name: Remove the stop file
      ansible.builtin.file:
        path: /tmp/{{ lookup('env', 'QUORUM_LAB_NAME') }}.rolled
        state: absent

    # The client switches to the other port after each failure.
    - name: "K27: only the first connection to the closed port fails"
      ansible.builtin.assert:
        that: rolled.failed_count == 1
        success_msg: "{{ rolled.connections }} connections [downtime during the port change: {{ rolled.downtime }} s]"
        fail_msg: "{{ rolled.failed_count }} of {{ rolled.connections }} connections failed: {{ rolled.errors }}"

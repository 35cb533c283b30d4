---
- name: Rescue the cluster after its certificates have expired
  hosts: localhost
  gather_facts: false
  vars:
    fingerprinted: "{{ adopt_hosts }}"
    facts: " (container (web|writer|coredns)|writer|service (containerd|haproxy|keepalived)\
      |file /(etc/(containerd|haproxy|keepalived|kubernetes/manifests)|var))"
    command: [quorum.kube.certificates, "--inventory={{ lab_dir }}/hosts.ini"]
  tasks:
    - name: Write an inventory with only the two groups
      ansible.builtin.copy:
        dest: "{{ lab_dir }}/hosts.ini"
        mode: "0644"
        content: |
          [kube_control_plane]
          master-[1:3]
          [kube_node]
          node-1

    - name: Save the containers and files
      ansible.builtin.include_tasks: steps/fingerprint.yml

    - name: Let the certificates expire
      ansible.builtin.command:
        cmd: "{{ adopt_steps }}/expire.sh {{ adopt_hosts }}"
      changed_when: true

    - name: Rescue the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: "{{ command + ['--extra-vars=kube_confirm=certificates:kubernetes'] }}"

    - name: Verify that the cluster works, and has the old files but no trace
      ansible.builtin.command:
        argv: "{{ adopt_shell + [script] }}"
      vars:
        script: |
          kubectl_on master-1 wait pods --all --all-namespaces --for=condition=Ready --timeout=5m
          for host in {{ adopt_hosts }}; do
              kubectl_on master-1 get --raw="/api/v1/nodes/$host/proxy/healthz"
              on "$host" sh -c 'ls /etc/kubernetes/tmp/certificates-*/etc/kubernetes/kubelet.conf'
          done
          "$steps/traces.sh" files {{ adopt_hosts }}
          "$steps/traces.sh" objects master-1
      changed_when: false

    - name: Verify that no workload has restarted, and no setting has changed
      ansible.builtin.include_tasks: steps/same_fingerprint.yml

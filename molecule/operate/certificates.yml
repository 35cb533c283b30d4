---
- name: Recover from expired certificates
  hosts: localhost
  gather_facts: false
  vars:
    worker: "{{ groups.kube_node | first }}"
    expire: "{{ lookup('ansible.builtin.file', 'steps/expire.sh') }}"
    on_first: ["{{ lab_command }}", exec, "{{ groups.kube_control_plane | first }}", --, sh, -ec]
    kubectl: kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl
  tasks:
    - name: Stop the load, whose clients would lose the API
      ansible.builtin.command: "{{ load_command }} stop"
      changed_when: true

    - name: "O14: the service of the timer renews without the controller"
      ansible.builtin.command:
        argv: "{{ on_first + [script, 'sh', worker] }}"
      vars:
        script: |
          systemctl is-active quorum-kube-certificates.timer
          ({{ expire }}) >/dev/null
          systemctl restart quorum-kube-certificates.service
          {{ kubectl }} get --raw=/version
      changed_when: true

    - name: Stop the timers, and install expired certificates
      ansible.builtin.command:
        argv: ["{{ lab_command }}", exec, "{{ item }}", --, sh, -c, "{{ script }}", sh, "{{ worker }}"]
      vars:
        script: |
          systemctl stop quorum-kube-certificates.timer
          {{ expire }}
          ! {{ kubectl }} get --raw=/version
      loop: "{{ groups.kube_control_plane }}"
      changed_when: true
      register: expired

    - name: Restart a kubelet with an expired certificate
      ansible.builtin.command:
        argv: ["{{ lab_command }}", exec, "{{ worker }}", --, sh, -ec, "{{ script }}"]
      vars:
        script: |
          echo '{{ expired.results[0].stdout }}' >/var/lib/kubelet/pki/kubelet-client-current.pem
          systemctl restart kubelet
      changed_when: true

    - name: Recover the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.certificates]

    - name: "O14: the API, the kubelet and the workload are back"
      ansible.builtin.command:
        argv: "{{ on_first + [script] }}"
      vars:
        script: |
          {{ kubectl }} get --raw=/api/v1/nodes/{{ worker }}/proxy/healthz
          {{ kubectl }} wait nodes,pods --all --for=condition=Ready --timeout=300s
      changed_when: false
      # When an API server loads its new client certificate, it closes its connections to the kubelets.
      retries: 6
      delay: 1

---
- name: Renew the certificates, and recover from their expiry
  hosts: localhost
  gather_facts: false
  vars:
    worker: "{{ groups.kube_node | first }}"
    served: "{{ lookup('ansible.builtin.file', 'steps/served.sh') }}"
    expire: "{{ lookup('ansible.builtin.file', 'steps/expire.sh') }}"
    on_first: ["{{ operate_lab }}", exec, "{{ groups.kube_control_plane | first }}", --, sh, -ec]
    kubectl: kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl
  tasks:
    - name: Get the served certificates and the processes
      ansible.builtin.command: &served
        argv: ["{{ operate_lab }}", exec, "{{ item }}", --, sh, -c, "{{ served }}"]
      loop: "{{ groups.all }}"
      changed_when: false
      register: before

    - name: Get the checksum of the controller's kubeconfig
      ansible.builtin.stat:
        path: "{{ kube_admin_kubeconfig }}"
      register: kubeconfig

    # The playbook starts the timers again. Until then, nothing approves what the kubelets request.
    - name: "O16: restart each kubelet with an expired serving certificate"
      ansible.builtin.command:
        argv: ["{{ operate_lab }}", exec, "{{ item }}", --, sh, -ec, "{{ script }}"]
      vars:
        script: |
          systemctl stop 'quorum-kube-certificates.time?'
          cd /var/lib/kubelet/pki
          { openssl x509 -in kubelet-server-current.pem -signkey kubelet-server-current.pem -days 0
            openssl pkey -in kubelet-server-current.pem; } >expired.pem
          ln -sf expired.pem kubelet-server-current.pem
          systemctl restart kubelet
      loop: "{{ groups.all }}"
      changed_when: true

    # Before 1.35, a restart of the kubelet makes its pods unready until their next probe.
    - name: Wait for the workload
      ansible.builtin.command:
        argv: "{{ on_first + [script] }}"
      vars:
        script: |
          sleep 10
          {{ kubectl }} wait pods --all --for=condition=Ready --timeout=300s
      changed_when: false

    - name: Start the load
      ansible.builtin.include_tasks: steps/load.yml

    - name: Renew all certificates
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.certificates, --extra-vars=kube_certificate_renew_all=true]

    - name: Verify the figures
      ansible.builtin.include_tasks: steps/figures.yml
      vars:
        step: the renewal
        restarts: [0, 0, 0]

    - name: "O15, O16: etcd, the control plane and the kubelets use new certificates"
      ansible.builtin.command: *served
      loop: "{{ groups.all }}"
      loop_control:
        index_var: index
      changed_when: false
      register: after
      failed_when: >-
        after.stdout_lines | difference(before.results[index].stdout_lines) | length
        != (5 if item in groups.kube_control_plane else 1)

    - name: Verify that the controller has a new kubeconfig
      ansible.builtin.stat:
        path: "{{ kube_admin_kubeconfig }}"
      register: renewed
      failed_when: renewed.stat.checksum == kubeconfig.stat.checksum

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
        argv: ["{{ operate_lab }}", exec, "{{ item }}", --, sh, -c, "{{ script }}", sh, "{{ worker }}"]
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
        argv: ["{{ operate_lab }}", exec, "{{ worker }}", --, sh, -ec, "{{ script }}"]
      vars:
        script: |
          echo '{{ expired.results[0].stdout }}' >/var/lib/kubelet/pki/kubelet-client-current.pem
          systemctl restart kubelet
      changed_when: true

    - name: Recover the cluster
      ansible.builtin.include_tasks: steps/run.yml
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

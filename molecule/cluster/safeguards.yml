---
# Destroys the cluster, so it is the last step.
- name: Test that faults do not spread, and that status shows them
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ playbook_dir }}/../lab/lab"
    common: ["-e@{{ playbook_dir }}/variables.json", "--limit=master-1,node-1"]
    proxy: 'http://user:s3cr3t%41$x"\y@127.0.0.1:9'
    wrong_runtime:
      container_runtime_verify_seconds: 5
      container_runtime_environment: {FTP_PROXY: "{{ proxy }}"}
      container_runtime_settings:
        plugins: {io.containerd.cri.v1.runtime: {containerd: {runtimes: {runc: {options: {BinaryName: /bin/false}}}}}}
  tasks:
    - name: Roll out a containerd that runs no container
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: "{{ [playbook_dir ~ '/container_runtime.yml', '-vvv', '--diff', '-e', wrong_runtime | to_json] + common }}"

    - name: Verify that only one node has changed, and that the password is not logged
      ansible.builtin.assert:
        that:
          - ran.stdout is search('a new pod does not start')
          - ran.stdout is search('new settings. rolled back')
          - ran.stdout is search('master-1 +. ok=.* failed=1')
          - ran.stdout is search('node-1 +. ok=.* changed=0 .* failed=0')
          - "'s3cr3t' not in ran.stdout + ran.stderr"
        fail_msg: "{{ ran.stdout[-5000:] }}"
        quiet: true

    - name: Roll out only the proxy
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        environment_only: {container_runtime_environment: "{{ wrong_runtime.container_runtime_environment }}"}
        arguments: "{{ [playbook_dir ~ '/container_runtime.yml', '-e', environment_only | to_json] + common }}"

    - name: Verify that containerd has the password, and other users do not
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-1, --, sh, -ec, "{{ script }}"]
      vars:
        script: |
          tr '\0' '\n' <"/proc/$(pidof containerd)/environ" | grep -Fx FTP_PROXY={{ proxy | quote }}
          ! { systemctl show containerd; runuser -u daemon -- grep -rs . /etc/containerd; } | grep s3cr3t
      changed_when: false

    - name: Restore the settings
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: "{{ [playbook_dir ~ '/container_runtime.yml'] + common }}"

    - name: Verify that the node has passed the test
      ansible.builtin.assert:
        that: ran.rc == 0 and ran.stdout is search('still does its job.*\\schanged. .master-1')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Create many faults
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-1, --, sh, -ec, "{{ lookup('ansible.builtin.file', 'steps/damage.sh') }}"]
      changed_when: true

    - name: Run status
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: "{{ ['quorum.kube.status', '-v', '-e', 'kube_network_policy=false'] + common }}"

    - name: Verify that status shows each fault
      ansible.builtin.assert:
        that: missing | length == 0
        fail_msg: "{{ missing }} in {{ ran.stdout }}"
        quiet: true
      vars:
        missing: "{{ expected | reject('in', ran.stdout) }}"
        expected:
          - the node node-1 is cordoned
          - does not enforce the NetworkPolicy default/deny
          - quorum-kube-network-policy on master-1 is inactive
          - kubelet on master-1 is inactive
          - kubelet on master-1 is disabled
          - containerd on master-1 is suspended
          - kube-controller-manager on master-1 is unhealthy
          - master-1 has no manifest in /etc/kubernetes/manifests for kube-scheduler
          - "missing or empty on master-1: /etc/kubernetes/pki/sa.pub"
          - /etc/haproxy/haproxy.cfg on master-1 has changed
          - the file system of /var/log on master-1 is 100% full
          - the next boot of master-1 enables swap
          - the certificate /etc/kubernetes/short.conf expires in

    - name: Stop all API servers, and wipe the first control plane node
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item }}", --, sh, -c, "{{ stop }}; {{ wipe if item == 'master-1' else 'true' }}"]
      vars:
        stop: systemctl stop kubelet; kill -KILL $(pidof kube-apiserver)
        # A blank host has a working containerd, which the download of the images needs.
        wipe: rm -r /etc/kubernetes /var/lib/quorum.kube/kubeadm.json; kill -CONT $(pidof containerd)
      loop: "{{ groups.kube_control_plane }}"
      changed_when: true

    - name: Run the playbook kubeadm
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: "{{ ['quorum.kube.kubeadm', '-e', stacked | to_json] + common }}"
        stacked:
          kube_etcd: stacked
          kubeadm_join_wait_seconds: 0
          kubeadm_cluster_configuration: {etcd: {local: {imageTag: "{{ hostvars['master-1'].etcd_version }}-0"}}}

    - name: Verify that it creates no cluster, and fails without an API server
      ansible.builtin.assert:
        that:
          - ran.rc != 0
          - ran.stdout is search('would create a second cluster. there are files of a node on node-1')
          - ran.stdout is search('node-1 has joined the cluster, but no API server is ready')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

---
- name: Verify that the cluster runs workloads
  hosts: localhost
  connection: local
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
    quorum.kube.schedule_info:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
      kubernetes_version: "{{ hostvars['master-1'].kube_version }}"
  vars:
    pod: "{{ lookup('ansible.builtin.file', 'steps/greedy.yml') | from_yaml }}"
  tasks:
    - name: Get the nodes
      kubernetes.core.k8s_info:
        kind: Node
      register: nodes

    - name: Verify that every host is a ready node
      ansible.builtin.assert:
        that:
          - nodes.resources | map(attribute='metadata.name') | sort == groups.all | sort
          - conditions | map(attribute='status') | unique == ['True']
        fail_msg: "{{ nodes.resources | map(attribute='metadata.name') | zip(conditions) | string }}"
        quiet: true
      vars:
        conditions: "{{ nodes.resources | map(attribute='status.conditions') | flatten | selectattr('type', 'equalto', 'Ready') }}"

    - name: Create a Deployment and a Service
      kubernetes.core.k8s:
        src: steps/web.yml
        wait: true
        wait_sleep: 1
        wait_timeout: 300

    - name: Get the prediction for an unschedulable pod
      quorum.kube.schedule_info:
        definition: "{{ pod }}"
      register: gate

    - name: Create the pod
      kubernetes.core.k8s:
        definition: "{{ pod }}"

    - name: Wait for the result of the scheduler
      kubernetes.core.k8s_info:
        kind: Pod
        name: "{{ pod.metadata.name }}"
        namespace: default
      register: pending
      until: pending.resources[0].status.conditions is defined
      retries: 120
      delay: 1

    - name: Verify that the gate predicted the exact message
      ansible.builtin.assert:
        that:
          - gate.results[0].schedulable == 'no'
          - pending.resources[0].status.phase == 'Pending'
          - gate.results[0].message == scheduler_message
        fail_msg: "the gate: {{ gate.results[0].message }}; the scheduler: {{ scheduler_message }}"
        quiet: true
      vars:
        scheduler_message: "{{ pending.resources[0].status.conditions | selectattr('type', 'equalto', 'PodScheduled') | map(attribute='message') | first }}"

    - name: Delete the pod
      kubernetes.core.k8s:
        definition: "{{ pod }}"
        state: absent

- name: Verify the Service on every host
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Test the node port
      ansible.builtin.uri:
        url: http://{{ ansible_host }}:30080/
        return_content: true
        use_proxy: false
      register: response
      until: response.content is search('^web-')
      retries: 120
      delay: 1

- name: Verify the protections of a node
  hosts: master-1
  gather_facts: false
  become: true
  tags: protections
  tasks:
    - name: Verify that the lock is private, and that super-admin.conf has moved
      ansible.builtin.shell:
        cmd: |
          set -ex
          test ! -e /run/lock/quorum.kube-kubeadm
          runuser -u daemon -- flock /run/quorum.kube/kubeadm.lock true && exit 1
          test ! -e /etc/kubernetes/super-admin.conf
      register: checks
      changed_when: false
      failed_when: checks.rc != 0 or 'super-admin' not in lookup('ansible.builtin.file', kubeadm_super_admin_kubeconfig)

- name: Verify which API server each kubelet uses
  hosts: all
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    local_server: "{{ ansible_host }}:6443"
    endpoint: "{{ site.name }}:{{ site.port }}"
  tasks:
    - name: Get the server URL of the kubelet
      ansible.builtin.command:
        argv: [kubectl, --kubeconfig=/etc/kubernetes/kubelet.conf, config, view, "--output=jsonpath={.clusters[0].cluster.server}"]
      changed_when: false
      register: server_url

    - name: "L13: control plane nodes use the local server, workers the endpoint"
      ansible.builtin.assert:
        that: server_url.stdout == 'https://' ~ (local_server if inventory_hostname in site.control_plane else endpoint)
        fail_msg: "{{ server_url.stdout }}"
        quiet: true

    - name: Verify that site has saved a backup on each control plane node and started its timer
      quorum.kube.internal.etcd_backup_info:
      register: backup
      failed_when: backup.problems != [] or backup.age_seconds is not defined
      when: inventory_hostname in site.control_plane

    - name: Git ignores the admin kubeconfig
      ansible.builtin.assert:
        that: rules | intersect(['*', '/' ~ site.kubeconfig | basename]) | length > 0
        quiet: true
      run_once: true
      vars:
        rules: "{{ lookup('file', site.kubeconfig | dirname ~ '/.gitignore').splitlines() }}"

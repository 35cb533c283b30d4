---
- name: The cluster runs what it is given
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
    - name: Read the nodes
      kubernetes.core.k8s_info:
        kind: Node
      register: nodes

    - name: Every host is a node, and every node is ready
      ansible.builtin.assert:
        that:
          - nodes.resources | map(attribute='metadata.name') | sort == groups['kube_control_plane'] + groups['kube_node']
          - conditions | map(attribute='status') | unique == ['True']
        fail_msg: "{{ nodes.resources | map(attribute='metadata.name') | zip(conditions) | string }}"
        quiet: true
      vars:
        conditions: "{{ nodes.resources | map(attribute='status.conditions') | flatten | selectattr('type', 'equalto', 'Ready') }}"

    - name: Run a Deployment behind a Service
      kubernetes.core.k8s:
        src: steps/web.yml
        wait: true
        wait_timeout: 60

    - name: Ask the gate about a pod that fits nowhere
      quorum.kube.schedule_info:
        definition: "{{ pod }}"
      register: gate

    - name: Give the pod to the cluster
      kubernetes.core.k8s:
        definition: "{{ pod }}"

    - name: Read what the scheduler says of it
      kubernetes.core.k8s_info:
        kind: Pod
        name: "{{ pod.metadata.name }}"
        namespace: default
      register: pending
      until: pending.resources[0].status.conditions is defined
      retries: 20
      delay: 1

    - name: The scheduler says the very sentence of the gate
      ansible.builtin.assert:
        that:
          - gate.results[0].schedulable == 'no'
          - pending.resources[0].status.phase == 'Pending'
          - gate.results[0].message == said
        fail_msg: "the gate: {{ gate.results[0].message }}; the scheduler: {{ said }}"
        quiet: true
      vars:
        said: "{{ pending.resources[0].status.conditions | selectattr('type', 'equalto', 'PodScheduled') | map(attribute='message') | first }}"

    - name: Take the pod away
      kubernetes.core.k8s:
        definition: "{{ pod }}"
        state: absent

- name: The Service answers on every host
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Ask the host itself for it
      ansible.builtin.uri:
        url: http://{{ ansible_host }}:30080/
        return_content: true
      register: answer
      until: answer.content is search('^web-')
      retries: 15
      delay: 1

- name: Every kubelet asks the API server that is meant for it
  hosts: all
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    own: "{{ ansible_host }}:6443"
    endpoint: "{{ site.name }}:{{ site.port }}"
  tasks:
    - name: Read where it asks
      ansible.builtin.command:
        argv: [kubectl, --kubeconfig=/etc/kubernetes/kubelet.conf, config, view, "--output=jsonpath={.clusters[0].cluster.server}"]
      changed_when: false
      register: asked

    - name: "L13: a master's kubelet asks the one on its own host, a worker's the endpoint"
      ansible.builtin.assert:
        that: asked.stdout == 'https://' ~ (own if inventory_hostname in site.control_plane else endpoint)
        fail_msg: "{{ asked.stdout }}"
        quiet: true

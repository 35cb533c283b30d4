---
# Writes a complete configuration for Prometheus into monitoring_dir. Run it after site, and after hosts have changed:
#   ansible-playbook monitoring/configure.yml
#   prometheus --config.file=monitoring/.generated/prometheus.yml
# It needs the collection kubernetes.core and the Python library kubernetes; see docs/install.md.
- name: Configure Prometheus
  hosts: localhost
  gather_facts: false
  vars:
    directory: "{{ monitoring_dir | default(playbook_dir ~ '/.generated') }}"
    local_proxies: "{{ cluster.external_lb_proxies | dict2items | selectattr('value') | map(attribute='key') }}"
    jobs:
      apiserver: {port: 6443, hosts: "{{ cluster.control_plane }}"}
      kube-controller-manager: {port: 10257, hosts: "{{ cluster.control_plane }}"}
      kube-scheduler: {port: 10259, hosts: "{{ cluster.control_plane }}"}
      hosts: {port: 10280, hosts: "{{ cluster.by_name | list }}"}
      etcd: {port: 10280, hosts: "{{ cluster.etcd_members | map(attribute='name') }}"}
      haproxy: {port: 10280, hosts: "{{ cluster.load_balancers if cluster.mode == 'keepalived' else local_proxies }}"}
      kube-proxy: {port: 10280, hosts: "{{ cluster.kubelets | map(attribute='name') }}"}
  tasks:
    - name: Load the topology
      ansible.builtin.set_fact:
        cluster: "{{ hostvars | quorum.kube.topology(groups) }}"

    - name: Fail unless the cluster exposes its metrics
      ansible.builtin.assert:
        that: cluster.expose_metrics
        fail_msg: "kube_expose_metrics: false (expected true; set it and kube_metrics_token, and run site)"
        quiet: true

    - name: Create the identity of Prometheus
      kubernetes.core.k8s:
        kubeconfig: "{{ cluster.kubeconfig }}"
        src: "{{ playbook_dir }}/rbac.yml"

    - name: Wait for its token
      kubernetes.core.k8s_info:
        kubeconfig: "{{ cluster.kubeconfig }}"
        kind: Secret
        namespace: kube-system
        name: metrics-reader
      register: secret
      until: secret.resources[0].data.token is defined
      retries: 30
      delay: 2
      no_log: true

    - name: Create the directory
      ansible.builtin.file:
        path: "{{ directory }}"
        state: directory
        mode: "0700"

    - name: Configure Git to ignore it
      ansible.builtin.copy:
        content: "*\n"
        dest: "{{ directory }}/.gitignore"
        mode: "0644"

    - name: Write the credentials
      ansible.builtin.copy:
        content: "{{ item.value }}"
        dest: "{{ directory }}/{{ item.key }}"
        mode: "0600"
      loop: "{{ credentials | dict2items }}"
      vars:
        credentials:
          ca.crt: "{{ secret.resources[0].data['ca.crt'] | b64decode }}"
          cluster.token: "{{ secret.resources[0].data.token | b64decode }}"
          hosts.token: "{{ hostvars[cluster.control_plane[0]].kube_metrics_token }}"
      diff: false
      no_log: true

    - name: Write the targets
      ansible.builtin.template:
        src: targets.json.j2
        dest: "{{ directory }}/targets-{{ item }}.json"
        mode: "0644"
      loop: "{{ jobs | list }}"

    - name: Copy the configuration and the alert rules
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ directory }}/"
        mode: "0644"
      loop: [prometheus.yml, alerts.yml]

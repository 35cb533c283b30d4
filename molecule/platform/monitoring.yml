---
- name: Monitor the cluster with the example's configuration
  hosts: localhost
  gather_facts: false
  module_defaults:
    ansible.builtin.uri: {use_proxy: false}
  vars:
    directory: "{{ lab_dir }}/prometheus"
    daemon: "{{ playbook_dir }}/steps/daemon.sh {{ directory }}"
    listen: 127.0.0.1:19090
    query_url: http://{{ listen }}/api/v1/query?query=
    victim: "{{ groups.kube_control_plane | last }}"
    on_victim: "{{ lab_command }} exec {{ victim }} --"
    rules: "{{ (lookup('ansible.builtin.file', directory ~ '/alerts.yml') | from_yaml).groups[0].rules }}"
  tasks:
    - name: Verify that no port serves metrics without a token
      ansible.builtin.uri:
        url: "{{ item.url | replace('HOST', hostvars[victim].ansible_host) }}"
        validate_certs: false
        status_code: "{{ item.status }}"
      loop:
        - {url: "http://HOST:10280/metrics/etcd", status: 401}
        - {url: "https://HOST:10257/metrics", status: 403}
        - {url: "https://HOST:10259/metrics", status: 403}
        - {url: "http://HOST:2381/metrics", status: -1}
        - {url: "http://HOST:8404/metrics", status: -1}
        - {url: "http://HOST:10249/metrics", status: -1}

    - name: Write the configuration
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: ["{{ lab_root }}/examples/platform/monitoring/configure.yml", "-emonitoring_dir={{ directory }}"]

    - name: Test the targets and the alerts
      block:
        - name: Start Prometheus
          ansible.builtin.command:
            cmd: >-
              {{ daemon }} prometheus --config.file={{ directory }}/prometheus.yml
              --storage.tsdb.path={{ directory }}/data --web.listen-address={{ listen }}
          changed_when: true

        # Five jobs on each control plane node, and two on each host.
        - name: Wait until every target is up
          ansible.builtin.uri:
            url: "{{ query_url }}up"
          register: targets
          until: >-
            targets.json.data.result | default([]) | map(attribute='value.1') | list
            == ['1'] * (5 * groups.kube_control_plane | length + 2 * groups.all | length)
          retries: 60
          delay: 5

        - name: Verify that each metric of the rules exists
          ansible.builtin.uri:
            url: "{{ query_url }}{{ item }}"
          loop: >-
            {{ rules | map(attribute='expr') | join(' ') | regex_findall('(?:etcd|haproxy|leader|quorum)_[a-z_]+') | unique }}
          register: metric
          until: metric.json.data.result | default([]) | length > 0
          retries: 30
          delay: 5

        - name: Wait until no alert is pending
          ansible.builtin.uri:
            url: "{{ query_url }}ALERTS"
          register: alerts
          until: alerts.json.data.result | default([0]) | length == 0
          retries: 30
          delay: 5

        - name: Stop an etcd member
          ansible.builtin.command:
            cmd: "{{ on_victim }} systemctl stop etcd"
          changed_when: true

        - name: Wait for the alert
          ansible.builtin.uri:
            url: "{{ query_url }}{{ 'ALERTS{alertstate=\"firing\",alertname=~\"Etcd.*\"}' | urlencode }}"
          register: alerts
          until: alerts.json.data.result | default([]) | length > 0
          retries: 60
          delay: 5

        - name: Verify that it names the member, and that the quorum holds
          ansible.builtin.assert:
            that:
              - alerts.json.data.result | map(attribute='metric.alertname') | list == ['EtcdMemberDown']
              - alerts.json.data.result[0].metric.host == victim
            fail_msg: "{{ alerts.json.data.result | to_json }}"
            quiet: true
      always:
        - name: Stop Prometheus, and start the member
          ansible.builtin.command:
            cmd: "{{ item }}"
          loop: ["{{ daemon }}", "{{ on_victim }} systemctl start etcd"]
          changed_when: true

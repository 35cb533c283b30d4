---
- name: Running cluster
  hosts: etcd
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    members: "{{ site.etcd_members }}"
    own: "{{ (members | selectattr('name', 'equalto', inventory_hostname) | first).address }}"
    endpoints: "{{ members | map(attribute='address') | map('regex_replace', '^(.*)$', 'https://\\1:2379') | list }}"
    credentials: "--cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/health.crt --key=/etc/etcd/pki/health.key"
  tasks:
    - name: Get the state of the cluster
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ members }}"
        member_name: "{{ inventory_hostname }}"
        wait: 20
      register: etcd

    - name: "E1 E3 E26: one cluster of three members, each with its own URLs and a name"
      ansible.builtin.assert:
        that:
          - etcd.members | map(attribute='name') == members | map(attribute='name') | sort
          - etcd.members | map(attribute='peer_urls') | flatten | sort == endpoints | map('replace', ':2379', ':2380') | sort
          - etcd.members | map(attribute='client_urls') | flatten | sort == endpoints | sort
          - etcd.members | map(attribute='status.version') | unique == [old_version]
          - "etcd.quorum == {'voters': 3, 'needed': 2, 'healthy': 3}"
          - etcd.member_state == 'member'
          - etcd.healthy
          - lookup('file', etcd_ca_dir ~ '/cluster-id') | trim == etcd.cluster_id

    - name: "E5: the initial cluster settings match the inventory"
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: set -o pipefail; tr '\0' '\n' < /proc/$(pgrep -x etcd)/environ | grep ^ETCD_ | sort
      register: environment_of_etcd
      changed_when: false
      failed_when: environment_of_etcd.stdout_lines != expected
      vars:
        expected:
          - ETCD_INITIAL_ADVERTISE_PEER_URLS=https://{{ own }}:2380
          - "ETCD_INITIAL_CLUSTER={{ members | map(attribute='name') | zip(members | map(attribute='address')) | map('join', '=https://')
             | map('regex_replace', '$', ':2380') | join(',') }}"
          - ETCD_INITIAL_CLUSTER_STATE=new
          - ETCD_INITIAL_CLUSTER_TOKEN={{ site.cluster_name }}

    - name: "E17: every member writes, and reads what the others wrote"
      ansible.builtin.shell:
        cmd: |
          set -e
          etcdctl {{ credentials }} --endpoints={{ endpoints[0] }} put /verify/{{ inventory_hostname }} one >/dev/null
          for endpoint in {{ endpoints | join(' ') }} https://127.0.0.1:2379; do
            test "$(etcdctl {{ credentials }} --endpoints=$endpoint get --print-value-only /verify/{{ inventory_hostname }})" = one
          done
      args:
        executable: /bin/bash
      changed_when: true

    - name: "E31: plain HTTP, clients without a valid certificate and data on the metrics port are rejected"
      ansible.builtin.shell:
        cmd: |
          umask 077; cd $(mktemp -d); status=0
          rejected() { if curl -sS --max-time 5 -o out "$@" 2>err; then echo "served: $*: $(head -c 200 out)"; status=1; fi; }
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout other.key -out other.crt -subj /CN=root -days 1 2>/dev/null
          for address in {{ own }} 127.0.0.1; do
            rejected http://$address:2379/version
            rejected -k https://$address:2379/version
            rejected -k --cert other.crt --key other.key https://$address:2379/version
          done
          rejected -k https://{{ own }}:2380/members
          rejected -k --cert other.crt --key other.key https://{{ own }}:2380/members
          rejected http://{{ own }}:2381/metrics
          rejected -f -d '{}' http://127.0.0.1:2381/v3/cluster/member/list
          curl -sSf --max-time 5 http://127.0.0.1:2381/health || status=1
          curl -sSf --max-time 5 -o out http://127.0.0.1:2381/metrics || status=1
          exit $status
        executable: /bin/bash
      register: refusals
      changed_when: false
      failed_when: refusals.rc != 0 or '"health":"true"' not in refusals.stdout

    - name: "E30: no member has the CA key, and only its owner can read each key"
      ansible.builtin.shell:
        cmd: |
          set -o pipefail
          ca_key=$(openssl x509 -in /etc/etcd/pki/ca.crt -noout -pubkey)
          grep -rlE 'PRIVATE KEY' /etc /root /home /opt/etcd /srv /tmp /var/lib/etcd /var/lib/quorum.kube /var/tmp 2>/dev/null | while read -r key; do
            grep -q ENCRYPTED "$key" && echo "$key is encrypted"
            test "$(openssl pkey -in "$key" -pubout 2>/dev/null)" = "$ca_key" && echo "$key is the CA key"
          done
          stat -c '%a %U %n' /var/lib/etcd /etc/etcd/pki/*.key /etc/kubernetes/etcd/*.key
        executable: /bin/bash
      register: keys
      changed_when: false
      failed_when: keys.stdout_lines != expected
      vars:
        expected:
          - 700 etcd /var/lib/etcd
          - 600 root /etc/etcd/pki/backup.key
          - 600 root /etc/etcd/pki/health.key
          - 600 etcd /etc/etcd/pki/peer.key
          - 600 etcd /etc/etcd/pki/server.key
          - 600 root /etc/kubernetes/etcd/client.key

    - name: "E33: the notifications that the API server's watch cache needs"
      ansible.builtin.command:
        argv: [pgrep, -fc, -x, "/usr/local/bin/etcd .*--(experimental-)?watch-progress-notify-interval=5s .*"]
      changed_when: false

    - name: Get the flags of each minor version
      quorum.kube.internal.etcd_host_info:
        version: "{{ item }}"
        members: [{name: alone, address: 127.0.0.1}]
        member_name: alone
        data_dir: /tmp/release/data
        settings:
          heartbeat_ms: 100
          election_ms: 1000
          quota_bytes: 2147483648
          snapshot_count: 10000
          compaction_mode: periodic
          compaction_retention: 8h
          watch_progress_seconds: 5
          log_level: info
          extra_flags:
            listen-client-urls: https://127.0.0.1:12379
            advertise-client-urls: https://127.0.0.1:12379
            listen-peer-urls: https://127.0.0.1:12380
            listen-metrics-urls: http://127.0.0.1:12381
      loop: "{{ [old_version, etcd_version] if inventory_hostname == 'master-1' else [] }}"
      register: versions

    - name: "E19: each minor version starts with its flags and without warnings"
      ansible.builtin.script:
        cmd: release.sh {{ item.item }} {{ item.flags | map('quote') | join(' ') }}
      loop: "{{ versions.results | default([]) }}"
      loop_control:
        label: "{{ item.item }}"
      changed_when: false

    - name: A real API server works with the client certificate
      ansible.builtin.script:
        cmd: apiserver.sh {{ lookup('pipe', playbook_dir ~ '/../../tests/assets/fetch kube-apiserver') | basename }} {{ endpoints | join(',') }}
      changed_when: false
      when: inventory_hostname == 'master-1'

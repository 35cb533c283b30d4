---
- name: Verify
  hosts: kube_control_plane
  gather_facts: false
  become: true
  vars:
    site: "{{ hostvars | quorum.kube.topology(groups) }}"
    pairs: "{{ site.hosts | items2dict('name', 'address') | dict2items('name', 'address') }}"
    address: "{{ (site.hosts | selectattr('name', 'equalto', inventory_hostname) | first).address }}"
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    # Known bad settings cut an idle stream after 20 to 50 s. The full test takes 600.
    silence_seconds: "{{ lookup('env', 'QUORUM_SILENCE_SECONDS') | default('70', true) }}"
    haproxy_backends: "{{ pairs | selectattr('name', 'in', site.control_plane) }}"
    haproxy_load_balancers: "{{ pairs | selectattr('name', 'in', site.load_balancers) }}"
  tasks:
    - name: "L1 L23: start an idle watch and a client that pings every 30 s"
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/silence.py"
          - "{{ lookup('pipe', lab ~ ' connection') | dirname }}/kubeconfig"
          - "{{ hostvars['master-1'].ansible_host }}"
          - "{{ site.port }}"
          - "{{ silence_seconds }}"
      delegate_to: localhost
      become: false
      run_once: true
      changed_when: false
      async: 900
      poll: 0
      register: silence

    - name: Disable IPv6 on one host
      ansible.builtin.command: sysctl net.ipv6.conf.all.disable_ipv6=1
      changed_when: true
      when: inventory_hostname == 'master-2'

    - name: All three API servers are ready, and an API server responds through both other load balancers
      quorum.kube.internal.haproxy_info:
        backends: [kube_api, other_balancers]
      register: balancer
      until: balancer.servers | selectattr('up') | selectattr('check_code', 'equalto', 200) | length == 5
      retries: 20
      delay: 1

    - name: The API responds through each load balancer with a certificate that its CA signed
      ansible.builtin.uri:
        url: https://{{ address }}:{{ site.port }}/readyz
        ca_path: /etc/kubernetes/pki/ca.crt

    - name: "K25: the pages on loopback show the state"
      ansible.builtin.uri:
        url: http://127.0.0.1:8404/{{ item }}
      loop: [healthz, readyz, metrics, ""]

    - name: No page is served on the network
      ansible.builtin.wait_for:
        host: "{{ address }}"
        port: 8404
        state: stopped
        timeout: 2

    - name: "L4: the connection is in the journal"
      ansible.builtin.command:
        cmd: journalctl -u haproxy -q --no-pager -o cat
      register: journal
      changed_when: false
      failed_when: journal.stdout is not search(address ~ ':[0-9]+ .*api_endpoint kube_api/master-[123]')

    - name: The checks of the other load balancers are not in the journal
      ansible.builtin.command:
        cmd: journalctl -u haproxy -q --no-pager -o cat --since -8s
      register: checks
      changed_when: false
      failed_when: >-
        checks.stdout is search('(' ~ haproxy_load_balancers | map(attribute='address') | difference([address]) | join('|') ~ '):[0-9]+ .*api_endpoint')

    - name: "L5: save the configuration's checksum and the process ID"
      ansible.builtin.shell:
        cmd: sha256sum /etc/haproxy/haproxy.cfg; systemctl show haproxy -p MainPID,ActiveEnterTimestampMonotonic
      register: before
      changed_when: false

    - name: "L5: a value that haproxy rejects never reaches the disk"
      vars:
        haproxy_bind_addresses: [no.such.host.invalid]
        haproxy_verify_ignore: [endpoint]  # so that each host tries it
      block:
        - name: Run the role with a wrong address
          ansible.builtin.include_role:
            name: quorum.kube.haproxy

        - name: Fail because it was accepted
          ansible.builtin.fail:
            msg: the role has accepted the address no.such.host.invalid
      rescue:
        - name: Verify that it was rejected by haproxy itself
          ansible.builtin.assert:
            that: ansible_failed_result.msg is search('validate')

    - name: "L2: the port of the local API server is rejected before anything changes"
      vars:
        haproxy_bind_port: 6443
      block:
        - name: Run the role with the port of the API server
          ansible.builtin.include_role:
            name: quorum.kube.haproxy

        - name: Fail because it was accepted
          ansible.builtin.fail:
            msg: the role has accepted the port 6443
      rescue:
        - name: Verify that it was rejected with the reason
          ansible.builtin.assert:
            that: ansible_failed_result.msg is search("local API server listens")

    - name: "L2: a port that another process holds is rejected with the process's name"
      vars:
        haproxy_bind_port: 22
      block:
        - name: Run the role with the port of sshd
          ansible.builtin.include_role:
            name: quorum.kube.haproxy

        - name: Fail because it was accepted
          ansible.builtin.fail:
            msg: the role has accepted the port 22
      rescue:
        - name: Verify that it was rejected with the process
          ansible.builtin.assert:
            that: ansible_failed_result.msg is search("sshd")

    - name: Verify that the rejected runs changed nothing
      ansible.builtin.shell:
        cmd: sha256sum /etc/haproxy/haproxy.cfg; systemctl show haproxy -p MainPID,ActiveEnterTimestampMonotonic
      register: after
      changed_when: false
      failed_when: after.stdout != before.stdout

    - name: Start a web server on a worker node
      ansible.builtin.command:
        cmd: systemd-run --quiet --unit=web python3 -m http.server 80 --directory /etc/ssl/certs
      delegate_to: node-1
      run_once: true
      changed_when: true

    - name: "L6 L7 L18: add an API server, both address families, a nonlocal address and the README's ports"
      ansible.builtin.include_role:
        name: quorum.kube.haproxy
      vars:
        haproxy_backends: "{{ pairs | selectattr('name', 'in', site.control_plane + ['node-2']) }}"
        haproxy_bind_addresses: ["::", "{{ site.address }}"]
        haproxy_bind_nonlocal: true
        readme: "{{ lookup('file', lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/roles/haproxy/README.md') }}"
        example: "{{ readme | regex_search('(?ms)^haproxy_extra_config:.*?(?=^```)') | from_yaml }}"
        haproxy_extra_config: "{{ example.haproxy_extra_config | replace('172.19.170', address.rpartition('.')[0]) }}"

    - name: Port 80 of each load balancer leads to the web server
      ansible.builtin.uri:
        url: http://{{ address }}/
      retries: 10
      delay: 1

    - name: Stop the web server
      ansible.builtin.systemd_service:
        name: web
        state: stopped
      delegate_to: node-1
      run_once: true

    - name: "L6: a reload has added the fourth server, which is down"
      quorum.kube.internal.service_config:
        name: haproxy
      register: reloaded
      failed_when: "'MainPID=' ~ reloaded.pid not in before.stdout_lines
        or haproxy_state.servers | selectattr('backend', 'equalto', 'kube_api') | rejectattr('up') | map(attribute='name') | list != ['node-2']"

    - name: "L7: the API responds on ::1"
      ansible.builtin.uri:
        url: https://[::1]:{{ site.port }}/readyz
        validate_certs: false
      when: inventory_hostname != 'master-2'

    - name: "L1 L23: both streams have survived the reloads"
      ansible.builtin.async_status:
        jid: "{{ silence.ansible_job_id }}"
      delegate_to: localhost
      become: false
      run_once: true
      register: lived
      until: lived.finished
      retries: 300
      delay: 3

    - name: "L11: an API server that requires a client certificate"
      when: inventory_hostname == 'master-3'
      block:
        - name: Disable anonymous requests
          ansible.builtin.replace:
            path: /etc/systemd/system/lab-apiserver.service
            regexp: --allow-privileged=true
            replace: --allow-privileged=true --anonymous-auth=false

        - name: Restart the API server
          ansible.builtin.systemd_service:
            name: lab-apiserver
            state: restarted
            daemon_reload: true

    - name: "L11: it returns 401 to the check, and 401 is not ready"
      quorum.kube.internal.haproxy_info:
        backends: [kube_api]
      register: rejected
      until: rejected.servers | selectattr('name', 'equalto', 'master-3') | rejectattr('up') | selectattr('check_code', 'equalto', 401) | length == 1
      retries: 15
      delay: 1

    - name: "L11: write a client certificate and its key into one file"
      ansible.builtin.copy:
        dest: /etc/haproxy/check.pem
        content: "{{ user['client-certificate-data'] | b64decode }}{{ user['client-key-data'] | b64decode }}"
        mode: "0600"
      diff: false
      vars:
        user: "{{ (lookup('file', lookup('pipe', lab ~ ' connection') | dirname ~ '/kubeconfig') | from_yaml).users[0].user }}"

    - name: "L11: use it in the health check"
      ansible.builtin.include_role:
        name: quorum.kube.haproxy
      vars:
        haproxy_check_client_pem: /etc/haproxy/check.pem

    - name: "L11: the same API server is ready, also through the other load balancers"
      quorum.kube.internal.haproxy_info:
        backends: [kube_api, other_balancers]
      register: shown
      until: shown.servers | selectattr('up') | selectattr('check_code', 'equalto', 200) | length == 5
      retries: 20
      delay: 1

    - name: Accept anonymous requests again  # noqa: command-instead-of-module
      ansible.builtin.shell:
        cmd: sed -i 's/ --anonymous-auth=false//' /etc/systemd/system/lab-apiserver.service; systemctl daemon-reload; systemctl restart lab-apiserver
      changed_when: true
      when: inventory_hostname == 'master-3'

    - name: Wait for that API server
      ansible.builtin.uri:
        url: https://{{ address }}:6443/readyz
        ca_path: /etc/kubernetes/pki/ca.crt
      retries: 60
      delay: 1

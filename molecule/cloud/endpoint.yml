---
# One run of site changes the mode, the address, the name, the port and the load balancer hosts at once.
- name: Change the API endpoint of the running cluster
  hosts: localhost
  gather_facts: false
  vars:
    vip: "{{ hostvars['node-1'].ansible_host | regex_replace('[0-9]+$', '100') }}"
    old_server: api.k8s.example.com:6443
    new_server: new.k8s.example.com:8443
    changed:
      - --inventory={{ playbook_dir }}/steps/load_balancers.yml
      - --extra-vars=kube_ha_mode=keepalived kube_ha_address={{ vip }} kube_ha_name=new.k8s.example.com
      - --extra-vars=kube_ha_port=8443
    # localhost comes last, because ansible-core 2.21 and 2.22 would keep its connection for the next items.
    clients:
      - {host: master-3, kubeconfig: /etc/kubernetes/admin.conf}
      - {host: node-2, kubeconfig: /etc/kubernetes/kubelet.conf}
      - {host: localhost, kubeconfig: "{{ kube_admin_kubeconfig }}"}
    stop_file: "{{ kube_admin_kubeconfig ~ '.stop' if item.host == 'localhost' else '/run/client.stop' }}"
  tasks:
    - name: Configure a scheduler to use the endpoint, so that the change must restart it
      ansible.builtin.replace:
        path: /etc/kubernetes/scheduler.conf
        regexp: "server: .*"
        replace: "server: https://{{ old_server }}"
      delegate_to: master-2
      become: true

    - name: Start the clients
      ansible.builtin.command:
        argv: [python3, "-", "{{ item.kubeconfig }}", "{{ stop_file }}"]
        stdin: "{{ lookup('ansible.builtin.file', 'steps/client.py') }}"
      delegate_to: "{{ item.host }}"
      become: "{{ item.host != 'localhost' }}"
      loop: "{{ clients }}"
      async: 1230
      poll: 0
      changed_when: false
      register: started

    - name: Run site with the new endpoint
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: "{{ ['quorum.kube.site'] + changed }}"

    - name: Stop the clients
      ansible.builtin.command:
        argv: [touch, "{{ stop_file }}"]
      changed_when: true
      delegate_to: "{{ item.host }}"
      become: "{{ item.host != 'localhost' }}"
      loop: "{{ clients }}"

    - name: Get the results of the clients
      ansible.builtin.async_status:
        jid: "{{ item.ansible_job_id }}"
      delegate_to: "{{ item.item.host }}"
      become: "{{ item.item.host != 'localhost' }}"
      loop: "{{ started.results }}"
      loop_control:
        label: "{{ item.item.host }}"
      register: ended
      until: ended is finished
      retries: 15
      delay: 1

    - name: Each client has used both endpoints, and no request has failed
      ansible.builtin.assert:
        that:
          - reports | map(attribute='responses') | map('length') == [2, 2, 2]
          - reports | map(attribute='failed') | flatten == []
        fail_msg: "{{ ran.stdout[-6000:] }} {{ reports }}"
        success_msg: "{{ reports | string }}"
      vars:
        reports: "{{ ended.results | map(attribute='stdout') | map('from_json') }}"

    - name: The hosts use only the new endpoint, and the old one is gone
      ansible.builtin.script:
        cmd: steps/moved.sh {{ old_server }} {{ new_server }} {{ vip }}
      delegate_to: "{{ item }}"
      become: true
      loop: [master-2, node-1, node-2]
      changed_when: false

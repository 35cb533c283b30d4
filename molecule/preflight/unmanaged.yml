---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Test hosts with unmanaged services
  hosts: localhost
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    versions: "{{ hostvars['node-1'] }}"
    consent: --extra-vars=kube_replace_unmanaged=haproxy,container_runtime
    runtime: ["{{ playbook_dir }}/../cluster/container_runtime.yml", --limit=node-1]
  tasks:
    - name: The haproxy of a package, with its unedited file, needs no consent
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        targets: [master-2]
        script: apt-get install --yes --no-install-recommends haproxy; systemctl start haproxy
        arguments: [quorum.kube.preflight, --limit=master-2]

    - name: Start a haproxy with a frontend, and a containerd with a runtime handler and a container of Docker's namespace
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item.key }}", --, bash, -ec, "{{ item.value }}"]
      changed_when: true
      loop: "{{ scripts | dict2items }}"
      vars:
        scripts:
          master-2: |
            printf 'frontend shop\n  bind 127.0.0.1:8080\n  http-request return status 200\n' >>/etc/haproxy/haproxy.cfg
            systemctl restart haproxy
          node-1: |
            apt-get install --yes --no-install-recommends runc
            install /opt/lab/programs/containerd-v{{ versions.container_runtime_version }}/{containerd*,ctr} /usr/bin/
            printf '[Service]\nType=notify\nExecStart=/usr/bin/containerd\nKillMode=process\n' >/lib/systemd/system/containerd.service
            mkdir -p /etc/containerd/conf.d
            printf 'version = 3\n[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.nvidia]\nruntime_type = "io.containerd.runc.v2"\n' |
              tee /etc/containerd/config.toml >/etc/containerd/conf.d/99-nvidia.toml
            systemctl daemon-reload; systemctl start containerd
            ctr --namespace moby images import --local /opt/lab/programs/images-v{{ versions.kube_version }}/web.tar
            cgroup-view exec ctr --namespace moby run --detach --null-io --net-host quorum.invalid/web:1 shop
          node-2: mkdir /etc/kubernetes; touch /etc/kubernetes/kubelet.conf

    - name: Verify that site names all three before any change
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        arguments: [quorum.kube.site]
        rejected: (?s)(?=.*lose frontend)(?=.*runtimes.nvidia)(?=.*node-2 +kube_bootstrap)

    - name: Verify that a playbook without preflight stops at the node of another tool
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        arguments: [quorum.kube.maintenance]
        rejected: node-2. the host has the files of a kubeadm that the collection has not run

    - name: Verify that the role alone stops, too
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        targets: [node-2]
        script: rm -r /etc/kubernetes
        arguments: "{{ runtime }}"
        rejected: would lose runtimes.nvidia

    - name: Replace containerd with consent
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        arguments: "{{ runtime + [consent] }}"

    - name: Verify that the imported handler and our settings are in effect, and replace haproxy with consent
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        targets: [node-1]
        script: |
          ! grep nvidia /etc/containerd/config.toml || exit 1
          containerd config dump >/run/effective
          grep -F runtimes.nvidia] /run/effective; grep -F runtimes.runc] /run/effective; grep "config_path.*certs.d'" /run/effective
        arguments: ["{{ playbook_dir }}/../haproxy/converge.yml", --limit=master-2, "{{ consent }}"]

    - name: Reset the hosts
      ansible.builtin.include_tasks: steps/expect.yml
      vars:
        arguments: [quorum.kube.reset, "--limit=master-2,node-1", --extra-vars=kube_reset_confirm=example kube_reset_images=true]

    - name: Verify that the frontend is back, and that the container has never stopped
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item.key }}", --, bash, -ec, "{{ item.value }}"]
      changed_when: false
      loop: "{{ scripts | dict2items }}"
      vars:
        scripts:
          master-2: exec 3<>/dev/tcp/127.0.0.1/8080
          node-1: exec 3<>/dev/tcp/127.0.0.1/8080; ctr --namespace moby tasks list | grep 'shop.*RUNNING'

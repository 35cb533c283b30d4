---
- name: Binaries
  ansible.builtin.import_playbook: ../etcd_restore/steps/programs.yml
  vars:
    etcd_versions: [3.5.33, 3.6.14, 3.7.3]

- name: Download server
  hosts: node-2
  gather_facts: false
  become: true
  tasks:
    # kube_mirrors cannot use hostvars.
    - name: Save the address of the mirror
      ansible.builtin.copy:
        content: "{{ hostvars[inventory_hostname].ansible_host }}"
        dest: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/mirror"
        mode: "0644"
      delegate_to: localhost
      become: false

    - name: Serve a complete and a truncated archive
      ansible.builtin.shell:
        cmd: |
          set -e -o pipefail
          mkdir -p /srv/etcd/{whole,cut}/{{ path }} /run/pack
          ln -sfn /opt/lab/programs/etcd-v3.6.14 /run/pack/{{ release }}
          cd /srv/etcd/whole/{{ path }}
          tar -C /run/pack -h -c {{ release }} | gzip -1 > {{ release }}.tar.gz
          sha256sum {{ release }}.tar.gz | tee SHA256SUMS > /srv/etcd/cut/{{ path }}/SHA256SUMS
          head -c 1000000 {{ release }}.tar.gz > /srv/etcd/cut/{{ path }}/{{ release }}.tar.gz
          systemd-run --quiet --unit=releases --working-directory=/srv/etcd python3 -m http.server 8080
        executable: /bin/bash
      changed_when: true
      vars:
        path: etcd-io/etcd/releases/download/v3.6.14
        release: etcd-v3.6.14-linux-amd64

- name: Invalid archives
  hosts: kube_control_plane
  gather_facts: false
  become: true
  tasks:
    - name: A forged archive fails the pinned checksum, a truncated one the listed checksum
      ansible.builtin.command:
        argv: >-
          {{ ['ansible-playbook', 'quorum.kube.etcd', '--extra-vars=@' ~ directory ~ '/etcd_restore/steps/values.yml']
          + ['--extra-vars=@' ~ directory ~ '/etcd_upgrade/steps/urls.yml', item]
          + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}
      delegate_to: localhost
      become: false
      run_once: true
      register: rejected
      changed_when: false
      failed_when: rejected.rc == 0 or (rejected.stdout ~ rejected.stderr) is not search('bytes have the checksum')
      loop: ["--extra-vars=etcd_archive_checksum=", "--extra-vars=etcd_release_directory=cut"]
      vars:
        directory: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule"

    - name: Nothing was installed or created
      ansible.builtin.shell:
        cmd: ls -d /usr/local/bin/etcd* /etc/etcd /var/lib/etcd
      register: left
      changed_when: false
      failed_when: left.stdout | length > 0

---
- name: The ways of running it
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    project: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
  tasks:
    - name: Make a folder
      ansible.builtin.tempfile:
        state: directory
      register: folder

    - name: "R3: Watch the endpoint while site runs again and again, with time enough for the answers of a busy machine"
      quorum.kube.endpoint_downtime:
        host: "{{ hostvars[groups.kube_control_plane[0]].kube_ha_address }}"
        port: 8443
        timeout: 5
        interval: 0.1
        seconds: 600
        stop_file: "{{ folder.path }}/site.over"  # noqa: jinja[spacing]
      async: 700
      poll: 0
      register: watch

    - name: Install the collection from a tarball that is built from this checkout
      ansible.builtin.shell:
        cmd: |
          set -eo pipefail
          mkdir source
          git -C {{ project | quote }} archive HEAD | tar -xC source
          ansible-galaxy collection build source --output-path .
          ansible-galaxy collection install quorum-kube-*.tar.gz -p installed --offline
        chdir: "{{ folder.path }}"
        executable: /bin/bash
      environment:
        ANSIBLE_COLLECTIONS_PATH: "{{ folder.path }}/installed"
      changed_when: true

    - name: "K7 N9: from there, --limit to a single host changes nothing on a finished site"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        prefix: [env, "ANSIBLE_COLLECTIONS_PATH={{ folder.path }}/installed"]
        arguments: [quorum.kube.site, --limit, "{{ item }}"]
        unchanged: true
      loop: [master-1, node-2]

    - name: Run one part alone
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site, --tags, haproxy]
        unchanged: true

    - name: No other part was run
      ansible.builtin.assert:
        that: parts == ['quorum.kube.haproxy']
        fail_msg: "{{ ran.stdout }}"
        quiet: true
      vars:
        started: "{{ ran.stdout_lines | select('match', 'TASK .quorum.kube') | reject('search', ' : Validating arguments') }}"
        parts: "{{ started | map('regex_replace', '^TASK .| : .*') | unique }}"

    - name: "R1: check mode as a user with a sudo password changes nothing, and tells no password with -vvv"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site, --check, --diff, -vvv]
        user: deploy
        unchanged: true

    - name: It told no secret
      ansible.builtin.assert:
        that:
          - ran.stdout is not search('PRIVATE KEY')
          - password not in ran.stdout + ran.stderr
        quiet: true
      vars:
        password: "{{ lookup('file', lookup('pipe', project ~ '/molecule/lab/lab connection') | dirname ~ '/deploy-password') | trim }}"
      no_log: true

    - name: End the watch
      ansible.builtin.file:
        path: "{{ folder.path }}/site.over"
        state: touch
        mode: "0600"

    - name: "R3: Every request was answered"
      ansible.builtin.async_status:
        jid: "{{ watch.ansible_job_id }}"
      register: watched
      until: watched.finished
      retries: 30
      delay: 1
      failed_when: watched.connections | default(0) < 50 or watched.failed_count > 0

    - name: Remove the folder
      ansible.builtin.file:
        path: "{{ folder.path }}"
        state: absent

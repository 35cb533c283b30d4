---
# Follows programs.yml. The lab has no internet, so the controller finds upstream's manifests in its cache.
- name: Stage the add-ons
  hosts: localhost
  gather_facts: false
  vars:
    fetch: "{{ lab_root }}/tests/assets/fetch"
    cache: "{{ lookup('env', 'XDG_CACHE_HOME') or lookup('env', 'HOME') ~ '/.cache' }}/quorum.kube/manifests"
  tasks:
    - name: Download or build their images
      ansible.builtin.command:
        argv: ["{{ fetch }}", "addon-images@{{ hostvars['master-1'].kube_version }}"]
      changed_when: false

    - name: Get the checksums of the manifests in their Go modules
      ansible.builtin.stat:
        path: "{{ lookup('ansible.builtin.pipe', fetch | quote ~ ' --copy ' ~ item.program) }}/manifests/{{ item.file }}"
        checksum_algorithm: sha256
      loop:
        - {program: local-path-provisioner, file: local-path-storage.yaml}
        - {program: metallb-speaker, file: metallb-native.yaml}
      register: manifests
      failed_when: not manifests.stat.exists

    - name: Create the cache
      ansible.builtin.file:
        path: "{{ cache }}"
        state: directory
        mode: "0700"

    - name: Copy each manifest into the cache, named after its checksum
      ansible.builtin.copy:
        src: "{{ item.path }}"
        dest: "{{ cache }}/{{ item.checksum }}.yaml"
        mode: "0600"
      loop: "{{ manifests.results | map(attribute='stat') }}"
      loop_control:
        label: "{{ item.path | basename }}"
      diff: false

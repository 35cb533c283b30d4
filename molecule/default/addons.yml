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

    - name: Get the manifests from their Go modules, with their checksums
      ansible.builtin.find:
        paths: "{{ lookup('ansible.builtin.pipe', fetch | quote ~ ' addon-manifests@' ~ hostvars['master-1'].kube_version) }}"
        patterns: [local-path-storage.yaml, metallb-native.yaml]
        recurse: true
        depth: 2
        get_checksum: true
        checksum_algorithm: sha256
      register: manifests
      failed_when: manifests.matched < 2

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
      loop: "{{ manifests.files }}"
      loop_control:
        label: "{{ item.path | basename }}"
      diff: false

---
# The hosts have no kubelet, so the manifest starts nothing. tests/kubernetes/test_backup.py has real Secrets.
- name: Save a snapshot with an encrypted Secret, and write an API server's manifest without keys
  ansible.builtin.shell:
    cmd: |
      set -e
      {{ etcdctl }} put /registry/secrets/default/password k8s:enc:secretbox:v1:key1:unreadable >/dev/null
      {{ etcdctl }} snapshot save /run/encrypted.db >/dev/null
      {{ etcdctl }} del /registry/secrets/default/password >/dev/null
      mkdir -p /etc/kubernetes/manifests
      echo {{ pod | to_json | quote }} >/etc/kubernetes/manifests/kube-apiserver.yaml
  vars:
    pod: {spec: {containers: [{command: [kube-apiserver, --v=1], volumeMounts: []}], volumes: []}}
  changed_when: true

- name: Download the snapshot
  ansible.builtin.fetch:
    src: /run/encrypted.db
    dest: "{{ scratch }}/encrypted.db"
    flat: true

# With that manifest, the host looks like a node of another tool.
- name: Run the restore
  ansible.builtin.command:
    argv: "{{ restore + ['--extra-vars=etcd_restore_snapshot=' ~ scratch ~ '/encrypted.db', '--extra-vars=kube_preflight_ignore=unmanaged-node'] }}"
  delegate_to: localhost
  become: false
  register: keyless
  changed_when: false
  failed_when: keyless.rc == 0 or 'no key named secretbox:key1' not in keyless.stdout ~ keyless.stderr

# This fails if the run has stopped the control plane.
- name: Remove the manifest and the staged data
  ansible.builtin.shell:
    cmd: set -e; rm /etc/kubernetes/manifests/kube-apiserver.yaml; rm -r /var/lib/etcd.restoring
  changed_when: true

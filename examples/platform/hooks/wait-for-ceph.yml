---
# A hook that waits up to 30 minutes until Rook Ceph is healthy. See docs/maintenance.md.
# It asks Ceph itself through Rook's toolbox, because the status of the CephCluster can be older than the drain.
- name: Wait for a healthy Ceph cluster
  ansible.builtin.command:
    cmd: "{{ kube_hook.kubectl }} --namespace=rook-ceph exec deployment/rook-ceph-tools -- ceph health --connect-timeout=10"
  delegate_to: "{{ kube_hook.control_plane_host }}"
  register: ceph_health
  changed_when: false
  until: ceph_health.stdout | default('') is match('HEALTH_OK')
  retries: 180
  delay: 10

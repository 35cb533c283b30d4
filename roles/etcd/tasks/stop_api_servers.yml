---
# The kubelet stops a static pod when its manifest disappears.
- name: Move the static pod manifests of the control plane aside
  ansible.builtin.shell:
    cmd: |
      set -e
      stopped=/etc/kubernetes/quorum.kube.stopped
      mkdir -p -m 700 $stopped
      for name in kube-scheduler kube-controller-manager kube-apiserver; do
        if [ -f /etc/kubernetes/manifests/$name.yaml ]; then mv -v /etc/kubernetes/manifests/$name.yaml $stopped/; fi
      done
      grep -o 'secure-port=[0-9]*' $stopped/kube-apiserver.yaml || true
  register: __etcd_result
  changed_when: "'kube-' in __etcd_result.stdout"

- name: Wait for the API server to stop
  ansible.builtin.wait_for:
    port: "{{ __etcd_result.stdout | regex_search('(?<=secure-port=)[0-9]+') or 6443 }}"
    state: stopped
    timeout: 180
  when: __etcd_result.stdout | length > 0

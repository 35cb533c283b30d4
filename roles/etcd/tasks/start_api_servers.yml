---
- name: Restore the static pod manifests of the control plane
  ansible.builtin.shell:
    cmd: |
      set -e
      stopped=/etc/kubernetes/quorum.kube.stopped
      for name in kube-apiserver kube-controller-manager kube-scheduler; do
        if [ -f $stopped/$name.yaml ]; then mv -v $stopped/$name.yaml /etc/kubernetes/manifests/; fi
      done
      rmdir $stopped 2>/dev/null || true
      grep -o 'secure-port=[0-9]*' /etc/kubernetes/manifests/kube-apiserver.yaml || true
  register: __etcd_result
  changed_when: "'kube-' in __etcd_result.stdout"

- name: Wait for the API server to listen
  ansible.builtin.wait_for:
    port: "{{ __etcd_result.stdout | regex_search('(?<=secure-port=)[0-9]+') or 6443 }}"
    timeout: 300
  when: __etcd_result.stdout | length > 0

---
- name: Say what is half done
  ansible.builtin.debug:
    msg: "{{ kubeadm_hostname }} {{ kubeadm_state.text }}"
  when: kubeadm_state.stage == 'half'

- name: Make the cluster on its first control plane
  quorum.kube.kubeadm:
    action: init
    documents: "{{ __kubeadm_settings | quorum.kube.kubeadm_config('init') }}"
    cluster_name: "{{ kubeadm_cluster_name }}"
    endpoint: "{{ kubeadm_endpoint }}"
    endpoint_port: "{{ kubeadm_endpoint_port }}"
    endpoint_required: "{{ kubeadm_endpoint_required }}"
    ignored_errors: "{{ kubeadm_ignore_preflight_errors }}"
    bin_dir: "{{ __kubeadm_bin_dir }}"
    timeout: "{{ kubeadm_timeout_seconds }}"
  register: kubeadm_made

---
- name: Join through a control plane, and take the admission back in any case
  block:
    - name: Ask for admission
      quorum.kube.kubeadm_join_credentials:
        name: "{{ kubeadm_node_name }}"
        control_plane: "{{ __kubeadm_serves }}"
        forget_node: "{{ kubeadm_state.stage == 'half' }}"
        bin_dir: "{{ __kubeadm_bin_dir }}"
      delegate_to: "{{ kubeadm_state.through }}"
      register: __kubeadm_admission
      changed_when: false
      failed_when: false
      no_log: true

    - name: See that it was given
      ansible.builtin.assert:
        that: __kubeadm_admission.token is defined
        fail_msg: "{{ kubeadm_state.through }} gives {{ kubeadm_hostname }} no admission: {{ __kubeadm_admission.msg | default('no reason told') }}"
        quiet: true

    - name: Become a member
      quorum.kube.kubeadm:
        action: join
        documents: "{{ __kubeadm_settings | quorum.kube.kubeadm_config('control_plane' if __kubeadm_serves else 'worker') }}"
        authority: "{{ __kubeadm_admission.authority }}"
        token: "{{ __kubeadm_admission.token }}"
        shared_files: "{{ __kubeadm_admission.files }}"
        cluster_name: "{{ kubeadm_cluster_name }}"
        endpoint: "{{ kubeadm_endpoint }}"
        endpoint_port: "{{ kubeadm_endpoint_port }}"
        ignored_errors: "{{ kubeadm_ignore_preflight_errors }}"
        pod_network: "{{ __kubeadm_pod_network }}"
        bin_dir: "{{ __kubeadm_bin_dir }}"
        timeout: "{{ kubeadm_timeout_seconds }}"
      throttle: "{{ 1 if __kubeadm_serves else 0 }}"
      register: kubeadm_made

  always:
    - name: Take the admission back
      quorum.kube.kubeadm_join_credentials:
        name: "{{ kubeadm_node_name }}"
        state: absent
        bin_dir: "{{ __kubeadm_bin_dir }}"
      delegate_to: "{{ kubeadm_state.through }}"
      changed_when: false
      failed_when: false
      ignore_unreachable: true
      register: __kubeadm_taken_back

    - name: Tell that the admission could not be taken back
      ansible.builtin.debug:
        msg: >-
          {{ kubeadm_hostname }}: its token is still good, and ends within 30 minutes by itself, because {{ kubeadm_state.through }} has not taken it back:
          {{ __kubeadm_taken_back.msg }}
      when: __kubeadm_taken_back.msg is defined

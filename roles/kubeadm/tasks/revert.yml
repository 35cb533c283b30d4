---
- name: Take back what kubeadm has made
  quorum.kube.kubeadm:
    action: take_back
    cri_socket: "{{ kubeadm_cri_socket }}"
    pod_network: "{{ __kubeadm_pod_network }}"
    bin_dir: "{{ __kubeadm_bin_dir }}"
  throttle: "{{ 1 if __kubeadm_own_etcd in __kubeadm_left.stdout_lines else 0 }}"

- name: Stop the services
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: >-
    {{ ([__kubeadm_routes_service] if __kubeadm_routes_unit in __kubeadm_left.stdout_lines else [])
       + (['kubelet'] if __kubeadm_drop_in in __kubeadm_left.stdout_lines else []) }}

- name: Hold the packages no longer
  ansible.builtin.command:
    argv: "{{ ['apt-mark', 'unhold'] + __kubeadm_programs }}"
  changed_when: true
  when: "[__kubeadm_packages_folder, __kubeadm_debian] is subset(__kubeadm_left.stdout_lines)"

- name: Read which packages this role has brought
  quorum.kube.package_record:
    path: "{{ __kubeadm_packages_folder }}"
    state: absent
  register: __kubeadm_brought_packages

- name: Remove these packages
  ansible.builtin.package:
    name: "{{ __kubeadm_brought_packages.packages }}"
    state: absent
    purge: "{{ true if __kubeadm_brought_packages.apt else omit }}"
  when: __kubeadm_brought_packages.packages | length > 0

- name: Remove what this role and kubeadm have written, and folders in which nobody else has files
  quorum.kube.remove_files:
    files: "{{ __kubeadm_own_files + ([] if kubeadm_source == 'packages' else __kubeadm_own_programs) }}"
    directories: "{{ __kubeadm_folders }}"

- name: Let systemd read its settings
  ansible.builtin.systemd_service:
    daemon_reload: true

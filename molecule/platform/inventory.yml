---
# What differs from the example in the lab. The host variables outrank the example's and the lab's.
all:
  vars:
    kube_admin_kubeconfig: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/admin.conf"
    kubeadm_super_admin_kubeconfig: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/super-admin.conf"
    etcd_ca_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/etcd-ca"
  hosts:
    master-[1:3]: &lab
      platform_addresses: "{{ lab_prefix }}.220-{{ lab_prefix }}.229"
      platform_addons_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/addons"
      lab_prefix: "{{ kube_ha_address.rpartition('.')[0] }}"
      # The lab's archives, and those of the add-ons. Control plane nodes run only MetalLB's speaker.
      container_runtime_image_archives:
        - "{{ kube_source_dir }}/images-v{{ kube_version }}/kube-proxy.tar"
        - "{{ kube_source_dir }}/images-v{{ kube_version }}/{{ '*' if 'kube_control_plane' in group_names else '[!ek]*' }}.tar"
        - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/{{ '*' if 'kube_node' in group_names else 'metallb-speaker' }}.tar"
    node-[1:2]: *lab

---
# What differs from the example in the lab. The host variables outrank the example's and the lab's.
all:
  vars:
    lab_prefix: "{{ kube_ha_address.rpartition('.')[0] }}"

    kube_network: routed  # The other scenarios have vxlan.
    kube_expose_metrics: true
    kube_metrics_token: the-token-of-the-lab-0123456789
    kube_backup_repository: s3:http://{{ lab_prefix }}.202:8000/backups/example
    kube_backup_repository_password: a password of the lab
    kube_backup_repository_env: {AWS_ACCESS_KEY_ID: lab-access-key, AWS_SECRET_ACCESS_KEY: lab-secret-key}
  hosts:
    master-[1:3]: &lab
      platform_addresses: "{{ lab_prefix }}.220-{{ lab_prefix }}.229"
      # The lab's archives, and those of the add-ons. Control plane nodes run only MetalLB's speaker, and local-path.
      container_runtime_image_archives:
        - "{{ kube_source_dir }}/images-v{{ kube_version }}/kube-proxy.tar"
        - "{{ kube_source_dir }}/images-v{{ kube_version }}/{{ '[!e]*' if 'kube_control_plane' in group_names else '[!ek]*' }}.tar"
        - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/{{ '*' if 'kube_node' in group_names else 'metallb-speaker' }}.tar"
        - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/busybox.tar"
        - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/local-path-provisioner.tar"
    node-[1:2]: *lab
kube_node:
  vars:
    kube_volume_repository: s3:http://{{ lab_prefix }}.202:8000/volumes/example
    kube_volume_repository_env: {AWS_ACCESS_KEY_ID: worker-access-key, AWS_SECRET_ACCESS_KEY: worker-secret-key}

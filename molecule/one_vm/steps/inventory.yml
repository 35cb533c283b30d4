---
# The lab's archives, and those of the example's add-ons and of its web.yml. Every host runs pods.
all:
  vars:
    container_runtime_image_archives:
      - "{{ kube_source_dir }}/images-v{{ kube_version }}/kube-proxy.tar"
      - "{{ kube_source_dir }}/images-v{{ kube_version }}/{{ '[!e]*' if 'kube_control_plane' in group_names else '[!ek]*' }}.tar"
      - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/busybox.tar"
      - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/local-path-provisioner.tar"
      - "{{ kube_source_dir }}/addon-images-v{{ kube_version }}/traefik.tar"

---
- name: Write the files of the parts, each accepted by its program
  quorum.kube.config_files:
    files: "{{ __external_lb_wanted | map('extract', __external_lb_files) | flatten }}"

- name: Run what stands in them
  quorum.kube.service_config:
    name: quorum-kube-lb-{{ item }}.service
    apply: restart
    files: "{{ __external_lb_files[item] | map(attribute='path') }}"
  loop: "{{ __external_lb_wanted }}"

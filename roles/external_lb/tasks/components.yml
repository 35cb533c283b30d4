---
- name: Get the required changes
  ansible.builtin.import_tasks: inspect.yml

- name: Install nftables
  ansible.builtin.include_tasks: install.yml
  when: __external_lb_host.install_nft

- name: Configure the firewall for the provider's health checks
  when: __external_lb_host.health_checked and __external_lb_host.firewalls | length > 0
  block:
    - name: Warn about firewalls that can block health checks
      ansible.builtin.debug:
        msg: >-
          {{ external_lb_hostname }} has a firewall ({{ __external_lb_host.firewalls | join(', ') }}).
          {{ 'The role opens' if external_lb_firewall_managed | bool else 'You must open' }} port
          {{ external_lb_health_check_port }} for health checks from {{ external_lb_health_check_ranges | join(', ') }}.

    - name: Enable the health checks in firewalld
      ansible.posix.firewalld:
        rich_rule: "{{ item }}"
        state: enabled
        permanent: true
        immediate: true
      loop: "{{ __external_lb_host.firewalld_rules }}"
      when: external_lb_firewall_managed | bool and 'firewalld' in __external_lb_host.firewalls

- name: Configure and start the components
  quorum.kube.internal.service_config:
    name: quorum-kube-lb-{{ item }}.service
    config: "{{ __external_lb_files[item] }}"
    files: "{{ __external_lb_files[item] | map(attribute='path') }}"
    apply: restart
  loop: "{{ __external_lb_host.components }}"

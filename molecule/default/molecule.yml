---
# The roles hosts, ssh_trust, haproxy, keepalived and external_lb, with the lab's API servers and no kubelet.
# Plain `molecule test` runs this scenario. The others use its steps/, and addons, create, destroy, programs, values and workloads.yml.
ansible:
  playbooks:
    verify: preflight.yml
    side_effect: port.yml
scenario:
  test_sequence:
    - destroy
    - create
    - verify preflight.yml
    - prepare
    - check
    - converge
    - idempotence
    - verify hosts/verify.yml
    - verify ssh_trust/verify.yml
    - side_effect ssh_trust/rotate.yml
    - side_effect ssh_trust/revoke.yml
    - verify keepalived/verify.yml
    - verify failover/verify.yml
    - verify haproxy/verify.yml
    - side_effect port.yml
    - side_effect uninstall.yml
    - side_effect external/prepare.yml
    - side_effect external/local_address.yml
    - side_effect external/redirect.yml
    - side_effect external/hosts_name.yml
    - destroy

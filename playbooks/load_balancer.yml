---
# Sets up the API endpoint: haproxy and keepalived (private cloud), or an external load balancer (public cloud).
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: load_balancer}

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml

- name: Set up haproxy
  ansible.builtin.import_playbook: plays/haproxy.yml

- name: Set up keepalived
  ansible.builtin.import_playbook: plays/keepalived.yml

- name: Set up access to the external load balancer
  ansible.builtin.import_playbook: plays/external_lb.yml

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml

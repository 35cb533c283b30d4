---
# Creates clusters/`cluster`.yml with Kubernetes `version`, and tests its network.
- name: Select the cluster
  ansible.builtin.include_tasks: select.yml

- name: Run site
  ansible.builtin.include_tasks: ../../operate/steps/run.yml
  vars:
    arguments: [quorum.kube.site]

- name: Verify the status
  ansible.builtin.include_tasks: ../../adopt/steps/healthy.yml

- name: Test both families
  ansible.builtin.command: "{{ dual_network }} deploy reach"
  changed_when: true

- name: Verify that site has nothing more to do
  ansible.builtin.include_tasks: unchanged.yml

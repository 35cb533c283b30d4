---
# An image for AWX and ansible-navigator, with the collection of this clone. See docs/install.md.
version: 3
images:
  base_image:
    name: quay.io/fedora/fedora:latest
dependencies:
  python_interpreter:
    package_system: python3.14
    python_path: /usr/bin/python3.14
  ansible_core:
    package_pip: ansible-core~=2.22.0
  ansible_runner:
    package_pip: ansible-runner
  galaxy:
    collections:
      - name: ./collection
        type: dir
  python:
    - cel-expr-python>=0.1.4,<0.2
  system:
    - openssh-clients
# Only these parts, because a clone can also hold the keys of a cluster.
additional_build_files:
  - {src: ../galaxy.yml, dest: collection}
  - {src: ../LICENSE, dest: collection}
  - {src: ../README.md, dest: collection}
  - {src: ../meta, dest: collection/meta}
  - {src: ../playbooks, dest: collection/playbooks}
  - {src: ../plugins, dest: collection/plugins}
  - {src: ../roles, dest: collection/roles}

---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Directory of the bundle. A change affects only what a playbook does.
offline_bundle_dir: ""

# Whether the directory is on the host instead of the Ansible controller. A change affects only what a playbook does.
offline_bundle_remote: false

# Kubernetes versions whose images are needed. A change affects only what a playbook does.
offline_bundle_versions: []

# Fields of kubeadm's ClusterConfiguration that select images, such as imageRepository. A change affects only what a
# playbook does.
offline_bundle_cluster_configuration: {}

# The images, manifests and packages that the cluster needs, and metrics_server. The playbook sets it. A change affects
# only what a playbook does.
offline_bundle_required:
  images: []
  packages: []

# More images, such as those of the pod network, each as REGISTRY/NAME:TAG. A change affects only what a playbook does.
offline_bundle_extra_images: []

# Whether the bundle contains packages. Set it to false if the hosts have a package mirror. A change affects only what a
# playbook does.
offline_bundle_with_packages: true

# More packages to download with their dependencies. No role installs them. A change affects only what a playbook does.
offline_bundle_extra_packages: []

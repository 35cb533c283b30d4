---
argument_specs:
  main:
    short_description: Set up an offline bundle on a host
    description:
      - Copies and verifies the images and packages of a bundle, and adds the packages as an apt source.
      - Sets C(offline_bundle_archives) to the paths of the images. Does nothing without a bundle.
      - The other entry points also read these options.
    options:
      offline_bundle_dir:
        description: Directory of the bundle. A change affects only what a playbook does.
        type: str
        default: ""
      offline_bundle_remote:
        description: Whether the directory is on the host instead of the Ansible controller.
          A change affects only what a playbook does.
        type: bool
        default: false
      offline_bundle_versions:
        description: Kubernetes versions whose images are needed. A change affects only what a playbook does.
        type: list
        elements: str
        default: []
  download:
    short_description: Download the images and packages of a bundle
    description: Runs on the controller. The kubeadm of each version lists the images.
    options:
      offline_bundle_cluster_configuration:
        description: Fields of kubeadm's ClusterConfiguration that select images, such as imageRepository.
          A change affects only what a playbook does.
        type: dict
        default: {}
      offline_bundle_required:
        description: The C(images), C(manifests) and C(packages) that the cluster needs, and C(metrics_server). The playbook sets it.
          A change affects only what a playbook does.
        type: dict
        default: {images: [], packages: []}
      offline_bundle_extra_images:
        description: More images, such as those of the pod network, each as REGISTRY/NAME:TAG.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      offline_bundle_with_packages:
        description: Whether the bundle contains packages. Set it to false if the hosts have a package mirror.
          A change affects only what a playbook does.
        type: bool
        default: true
      offline_bundle_extra_packages:
        description: More packages to download with their dependencies. No role installs them.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
  uninstall:
    short_description: Remove an offline bundle from a host
    description: Removes the copied files and the apt source. Installed packages and imported images stay.

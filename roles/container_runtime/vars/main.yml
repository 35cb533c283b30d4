---
__container_runtime_bin_dir: "{{ '/usr/bin' if container_runtime_source == 'packages' else '/usr/local/bin' }}"
__container_runtime_programs: [containerd, containerd-shim-runc-v2, ctr]
__container_runtime_architectures: {x86_64: amd64, aarch64: arm64, ppc64le: ppc64le, riscv64: riscv64, s390x: s390x}

__container_runtime_config: /etc/containerd/config.toml
__container_runtime_before: "{{ __container_runtime_config }}.before-quorum.kube"
__container_runtime_unit: /etc/systemd/system/containerd.service
__container_runtime_drop_in: /etc/systemd/system/containerd.service.d/quorum-kube.conf
__container_runtime_requirements: 90-quorum-kube-container_runtime
__container_runtime_folder: /var/lib/quorum.kube/container_runtime
__container_runtime_brought: /var/lib/quorum.kube/container_runtime-release
__container_runtime_record: /var/lib/quorum.kube/containerd.taken
__container_runtime_packages_folder: "{{ __container_runtime_folder }}/packages"

# What kubeadm's preflight asks for beside the host's own forwarding.
__container_runtime_ipv6_settings:
  net.ipv6.conf.all.forwarding: 1
  net.ipv6.conf.default.forwarding: 1

# What the host is asked.
__container_runtime_asked:
  - "{{ __container_runtime_config }}"
  - "{{ __container_runtime_drop_in }}"
  - "{{ __container_runtime_packages_folder }}/{{ container_runtime_package }}"
__container_runtime_kept: "{{ __container_runtime_found.paths == [__container_runtime_config] }}"

# The first releases that know version 1.2 of the specification, which containerd 2 writes, or pass over its number.
__container_runtime_oldest: {crun: 1.14.3, runc: 1.0.0}

__container_runtime_installed: "{{ __container_runtime_found.programs.values() | unique | list == [container_runtime_version] }}"
__container_runtime_plugins_installed: "{{ __container_runtime_found.plugins.values() | unique | list == [container_runtime_cni_version] }}"
__container_runtime_usable: "{{ __container_runtime_found.programs.containerd | length > 0 or not ansible_check_mode }}"

# The packages that bring what is not there yet. A vendor's containerd holds runc and refuses the distribution's, or needs it and brings it along.
__container_runtime_vendor: "{{ container_runtime_source == 'packages' }}"
__container_runtime_packages: >-
  {{ ([] if __container_runtime_found.oci_runtime or (__container_runtime_vendor and container_runtime_oci_runtime == 'runc')
      else [container_runtime_oci_runtime])
     + ([container_runtime_package] if __container_runtime_vendor and not __container_runtime_found.programs.containerd else [])
     + ([container_runtime_cni_package] if __container_runtime_vendor and '' in __container_runtime_found.plugins.values() else []) }}

# By what uninstall knows a host of this role's.
__container_runtime_own_traces: ["{{ __container_runtime_drop_in }}", "{{ __container_runtime_before }}", "{{ __container_runtime_packages_folder }}"]

# What of it is this role's to remove, where no package has brought it.
__container_runtime_own_programs: >-
  {{ [] if container_runtime_source == 'packages' else
     [__container_runtime_unit] + __container_runtime_programs | map('regex_replace', '^', __container_runtime_bin_dir ~ '/')
     + container_runtime_cni_plugins | map('regex_replace', '^', container_runtime_cni_bin_dir ~ '/') }}

# The releases that are installed where packages do not bring them.
__container_runtime_wanted: >-
  {{ [] if __container_runtime_vendor else
     ([] if __container_runtime_installed else ['containerd']) + ([] if __container_runtime_plugins_installed else ['cni-plugins']) }}
__container_runtime_on_host: "{{ container_runtime_source == 'local' and container_runtime_source_remote | bool }}"
__container_runtime_from: "{{ container_runtime_source_dir if __container_runtime_on_host else __container_runtime_brought }}"

# Each as a folder (local), or as the archive that its project publishes with a file of its checksum.
__container_runtime_architecture: "{{ __container_runtime_architectures[__container_runtime_found.machine] }}"
__container_runtime_folders:
  containerd: "containerd-v{{ container_runtime_version }}"
  cni-plugins: "cni-plugins-v{{ container_runtime_cni_version }}"
__container_runtime_archives:
  containerd: "containerd-{{ container_runtime_version }}-linux-{{ __container_runtime_architecture }}.tar.gz"
  cni-plugins: "cni-plugins-linux-{{ __container_runtime_architecture }}-v{{ container_runtime_cni_version }}.tgz"
__container_runtime_files: "{{ __container_runtime_folders if container_runtime_source == 'local' else __container_runtime_archives }}"
__container_runtime_urls:
  containerd: "{{ container_runtime_url }}/v{{ container_runtime_version }}/{{ __container_runtime_archives.containerd }}"
  cni-plugins: "{{ container_runtime_cni_url }}/v{{ container_runtime_cni_version }}/{{ __container_runtime_archives['cni-plugins'] }}"
__container_runtime_sums: {containerd: sha256sum, cni-plugins: sha256}
__container_runtime_releases:
  containerd:
    source: "{{ __container_runtime_from }}/{{ __container_runtime_files.containerd }}"
    binaries: "{{ __container_runtime_programs | map('regex_replace', '^', '' if container_runtime_source == 'local' else 'bin/') }}"
    dest: "{{ __container_runtime_bin_dir }}"
  cni-plugins:
    source: "{{ __container_runtime_from }}/{{ __container_runtime_files['cni-plugins'] }}"
    binaries: "{{ container_runtime_cni_plugins }}"
    dest: "{{ container_runtime_cni_bin_dir }}"

__container_runtime_runc_options: "{{ {'SystemdCgroup': container_runtime_systemd_cgroup | bool}
  | combine({} if container_runtime_oci_runtime == 'runc' else {'BinaryName': container_runtime_oci_runtime}) }}"
__container_runtime_base:
  version: 3
  plugins:
    io.containerd.cri.v1.images:
      pinned_images:
        sandbox: "{{ container_runtime_sandbox_image }}"
      registry:
        config_path: /etc/containerd/certs.d
    io.containerd.cri.v1.runtime:
      cni:
        bin_dirs: ["{{ container_runtime_cni_bin_dir }}"]
        conf_dir: /etc/cni/net.d
      containerd:
        default_runtime_name: runc
        runtimes:
          runc:
            runtime_type: io.containerd.runc.v2
            options: "{{ __container_runtime_runc_options }}"

---
# The edits of test_edits.py, in their order. Those that take effect stay.
#
# variables   by host or `all`, merged into what the inventory has
# groups      more hosts for a group
# damage      by host, a script that runs before site; `cleanup` runs afterward
# refused     a part of the error. The run fails, and no file or process has changed
# rolled_back a part of the error. The run fails, and the files are as before
# in_effect   by host, a script that fails before the run and succeeds after it. `plan` is a part of the output
# reported    what `status` and `site --check` must name before the run

another directory for containerd:
  variables: {node-1: {container_runtime_settings: {root: /data/containerd}}}
  refused: /data/containerd

another pod subnet:
  variables: {all: {kube_pod_subnet: 10.245.0.0/16}}
  refused: 10.244.0.0/16

another directory for etcd:
  variables: {all: {etcd_data_dir: /data/etcd}}
  refused: which has the data

another directory for static pods:
  variables: {node-1: {kubeadm_kubelet_configuration: {staticPodPath: /etc/pods}}}
  refused: staticPodPath

a worker in the group of the control plane:
  groups: {kube_control_plane: [node-2]}
  refused: node-2

a flag that a copy of the manifest would override:
  variables: {all: &ports {kubeadm_cluster_configuration: {apiServer: {extraArgs: [{name: service-node-port-range, value: 20000-32767}]}}}}
  damage: {master-2: cp /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-apiserver.yaml.bak}
  cleanup:
    master-2: |  # The kubelet stops the pod of the copy, and then starts that of the manifest.
      old=$(pidof kube-apiserver); rm /etc/kubernetes/manifests/kube-apiserver.yaml.bak
      timeout 60 tail --pid="$old" --follow /dev/null || true
      timeout 120 sh -c 'until kubectl --server=https://master-2:6443 --tls-server-name=kubernetes get --raw=/readyz; do sleep 2; done'
  refused: kube-apiserver.yaml.bak

a field that a flag of the kubelet would override:
  variables: {node-2: &more_pods {kubeadm_kubelet_configuration: {maxPods: 150}}}
  damage: {node-2: echo KUBELET_EXTRA_ARGS=--max-pods=20 >/etc/default/kubelet; systemctl restart kubelet}
  cleanup: {node-2: rm /etc/default/kubelet; systemctl restart kubelet}
  refused: --max-pods=20

an issuer that invalidates the tokens of all pods:
  variables: {all: {kubeadm_cluster_configuration: {apiServer: {extraArgs: [{name: service-account-issuer, value: "https://oidc.example.com"}]}}}}
  rolled_back: rejects the tokens of the running pods

a health check that no API server passes:
  variables: {all: {haproxy_backend_server_name: wrong.example}}
  rolled_back: the health check of master-

an etcd that rejects large requests:
  variables: {all: {etcd_extra_flags: {max-request-bytes: 2000}}}
  rolled_back: rejects a request of the size of a large Secret

a directory without CNI plugins:
  variables: {node-1: {container_runtime_settings: {plugins: {io.containerd.cri.v1.runtime: {cni: {bin_dirs: [/opt/empty]}}}}}}
  rolled_back: containerd

a missing resolv.conf:
  variables: {node-1: {kubeadm_kubelet_configuration: {resolvConf: /etc/missing.conf}}}
  rolled_back: a new pod does not start

a label:
  variables: {node-1: {kube_node_labels: {disk: ssd}}}
  in_effect: {master-1: kubectl get nodes --selector=disk=ssd | grep node-1}

more pods, with a restart of the kubelet:
  variables: {node-1: *more_pods}
  plan: "maxPods 110 → 150; restarts the kubelet"
  in_effect: {master-1: "kubectl get --raw=/api/v1/nodes/node-1/proxy/configz | grep '\"maxPods\":150'"}

more downloads, with a restart of containerd:
  variables: {node-1: {container_runtime_settings: {plugins: {io.containerd.cri.v1.images: {max_concurrent_downloads: 7}}}}}
  in_effect: {node-1: "[ /proc/$(pidof containerd) -nt /etc/containerd/config.toml ] && containerd config dump | grep 'max_concurrent_downloads = 7'"}

exclusive CPUs, with a drain:
  variables: {node-2: {kubeadm_kubelet_configuration: {cpuManagerPolicy: static, reservedSystemCPUs: "0"}}}
  plan: drain
  in_effect: {node-2: "grep '\"policyName\":\"static\"' /var/lib/kubelet/cpu_manager_state"}

more node ports, on one API server at a time:
  variables: {all: *ports}
  in_effect:
    master-1: &has_ports pgrep --full '^kube-apiserver .*--service-node-port-range=20000-32767'
    master-2: *has_ports
    master-3: *has_ports

a cluster that everybody can take over:
  damage:
    master-1: chmod 644 /etc/kubernetes/admin.conf /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/quorum-kube/encryption.yaml
    master-2: sed -i '/--enable-admission-plugins=/d' /etc/kubernetes/manifests/kube-apiserver.yaml
    master-3: rm /etc/kubernetes/manifests/kube-scheduler.yaml
    node-1: >-
      sed -i -e '/anonymous:/{n;s/false/true/}' -e 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml;
      systemctl restart kubelet
    node-2: >-
      cp /usr/local/bin/kubelet /root/kubelet; cp /root/kubelet /root/other; echo >>/root/other;
      mv /root/other /usr/local/bin/kubelet
  reported: [ca.key, admission-plugins, kube-scheduler, AlwaysAllow, kubelet]
  in_effect:
    master-1: "[ 600 = $(stat --format=%a /etc/kubernetes/pki/ca.key) ]"
    master-2: grep NodeRestriction /etc/kubernetes/manifests/kube-apiserver.yaml && pgrep --full '^kube-apiserver .*NodeRestriction'
    master-3: "[ -e /etc/kubernetes/manifests/kube-scheduler.yaml ] && pidof kube-scheduler"
    node-1: >-
      grep 'mode: Webhook' /var/lib/kubelet/config.yaml &&
      echo -e 'GET /pods HTTP/1.0\n' | openssl s_client -quiet -connect localhost:10250 | grep ' 401 '
    node-2: cmp /root/kubelet /proc/$(pidof kubelet)/exe && cmp /root/kubelet /usr/local/bin/kubelet

deleted objects of kube-proxy and CoreDNS:
  damage: {master-1: kubectl delete --namespace=kube-system daemonset/kube-proxy configmap/coredns}
  reported: [kube-proxy, coredns]
  in_effect: {master-1: kubectl get --namespace=kube-system daemonset/kube-proxy configmap/coredns}

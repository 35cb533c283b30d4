---
# A minimal pod network from manifests: on each node, a pod configures the bridge, masquerading and the routes to the other nodes.
# Without a registry, no image has a shell, so the pod runs the node's binaries in the pause image.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: &named {name: lab-network, namespace: kube-system}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: lab-network}
    rules:
      - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: lab-network}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: lab-network}
    subjects: [{kind: ServiceAccount, name: lab-network, namespace: kube-system}]
  - apiVersion: v1
    kind: ConfigMap
    metadata: *named
    data:
      run: |
        set -eu
        conflist() {
            ranges=$(printf '[{"subnet": "%s"}],' "$@")
            cat <<END
        {"cniVersion": "1.0.0", "name": "lab", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "hairpinMode": true,
         "ipMasq": false, "ipam": {"type": "host-local", "ranges": [${ranges%,}]}}]}
        END
        }
        routes() {
            for subnet in $1; do
                for address in $2; do
                    case "$subnet $address" in *.*' '*.* | *:*' '*:*) ip route replace "$subnet" via "$address" ;; esac
                done
            done
        }
        nft 'table inet lab { chain out { type nat hook postrouting priority srcnat; }; }; flush chain inet lab out
             add rule inet lab out ip saddr 10.244.0.0/16 ip daddr != 10.244.0.0/16 masquerade
             add rule inet lab out ip6 saddr fd00:10:244::/56 ip6 daddr != fd00:10:244::/56 masquerade'
        columns='{.metadata.name},{.spec.podCIDRs[*]},{.status.addresses[?(@.type=="InternalIP")].address}{"\n"}'
        while sleep 1; do
            timeout 30 kubectl get nodes --watch --output="jsonpath=$columns" |
            while IFS=, read -r name subnets addresses; do
                [ -n "$subnets" ] || continue
                if [ "$name" != "$NODE" ]; then
                    routes "$subnets" "$addresses"
                elif [ ! -e /etc/cni/net.d/10-lab.conflist ]; then
                    conflist $subnets >/etc/cni/net.d/10-lab.new
                    mv /etc/cni/net.d/10-lab.new /etc/cni/net.d/10-lab.conflist
                fi
            done
        done
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: *named
    spec:
      selector: {matchLabels: &labels {app: lab-network}}
      template:
        metadata: {labels: *labels}
        spec:
          serviceAccountName: lab-network
          hostNetwork: true
          priorityClassName: system-node-critical
          terminationGracePeriodSeconds: 1
          tolerations: [{operator: Exists}]
          containers:
            - name: network
              image: registry.k8s.io/pause:3.10.2
              command: [/bin/sh, /etc/lab/run]
              env:
                - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                - {name: PATH, value: "/usr/local/bin:/usr/sbin:/usr/bin"}
              securityContext: {privileged: true}
              volumeMounts:
                - {name: script, mountPath: /etc/lab}
                - {name: programs, mountPath: /usr}
                - {name: shell, mountPath: /bin}
                - {name: libraries, mountPath: /lib}
                - {name: loader, mountPath: /lib64}
                - {name: networks, mountPath: /etc/cni/net.d}
          volumes:
            - {name: script, configMap: {name: lab-network}}
            - {name: programs, hostPath: {path: /usr}}
            - {name: shell, hostPath: {path: /usr/bin}}
            - {name: libraries, hostPath: {path: /usr/lib}}
            - {name: loader, hostPath: {path: /usr/lib64}}
            - {name: networks, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}

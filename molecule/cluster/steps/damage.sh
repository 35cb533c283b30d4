#!/bin/sh
# Breaks a control plane node in many ways, none of which stops its API server.
export KUBECONFIG=/etc/kubernetes/admin.conf
kubectl cordon node-1
kubectl apply --filename=- <<END
{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}, "spec": {"podSelector": {}}}
END
kubectl --namespace=kube-system get configmap kubeadm-config --output='jsonpath={.data.ClusterConfiguration}' >/run/config
kubeadm kubeconfig user --config=/run/config --client-name=short --validity-period=1h >/etc/kubernetes/short.conf
systemctl stop quorum-kube-network-policy
systemctl disable --now kubelet
kill -KILL "$(pidof kube-controller-manager)" || echo "it was restarting"
kill -STOP "$(pidof containerd)"
rm /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/pki/sa.pub
echo nonsense >>/etc/haproxy/haproxy.cfg
echo '/swapfile none swap sw 0 0' >>/etc/fstab
mount -t tmpfs -o size=4k full /var/log
echo >/var/log/full

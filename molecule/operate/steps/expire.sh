#!/bin/sh
# Replaces the certificates of a control plane node with expired ones, and prints one for the kubelet of the node $1.
set -eu
cat >/run/expire.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output=short)
certificateValidityPeriod: 1s
encryptionAlgorithm: ECDSA-P256
END
kubeadm certs renew all --config=/run/expire.yaml >/dev/null
kubeadm kubeconfig user --config=/run/expire.yaml --client-name="system:node:$1" --org=system:nodes --validity-period=1s |
    sed -n 's/.*client-.*-data: //p' | base64 --decode
sleep 1

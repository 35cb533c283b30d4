#!/usr/bin/env bash
# Gives a host files of its own in the directories that kubeadm reset empties, and beside the files of kubeadm.
mkdir -p /etc/kubernetes/{manifests,pki,tmp} /etc/systemd/logind.conf.d /var/lib/kubelet/seccomp/profiles
echo '{"auths": {"registry.example.com": {"auth": "bGFiOmxhYg=="}}}' >/var/lib/kubelet/config.json
chmod 600 /var/lib/kubelet/config.json
echo '{"defaultAction": "SCMP_ACT_LOG"}' >/var/lib/kubelet/seccomp/profiles/audit.json
echo 'the CA of the login service' >/etc/kubernetes/pki/corp-oidc-ca.crt
chown deploy /etc/kubernetes/pki/corp-oidc-ca.crt
echo 'notes' >/etc/kubernetes/tmp/notes.txt
echo '[Global]' >/etc/kubernetes/cloud.conf
printf '[Login]\nInhibitDelayMaxSec=5\n' >/etc/systemd/logind.conf.d/99-kubelet.conf
cat >/etc/kubernetes/manifests/own.yaml <<'END'
apiVersion: v1
kind: Pod
metadata: {name: own, namespace: kube-system}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: web, image: "quorum.invalid/web:1", imagePullPolicy: IfNotPresent}]
END

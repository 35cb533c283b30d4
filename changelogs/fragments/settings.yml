---
minor_changes:
  - kubeadm role - changes of ``kubeadm_cluster_configuration``, ``kubeadm_kube_proxy_configuration`` and the new
    ``kube_cert_sans`` reach a running cluster, one node at a time and with a rollback. A field that cannot change
    fails the run. Preview the first run with ``--check --diff``, because it applies edits that were ignored so far.
  - kubeadm role - all of ``kubeadm_kubelet_configuration`` reaches running nodes, and can differ by host. A new
    cluster keeps it out of the ConfigMap ``kubelet-config``, so that removing a setting restores its default.
  - kubeadm role - ``kube_scheduler_config`` configures kube-scheduler. The gate finds its profiles in the cluster.
  - kubeadm role - ``kube_authentication_config`` sets up OIDC.
bugfixes:
  - kubeadm role - ``apiServer.certSANs`` adds to the names of the endpoint and the nodes instead of replacing them.
  - preflight - reports a change of ``kube_node_name``, ``kube_node_ip``, ``kubeadm_cri_socket`` or ``kube_etcd`` on a
    node that has joined. No run applies these.
  - gate - the scheduler argument ``ignorePreferredTermsOfExistingPods`` takes effect.
  - kubeadm role - the removal of a setting that cannot change fails the run instead of having no effect.
  - kubeadm role - after the restart of an API server, the run waits until its node is in contact again.
  - status - no longer reports a controller manager or scheduler that restarts once, or a failure of the certificate
    timer whose cause ``site`` has repaired.

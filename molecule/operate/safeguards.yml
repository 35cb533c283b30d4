---
# Runs before the upgrade, and leaves the cluster as it is.
- name: Test that the plans reject what would harm the cluster
  hosts: localhost
  gather_facts: false
  vars:
    on_first: "{{ operate_lab }} exec {{ groups.kube_control_plane | first }} --"
    kubectl: "{{ on_first }} kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl"
    stray: /etc/kubernetes/manifests/notes.txt
    webhook:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: dead}
      webhooks:
        - name: dead.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {namespace: default, name: dead}}
          rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
  tasks:
    - name: Plan an upgrade with two faults
      block:
        - name: Create a webhook without a backend, and a stray file among the manifests
          ansible.builtin.command:
            cmd: "{{ item }}"
            stdin: "{{ webhook | to_json }}"
          loop: ["{{ kubectl }} apply --filename=-", "{{ on_first }} cp /etc/hostname {{ stray }}"]
          changed_when: true

        - name: The upgrade does not start while no pod can be created
          ansible.builtin.import_tasks: steps/run.yml
          vars:
            arguments: [quorum.kube.upgrade, "--extra-vars=kube_version={{ operate_new_version }}"]
            rejected: the API cannot create pods

        - name: The plan shows the stray file, and no edit of a manifest
          ansible.builtin.assert:
            that: stray in ran.stdout and 'drops or changes' not in ran.stdout and ran is not changed
            fail_msg: "{{ ran.stdout }}"
            quiet: true
      always:
        - name: Remove both faults
          ansible.builtin.command:
            cmd: "{{ item }}"
          loop: ["{{ kubectl }} delete validatingwebhookconfiguration dead", "{{ on_first }} rm {{ stray }}"]
          changed_when: true

    - name: Verify that status sees a node that strangers can take over
      block:
        - name: Open the kubelet and the CA key
          ansible.builtin.command:
            argv: ["{{ operate_lab }}", exec, master-3, --, sh, -ec, "{{ script }}"]
          changed_when: true
          vars:
            script: |
              cp /var/lib/kubelet/config.yaml /run/kubelet.yaml
              sed -i '/anonymous:/{n;s/false/true/};s/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml
              systemctl restart kubelet
              chmod 644 /etc/kubernetes/pki/ca.key

        - name: Run status
          ansible.builtin.import_tasks: steps/run.yml
          vars:
            arguments: [quorum.kube.status, --limit=master-3, --extra-vars=kube_status_fail_on=problem]
            rejected: (?s)kubelet on master-3 lets everybody run commands.*can read or replace /etc/kubernetes/pki/ca.key;
      always:
        - name: Close both
          ansible.builtin.command:
            argv: ["{{ operate_lab }}", exec, master-3, --, sh, -ec, "{{ script }}"]
          changed_when: true
          vars:
            script: cp /run/kubelet.yaml /var/lib/kubelet/config.yaml; systemctl restart kubelet; chmod 600 /etc/kubernetes/pki/ca.key

    - name: Verify that reset rejects two of the three etcd members
      ansible.builtin.import_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.reset, --check, "--limit={{ groups.kube_control_plane[:2] | join(',') }}"]
        rejected: etcd would lose its quorum

    - name: Verify that remove_node does not reset the node that an outdated address leads to
      ansible.builtin.import_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.remove_node, "--inventory={{ playbook_dir }}/steps/outdated.yml", --extra-vars=kube_remove_node=node-9]
        rejected: node-9. the host is node-2

    - name: Verify that containerd cannot get another root under running pods
      ansible.builtin.import_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site, --limit=node-1, '--extra-vars={"container_runtime_settings": {"root": "/data"}}']
        rejected: (?s)container_runtime_settings +root /data.*changed=0

    - name: The rehearsal names the pods that a new taint would evict
      ansible.builtin.import_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.node_labels, --check, '--extra-vars={"kube_node_taints": ["closed:NoExecute"]}']
        rejected: default/web-[^(]*would\s+be\s+evicted

    - name: The rehearsal names the pods that a stricter Pod Security level would reject
      ansible.builtin.import_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.kubeadm, --check, --tags=kubeadm_configure, --extra-vars=kube_pod_security=restricted]
        rejected: web-[^(]*could\s+not\s+start\s+again

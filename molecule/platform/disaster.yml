---
- name: Restore the cluster and its volumes from the repositories and the passwords alone
  hosts: localhost
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s:
      kubeconfig: "{{ kube_admin_kubeconfig }}"
  vars:
    first: "{{ groups.kube_control_plane | first }}"
    on_first: "{{ lab_command }} exec {{ first }} --"
    password: "{{ lab_dir }}/vault-password"
    etcd_ca_key: "{{ hostvars[first].etcd_ca_dir }}/ca.key"
    kubectl: "{{ on_first }} kubectl --kubeconfig=/etc/kubernetes/admin.conf"
    identity: >-
      {{ kubectl }} get namespaces,nodes,services --all-namespaces
      --no-headers --output=custom-columns=:.metadata.name,:.metadata.uid
  tasks:
    - name: Stop the storage
      ansible.builtin.command:
        cmd: "{{ lab_command }} storage down"
      changed_when: true

    - name: Verify that the upload fails, and that the local snapshot does not
      ansible.builtin.command:
        cmd: "{{ on_first }} sh -c '! systemctl start quorum-kube-backup && systemctl start etcd-backup'"
      changed_when: true

    - name: Start the storage again
      ansible.builtin.command:
        cmd: "{{ lab_command }} storage up"
      changed_when: true

    - name: Write the vault password
      ansible.builtin.copy:
        content: a vault password of the lab
        dest: "{{ password }}"
        mode: "0600"

    - name: Run the backups of all nodes at once, as their timers could
      ansible.builtin.shell:
        cmd: >-
          set -o pipefail; printf '%s\n' {{ groups.kube_control_plane | join(' ') }}
          | xargs -P0 -I@ {{ lab_command }} exec @ -- systemctl start quorum-kube-backup
        executable: /bin/bash
      changed_when: true

    - name: Create a Secret
      kubernetes.core.k8s:
        definition:
          apiVersion: v1
          kind: Secret
          metadata: {name: survivor, namespace: default}
          stringData: {value: lab}

    - name: Create a volume by hand, as many tutorials do
      kubernetes.core.k8s:
        definition:
          - apiVersion: v1
            kind: PersistentVolume
            metadata: {name: uploads}
            spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt/uploads}, storageClassName: manual}
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: uploads, namespace: default}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: manual}

    - name: Start a pod with a volume on a control plane node
      kubernetes.core.k8s:
        src: "{{ playbook_dir }}/steps/ledger.yml"
        wait: true
        wait_sleep: 2
        wait_timeout: 600

    - name: Write a file that only its owner can read
      ansible.builtin.command:
        cmd: "{{ kubectl }} exec --namespace=ledger ledger-0 -- sh -c 'umask 077; echo balanced >/data/ledger'"
      changed_when: true

    - name: Get the objects
      ansible.builtin.command:
        cmd: "{{ identity }}"
      register: before
      changed_when: false

    # No timer is started from here on, so the restore can have the new claim only from this run.
    - name: Back up the cluster, its etcd CA and its volumes, which fails only for the hand-made volume
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.backup, "--vault-password-file={{ password }}"]
        rejected: "1 volume not saved: default/uploads"

    - name: Verify that it has saved the claim that was created just before
      ansible.builtin.assert:
        that:
          - "'has sent the cluster to kube_backup_repository' in ran.stdout"
          - "'the repository has the etcd CA, too' in ran.stdout"
          - ran.stdout is search('ledger/ledger on master-[0-9]. in a backup of')
        fail_msg: "{{ ran.stdout[-4000:] }}{{ ran.stderr }}"
        quiet: true

    - name: Verify that no backup of the volumes has had to follow links
      ansible.builtin.command:
        cmd: "{{ lab_command }} exec {{ item }} -- journalctl --unit=quorum-kube-backup-volumes --output=cat"
      loop: "{{ groups.kube_control_plane + groups.kube_node }}"
      register: journal
      changed_when: false
      until: "'are in the repository' in journal.stdout"
      failed_when: "'nosymfollow' in journal.stdout"
      retries: 5
      delay: 1

    - name: Verify that the provisioner of the volumes runs on a control plane node
      kubernetes.core.k8s_info:
        kind: Pod
        namespace: local-path-storage
        label_selectors: [app=local-path-provisioner]
      register: provisioner
      failed_when: provisioner.resources[0].spec.nodeName not in groups.kube_control_plane

    - name: Verify that no worker node has the password or the login of the cluster's repository
      ansible.builtin.command:
        cmd: >-
          {{ lab_command }} exec {{ item }} -- grep --recursive --fixed-strings --regexp=lab-secret-key
          --regexp={{ hostvars[first].kube_backup_repository_password | quote }} /etc/quorum.kube /var/lib/quorum.kube
      loop: "{{ groups.kube_node }}"
      register: found
      changed_when: false
      failed_when: found.rc != 1

    - name: Load the old admin kubeconfig
      ansible.builtin.set_fact:
        old_kubeconfig: "{{ lookup('ansible.builtin.file', kube_admin_kubeconfig) | from_yaml }}"
        old_etcd_ca: "{{ lookup('ansible.builtin.file', etcd_ca_key) | hash('sha256') }}"
      no_log: true

    - name: Destroy the hosts
      ansible.builtin.command:
        cmd: "{{ lab_command }} wipe {{ item }}"
      changed_when: true
      loop: "{{ groups.all }}"

    - name: Delete the files of the controller
      ansible.builtin.file:
        path: "{{ lab_dir }}/controller"
        state: absent
      register: deleted
      failed_when: deleted is not changed

    - name: Start blank hosts
      ansible.builtin.command:
        cmd: "{{ lab_command }} up --hosts {{ groups.all | join(',') }}"
      changed_when: true

    - name: Restore the cluster
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments:
          - quorum.kube.restore
          - --vault-password-file={{ password }}
          - -ekube_restore_from=repository
          - -ekube_confirm=restore:{{ hostvars[first].kube_cluster_name }}

    - name: Verify that the cluster is healthy, has its etcd CA, and sends backups again
      ansible.builtin.assert:
        that:
          - "'everything is healthy' in ran.stdout"
          - "'last good backup in the repository' in ran.stdout"
          - "'local-path volumes: 2; 2 in a backup' in ran.stdout"
          - "'volumes that are in no backup' in ran.stdout"
          - "'no backup has the volume of default/uploads' in ran.stdout"
          - lookup('ansible.builtin.file', etcd_ca_key) | hash('sha256') == old_etcd_ca
        fail_msg: "{{ ran.stdout[-4000:] }}{{ ran.stderr }}"
        quiet: true

    - name: Read the record of each node
      ansible.builtin.command:
        cmd: "{{ lab_command }} exec {{ item }} -- cat /var/lib/quorum.kube/cluster.json"
      loop: "{{ groups.kube_control_plane + groups.kube_node }}"
      register: records
      changed_when: false

    - name: Verify that all nodes tag their backups with the same restore
      ansible.builtin.assert:
        that: records.results | map(attribute='stdout') | map('from_json') | map(attribute='restored') | unique | length == 1
        quiet: true

    - name: Verify that the objects are the same
      ansible.builtin.command:
        cmd: "{{ identity }}"
      register: after
      changed_when: false
      failed_when: after.stdout != before.stdout

    - name: Verify that the old kubeconfig reads the encrypted Secret
      kubernetes.core.k8s_info:
        kubeconfig: "{{ old_kubeconfig }}"
        kind: Secret
        namespace: default
        name: survivor
      register: secret
      failed_when: secret.resources[0].data.value | default('') != 'lab' | b64encode

    - name: Verify that the volume of the control plane node has its file
      ansible.builtin.command:
        cmd: "{{ kubectl }} exec --namespace=ledger ledger-0 -- cat /data/ledger"
      register: ledger
      changed_when: false
      until: ledger.stdout == 'balanced'
      retries: 30
      delay: 2

    - name: Get the address of Traefik
      kubernetes.core.k8s_info:
        kind: Service
        namespace: traefik
        name: traefik
      register: service

    - name: Verify that the site has the note from the volume of the worker node
      ansible.builtin.import_tasks: steps/note.yml
      vars:
        request: --get
        note: written before the pod was deleted
        address: "{{ service.resources[0].status.loadBalancer.ingress[0].ip }}"

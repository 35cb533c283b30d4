---
- name: Prepare unmanaged keys
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: "S3: write unmanaged authorized keys and known hosts"
      ansible.builtin.shell:
        cmd: |
          ssh-keygen -q -t ed25519 -N '' -C 'an admin' -f /root/foreign
          {
            cat /root/.ssh/authorized_keys
            echo '# the admins'
            echo "from=\"10.9.9.9\",no-pty $(cat /root/foreign.pub)"
            echo "restrict,command=\"echo '# END quorum.kube'\" $(cat /root/foreign.pub) 2"
          } > /root/.ssh/new && cat /root/.ssh/new > /root/.ssh/authorized_keys && rm /root/.ssh/new
          echo "db.corp.example,10.9.9.9 $(cat /root/foreign.pub)" > /etc/ssh/ssh_known_hosts
          cp -p /root/.ssh/authorized_keys /root/authorized_keys.before
          cp -p /etc/ssh/ssh_known_hosts /root/ssh_known_hosts.before
      changed_when: true

---
# As ../../group_vars/all.yml, beside the playbook that imports the collection's.
keepalived_notification_email: ops@example.com

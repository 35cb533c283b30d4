---
lab_hosts: master-1,master-2,node-1

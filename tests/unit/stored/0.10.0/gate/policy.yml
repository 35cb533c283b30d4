---
version: 1
extends: [baseline]
longest_waiver_days: 180
findings: {trap: error}
rules:
  - name: web-guaranteed
    reason: the shop needs it
    match: kind == 'Deployment'
    require: {qos: Guaranteed}
    severity: error

---
- case: a node port of the cluster
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080}], type: NodePort}
  cluster:
    - apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080}], type: NodePort}
  expected:
    - severity: error
      certainty: blocked
      object: Service default/web
      field: spec.ports[0].nodePort
      message: 'the API server rejects the Service: node port 30080 is already allocated to Service default/shop'
      fix: choose another one, or omit the field to get a free one
- case: another protocol does not help
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080}], type: NodePort}
    - apiVersion: v1
      kind: Service
      metadata: {name: dns}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080, protocol: UDP}], type: NodePort}
  expected:
    - severity: error
      certainty: blocked
      object: Service default/dns
      field: spec.ports[0].nodePort
      message: 'the API server rejects the Service: node port 30080 is already allocated to Service default/web'
      fix: choose another one, or omit the field to get a free one
- case: a cluster IP
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}], clusterIP: 10.96.0.10}
  cluster:
    - apiVersion: v1
      kind: Service
      metadata: {name: dns}
      spec: {selector: {app: web}, ports: [{port: 80}], clusterIPs: [10.96.0.10]}
  expected:
    - severity: error
      certainty: blocked
      object: Service default/web
      field: spec.clusterIP
      message: 'the API server rejects the Service: cluster IP 10.96.0.10 is already allocated to Service default/dns'
      fix: choose another one, or omit the field to get a free one
- case: an update of the same Service
  input:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080}], type: NodePort}
  cluster:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, nodePort: 30080}], type: NodePort}
  expected: []

---
- case: Recreate with server-side apply
  input: &input0
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: &cluster1
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:selector": {}}}}
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%}}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.strategy.rollingUpdate
      message: 'Forbidden: may not be specified when strategy `type` is ''Recreate'' (Helm keeps the value
        that the API server has set as a default)'
      fix: 'first run: kubectl patch deployment web -n default -p ''{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'''
- case: Recreate with client-side apply
  method: CLIENT_SIDE
  input: *input0
  cluster: *cluster1
  expected: []
- case: a port was changed by hand (rancher/fleet#2609)
  input: [{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{name: http, port: 80}]}}]
  cluster:
    - apiVersion: v1
      kind: Service
      metadata:
        name: web
        managedFields:
          - {manager: kubectl-edit, fieldsV1: {"f:spec": {"f:ports": {'k:{"port":81,"protocol":"TCP"}': {}}}}}
      spec: {ports: [{name: http, port: 81}]}
  expected:
    - severity: error
      certainty: blocked
      object: Service default/web
      field: spec.ports[0].name
      message: 'Duplicate value: "http" (kubectl apply keeps port 81, which "kubectl-edit" has set)'
      fix: "first remove or change that port: kubectl edit service web -n default"
- case: another manager keeps a selector and a limit
  method: MANIFEST
  input: &input2
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: &cluster2
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - manager: kubectl-patch
            fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:nodeSelector": {}, "f:tolerations": {}}}}}
          - manager: kubectl-set
            fieldsV1:
              f:spec:
                f:template: {"f:spec": {"f:containers": {'k:{"name":"web"}': {"f:resources": {"f:limits": {"f:cpu": {}}}}}}}
      spec:
        template:
          spec:
            containers: [{name: web, image: example.com/web:1, resources: {limits: {cpu: "1"}}}]
            nodeSelector: {disk: ssd}
            priorityClassName: set-by-a-webhook
            tolerations: []
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec
      message: the pods would differ from the manifest, because quorum.kube.manifest keeps containers[web].resources.limits.cpu,
        which "kubectl-set" has set; nodeSelector, which "kubectl-patch" has set
      fix: &fix2 >-
        add them to the manifest, or first run: kubectl patch deployment web -n default -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"web","resources":{"limits":{"cpu":null}}}],"nodeSelector":null}}}}'
- case: for an add-on, that is a warning
  method: ADDON
  input: *input2
  cluster: *cluster2
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.template.spec
      message: the pods would differ from the manifest, because kube_addons keeps containers[web].resources.limits.cpu,
        which "kubectl-set" has set; nodeSelector, which "kubectl-patch" has set
      fix: *fix2
- case: for other tools, that is a note
  method: SERVER_SIDE
  input: *input2
  cluster: *cluster2
  expected:
    - severity: note
      certainty: style
      object: Deployment default/web
      field: spec
      message: 'the result includes what kubectl apply --server-side keeps beside the manifest:
        containers[web].resources.limits.cpu, which "kubectl-set" has set; nodeSelector, which "kubectl-patch" has set'
      fix: *fix2
- case: a Kustomization of Flux undoes the edits of kubectl
  method: FLUX
  input: *input2
  cluster: *cluster2
  expected: []

---
- case: a later variable
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, env: [{name: URL, value: 'http://$(HOST)'}, {name: HOST, value: db}]}]}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].env[0].value
      message: $(HOST) stays as text, because HOST is defined later in env
      fix: move HOST above URL
- case: a variable of the image
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, env: [{name: PATH, value: '$(PATH):/opt/bin'}]}]}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].env[0].value
      message: $(PATH) stays as text, because no earlier entry of env defines it
      fix: define it in env; the kubelet does not know the variables of the image
- case: arguments see all variables, but not a misspelled or unknown one
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, args: [$(HOST), $(HSOT), $(TOKEN)], env: [{name: HOST, value: db}]}]}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].args[1]
      message: $(HSOT) stays as text, because no earlier entry of env defines it (did you mean "HOST"?)
      fix: define it in env; the kubelet does not know the variables of the image
    - severity: note
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].args[2]
      message: $(TOKEN) stays as text, because no earlier entry of env defines it
      fix: define it in env; the kubelet does not know the variables of the image
- case: an unknown source may define it
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - name: c
            image: i
            envFrom: [{secretRef: {name: db}}]
            env: [{name: URL, value: $(USER)@$(HOST)}, {name: HOST, value: db}]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].env[0].value
      message: $(HOST) stays as text, because HOST is defined later in env, unless envFrom defines it
      fix: move HOST above URL
- case: a known source, an escape, a Service and a shell command
  input:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {HOST: db}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
          - name: c
            image: i
            envFrom: [{configMapRef: {name: db}, prefix: DB_}]
            args: [$(DB_HOST) $$(LATER) $(WEB_SERVICE_HOST) $(date)]
  expected: []
- case: several workloads with the same variables
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: a, labels: {app: a}}
      spec: {containers: [{name: c, image: i, env: [{name: URL, value: 'http://$(HOST)'}, {name: HOST, value: db}]}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: b, labels: {app: b}}
      spec: {containers: [{name: c, image: i, env: [{name: URL, value: 'http://$(HOST)'}, {name: HOST, value: db}]}]}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/a
      field: spec.containers[0].env[0].value
      message: $(HOST) stays as text, because HOST is defined later in env; also in Pod b
      fix: move HOST above URL

# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: a request above its limit
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              cpu: 300m
            limits:
              cpu: 200m
  errors:
    - 'spec.containers[0].resources.requests: Invalid value: "300m": must be less than or equal to cpu limit of 200m'

- title: a negative limit is a negative request too
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              cpu: '-1'
  errors:
    - 'spec.containers[0].resources.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0'
    - 'spec.containers[0].resources.requests[cpu]: Invalid value: "-1": must be greater than or equal to 0'

- title: unknown names without a prefix
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              gpu: '1'
            limits:
              storage: 1Gi
  errors:
    - 'spec.containers[0].resources.limits[storage]: Invalid value: "storage": must be a standard resource for containers'
    - 'spec.containers[0].resources.requests[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'
    - 'spec.containers[0].resources.requests[gpu]: Invalid value: "gpu": must be a standard resource for containers'
    - 'spec.containers[0].resources.requests[storage]: Invalid value: "storage": must be a standard resource for containers'

- title: a name that is invalid
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              a b: '1'
  errors:
    - 'spec.containers[0].resources.limits[a b]: Invalid value: "a b": <key>'
    - 'spec.containers[0].resources.limits[a b]: Invalid value: "a b": must be a standard resource for containers'
    - 'spec.containers[0].resources.requests[a b]: Invalid value: "a b": <key>'
    - 'spec.containers[0].resources.requests[a b]: Invalid value: "a b": must be a standard resource for containers'

- title: a prefixed name that is too long for a quota
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              example.com/yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy: '1'
  errors: []

- title: names of kubernetes.io are accepted as they are
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              kubernetes.io/batch: 1500m
  errors: []

- title: extended resources are integers and equal in both
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              example.com/dongle: 1500m
            limits:
              example.com/dongle: '2'
  errors:
    - 'spec.containers[0].resources.requests[example.com/dongle]: Invalid value: "1500m": must be an integer'
    - 'spec.containers[0].resources.requests: Invalid value: "1500m": must be equal to example.com/dongle limit of 2'

- title: an extended resource without a limit
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              example.com/dongle: '1'
  errors:
    - 'spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources'

- title: huge pages alone, and no multiple of their size
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              hugepages-2Mi: 3Mi
  errors:
    - 'spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple
      of hugepages-2Mi'
    - 'spec.containers[0].resources.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple
      of hugepages-2Mi'
    - 'spec.containers[0].resources: Forbidden: HugePages require cpu or memory'

- title: fractions are rounded up before they are compared
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              memory: 0.2m
            limits:
              memory: 0.1m
  errors: []

- title: the numeric value counts, not the text
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              memory: 1024Mi
            limits:
              memory: 1Gi
  errors: []

- title: claims of devices
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            claims:
              - name: x
              - name: x
              - {}
      resourceClaims:
        - name: y
          resourceClaimName: c
  errors:
    - 'spec.containers[0].resources.claims[0]: Not found: "x": must be one of the names in pod.spec.resourceClaims: y'
    - 'spec.containers[0].resources.claims[1]: Duplicate value: "x"'
    - 'spec.containers[0].resources.claims[1]: Not found: "x": must be one of the names in pod.spec.resourceClaims: y'
    - 'spec.containers[0].resources.claims[2]: Required value'

- title: names that a quota has for itself, and a device without a domain
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            limits:
              requests.example.com/x: '1'
  errors:
    - 'spec.containers[0].resources.limits[requests.example.com/x]: Invalid value: "requests.example.com/x": doesn''t follow
      extended resource name standard'
    - 'spec.containers[0].resources.requests[requests.example.com/x]: Invalid value: "requests.example.com/x": doesn''t
      follow extended resource name standard'

- title: huge pages are equal in both, a limit alone is enough
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              cpu: '1'
              hugepages-2Mi: 2Mi
            limits:
              hugepages-2Mi: 4Mi
        - name: c
          image: b
          resources:
            requests:
              cpu: '1'
            limits:
              hugepages-1Gi: 1Gi
  errors:
    - 'spec.containers[0].resources.requests: Invalid value: "2Mi": must be equal to hugepages-2Mi limit of 4Mi'

- title: 'A.7: five errors in one pod'
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
          resources:
            requests:
              cpu: 300m
              example.com/dongle: '1'
            limits:
              cpu: 200m
      tolerations:
        - key: a b
          operator: Exists
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: -3
              preference:
                matchExpressions:
                  - key: zone
                    operator: In
                    values: []
  errors:
    - 'spec.containers[0].resources.requests: Invalid value: "300m": must be less than or equal to cpu limit of 200m'
    - 'spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources'
    - '<preferred>[0].weight: Invalid value: -3: must be in the range 1-100'
    - '<preferred>[0].preference.matchExpressions[0].values: Required value: must be specified when `operator` is ''In''
      or ''NotIn'''
    - 'spec.tolerations[0].key: Invalid value: "a b": <key>'

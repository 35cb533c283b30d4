# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: a resource that pods do not support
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
          ephemeral-storage: 1Gi
          gpu: '1'
  errors:
    - 'spec.resources.limits[ephemeral-storage]: Unsupported value: "ephemeral-storage": supported values: "cpu", "hugepages-",
      "memory"'
    - 'spec.resources.limits[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'

- title: less than the containers request together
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
              cpu: 1500m
      resources:
        requests:
          cpu: '1'
  errors:
    - 'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container requests
      of 1500m'

- title: a container that may take more than the pod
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
              cpu: '2'
      resources:
        limits:
          cpu: '1'
        requests:
          cpu: '2'
  errors:
    - 'spec.resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1'
    - 'spec.resources.containers[0][cpu].limits: Invalid value: "2": must be less than or equal to pod limits of 1'

- title: claims, and windows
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
          - name: a
  errors:
    - 'spec.resources.claims: Forbidden: claims may not be set for Resources at pod-level'
    - 'spec.resources.claims[0]: Not found: "a": must be one of the names in pod.spec.resourceClaims which is empty'

- title: a windows pod
  object:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      containers:
        - name: a
          image: b
      os:
        name: windows
      resources:
        limits:
          cpu: '1'
  errors:
    - 'spec.resources: Forbidden: may not be set for a windows pod'

- title: huge pages of the pod are no fewer than those of its containers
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
            limits:
              hugepages-2Mi: 4Mi
      resources:
        requests:
          hugepages-2Mi: 2Mi
        limits:
          hugepages-2Mi: 2Mi
  errors:
    - 'spec.resources.requests[hugepages-2Mi]: Invalid value: "2Mi": must be greater than or equal to aggregate container
      requests of 4Mi'
    - 'spec.resources.limits[hugepages-2Mi]: Invalid value: "2Mi": must be greater than or equal to aggregate container limits
      of 4Mi'
    - 'spec.resources.containers[0][hugepages-2Mi].limits: Invalid value: "4Mi": must be less than or equal to pod limits of
      2Mi'

- title: a limit of processes
  object:
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers: [{name: a, image: b}]
      resources: {limits: {pids: 200}, requests: {pids: 300}}
  errors:
    - 'spec.resources.requests[pids]: Forbidden: pids may only be specified in limits, not requests'
    - 'spec.resources.limits[pids]: Forbidden: requires the PerPodPIDLimit feature gate'

- title: an init container above the limit of the pod
  object:
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers: [{name: a, image: b}]
      initContainers: [{name: i, image: b, resources: {requests: {cpu: 1}, limits: {cpu: 3}}}]
      resources: {limits: {cpu: 2}}
  errors:
    - 'spec.initContainers[0].resources.limits[cpu]: Invalid value: "3": must be less than or equal to pod limits of
      2'

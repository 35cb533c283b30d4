# Objects and their errors in the newest version; tests/kubernetes/test_tables.py verifies them with its API server.
# texts.yml defines the placeholders.
---
- title: bounds, defaults and a ratio
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          min:
            cpu: 100m
          max:
            cpu: '2'
          default:
            cpu: 500m
          maxLimitRequestRatio:
            cpu: '4'
  errors: []

- title: a minimum above the maximum
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Pod
          min:
            memory: 2Gi
          max:
            memory: 1Gi
  errors:
    - 'spec.limits[0].min[memory]: Invalid value: "2Gi": min value 2Gi is greater than max value 1Gi'

- title: a maximum is the default as well
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          max:
            cpu: '1'
          defaultRequest:
            cpu: '2'
  errors:
    - 'spec.limits[0].defaultRequest[cpu]: Invalid value: "2": default request value 2 is greater than max value 1'
    - 'spec.limits[0].defaultRequest[cpu]: Invalid value: "2": default request value 2 is greater than default limit value
      1'

- title: a default below the minimum
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          min:
            cpu: '1'
          default:
            cpu: 500m
  errors:
    - 'spec.limits[0].defaultRequest[cpu]: Invalid value: "500m": min value 1 is greater than default request value 500m'
    - 'spec.limits[0].default[cpu]: Invalid value: "1": min value 1 is greater than default value 500m'

- title: a ratio that the bounds do not allow
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          min:
            cpu: '1'
          max:
            cpu: '2'
          maxLimitRequestRatio:
            cpu: '3'
  errors:
    - 'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "3": ratio 3 is greater than max/min = 2.000000'

- title: a ratio below one
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          maxLimitRequestRatio:
            cpu: '0.5'
  errors:
    - 'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "500m": ratio 500m is less than 1'

- title: a pod has no defaults
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Pod
          default:
            cpu: '1'
  errors:
    - 'spec.limits[0].default: Forbidden: may not be specified when `type` is ''Pod'''

- title: a claim without a bound
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: PersistentVolumeClaim
  errors:
    - 'spec.limits[0].limits: Required value: either minimum or maximum storage value is required, but neither was provided'

- title: a type that appears twice, and one that is invalid
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
        - type: Container
        - type: container
  errors:
    - 'spec.limits[1].type: Duplicate value: "Container"'
    - 'spec.limits[2].type: Invalid value: "container": must be a standard limit type or fully qualified'

- title: resources that containers cannot request
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          max:
            storage: '1'
            gpu: '1'
  errors:
    - 'spec.limits[0].max[storage]: Invalid value: "storage": must be a standard resource for containers'
    - 'spec.limits[0].max[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'
    - 'spec.limits[0].max[gpu]: Invalid value: "gpu": must be a standard resource for containers'
    - 'spec.limits[0].default[storage]: Invalid value: "storage": must be a standard resource for containers'
    - 'spec.limits[0].default[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'
    - 'spec.limits[0].default[gpu]: Invalid value: "gpu": must be a standard resource for containers'
    - 'spec.limits[0].defaultRequest[storage]: Invalid value: "storage": must be a standard resource for containers'
    - 'spec.limits[0].defaultRequest[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified'
    - 'spec.limits[0].defaultRequest[gpu]: Invalid value: "gpu": must be a standard resource for containers'

- title: a limit of devices is their request
  object:
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: a
    spec:
      limits:
        - type: Container
          default:
            example.com/gpu: '2'
          defaultRequest:
            example.com/gpu: '1'
  errors:
    - 'spec.limits[0].defaultRequest[example.com/gpu]: Invalid value: "1": default value 2 must equal to defaultRequest
      value 1 in example.com/gpu'

- title: a maximum of swap
  object:
    apiVersion: v1
    kind: LimitRange
    metadata: {name: p}
    spec: {limits: [{type: Pod, max: {swap: 1Gi}}]}
  errors:
    - 'spec.limits[0].max[swap]: Forbidden: swap may only be specified in pod and container limits, not in a
      LimitRange'

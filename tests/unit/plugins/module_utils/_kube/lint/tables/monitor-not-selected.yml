---
- case: the label of the release is missing
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
    - apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: other, labels: {release: main}}
      spec: {selector: {}}
  cluster:
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {matchLabels: {release: main}}, serviceMonitorNamespaceSelector: {}}
  expected:
    - severity: warning
      certainty: dead
      object: ServiceMonitor default/web
      field: metadata.labels
      message: 'no Prometheus selects this object: Prometheus monitoring/main requires release=main'
      fix: add the labels, or change the serviceMonitor selectors of the Prometheus
- case: without a namespace selector, only its own namespace counts
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
  cluster:
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {}}
  expected:
    - severity: warning
      certainty: dead
      object: ServiceMonitor default/web
      field: metadata.labels
      message: 'no Prometheus selects this object: Prometheus monitoring/main looks only in its own namespace'
      fix: add the labels, or change the serviceMonitor selectors of the Prometheus
- case: the namespace lacks a label
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
  cluster:
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {matchLabels: {team: a}}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: default}}
  expected:
    - severity: warning
      certainty: dead
      object: ServiceMonitor default/web
      field: metadata.labels
      message: 'no Prometheus selects this object: Prometheus monitoring/main looks only in namespaces with team=a'
      fix: add the labels, or change the serviceMonitor selectors of the Prometheus
- case: the labels of the namespace are unknown
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
  cluster:
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {matchLabels: {team: a}}}
  expected: []
- case: the cluster may have another Prometheus
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {matchLabels: {release: main}}, serviceMonitorNamespaceSelector: {}}
  expected:
    - severity: note
      certainty: dead
      object: ServiceMonitor default/web
      field: metadata.labels
      message: 'no known Prometheus selects this object: Prometheus monitoring/main requires release=main'
      fix: add the labels, or change the serviceMonitor selectors of the Prometheus
- case: one of two selects it, and none reads rules
  input:
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}, spec: {selector: {}}}
    - {apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule, metadata: {name: web}}
  cluster:
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec: {serviceMonitorSelector: {matchLabels: {release: main}}, serviceMonitorNamespaceSelector: {}}
    - apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: own, namespace: default}
      spec: {serviceMonitorSelector: {}}
  expected: []

---
- case: kubectl apply
  input: &input0
    - apiVersion: example.com/v1
      kind: Dashboard
      metadata: {name: shop}
      spec: &large
        a: &a a-line-of-text-that-the-aliases-below-repeat-about-four-thousand-times
        b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a, *a]
        c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b, *b]
        d: [*c, *c, *c, *c, *c, *c, *c, *c, *c, *c, *c, *c, *c, *c, *c]
  expected:
    - severity: error
      certainty: blocked
      object: Dashboard default/shop
      field: metadata.annotations
      message: 'Too long: may not be more than 262144 bytes (kubectl apply copies the object there: 300987
        bytes)'
      fix: use kubectl apply --server-side, and give the gate the same option
- case: Argo CD
  method: ARGO_CD
  input: *input0
  expected:
    - severity: error
      certainty: blocked
      object: Dashboard default/shop
      field: metadata.annotations
      message: 'Too long: may not be more than 262144 bytes (Argo CD copies the object there: 300987 bytes)'
      fix: 'add the annotation argocd.argoproj.io/sync-options: ServerSideApply=true'
- case: server-side apply
  method: SERVER_SIDE
  input: *input0
  expected: []
- case: Argo CD with a sync option
  method: ARGO_CD
  input:
    - apiVersion: example.com/v1
      kind: Dashboard
      metadata: {name: shop, annotations: {argocd.argoproj.io/sync-options: ServerSideApply=true}}
      spec: *large
  expected: []

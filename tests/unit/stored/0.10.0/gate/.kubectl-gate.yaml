---
entry_points:
  - {path: shop, namespace: default, snapshot: snapshot.json}
exclude: [drafts]
unchecked: ["HelmRelease shop/*"]

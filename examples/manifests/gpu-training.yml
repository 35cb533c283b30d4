---
# Selects a node that the example cluster does not have, with an invalid label value.
apiVersion: v1
kind: Pod
metadata:
  name: training
  namespace: research
spec:
  nodeSelector:
    accelerator: "nvidia tesla"
  containers:
    - name: train
      image: pytorch/pytorch:2.9.1-cuda12.8-cudnn9-runtime
      resources:
        requests:
          cpu: "4"
          memory: 16Gi
        limits:
          cpu: "2"
          memory: 16Gi
          nvidia.com/gpu: 1

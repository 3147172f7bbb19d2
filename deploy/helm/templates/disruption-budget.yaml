apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
spec:
  # Any two nodes may hold the majority of a partition.
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "resalehub.labels" . }}

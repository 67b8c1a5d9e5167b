apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "reeve.name" . }}
  labels:
    {{- include "reeve.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "reeve.selector" . | nindent 6 }}

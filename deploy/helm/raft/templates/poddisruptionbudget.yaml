apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "raft.metadata" (list . "") }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "raft.selector" . | nindent 6 }}

apiVersion: v1
kind: ConfigMap
{{ include "raft.metadata" (list . "") }}
data:
  node.yaml: |
    {{- include "raft.config" . | nindent 4 }}
---
# The nodes add the key `cluster` once they have formed one. From then on, empty pods never form another.
apiVersion: v1
kind: ConfigMap
{{ include "raft.metadata" (list . "-bootstrap") }}
  annotations:
    # It lives as long as the volumes do.
    helm.sh/resource-policy: keep

{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "raft.metadata" (list . "") }}
spec:
  podSelector:
    matchLabels:
      {{- include "raft.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "raft.selector" . | nindent 14 }}
    - ports: [{ port: app }]
      from: {{ toJson .Values.networkPolicy.appFrom }}
    - ports: [{ port: admin }]
      from: {{ toJson .Values.networkPolicy.adminFrom }}
{{- end }}

{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{ include "raft.metadata" (list . "" .Values.serviceMonitor.labels) }}
spec:
  selector:
    matchLabels:
      {{- include "raft.selector" . | nindent 6 }}
      app.kubernetes.io/component: peers
  endpoints:
    - port: admin
      path: {{ include "raft.adminPath" . }}/metrics
      interval: {{ .Values.serviceMonitor.interval }}
      authorization:
        credentials: { name: {{ include "raft.secret" . | quote }}, key: metrics-token }
      {{- if include "raft.hasTls" . }}
      scheme: https
      tlsConfig:
        serverName: any.{{ include "raft.domain" . }}
        ca:
          secret: { name: {{ include "raft.tlsSecret" . | quote }}, key: ca.crt }
      {{- end }}
{{- end }}

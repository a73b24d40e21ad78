{{- if not .Values.existingSecret }}
{{- include "raft.needsLookup" . }}
{{- $live := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
{{ include "raft.metadata" (list . "") }}
data:
  {{- range list "cluster-secret" "admin-token" "metrics-token" }}
  {{ . }}: {{ dig "data" . (randAlphaNum 43 | b64enc) $live }}
  {{- end }}
{{- end }}

{{- if and (include "raft.hasTls" .) (not .Values.tls.existingSecret) (.Values.tls.issuerRef).name }}
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "raft.metadata" (list . "") }}
spec:
  secretName: {{ include "raft.tlsSecret" . }}
  issuerRef: {{ toJson .Values.tls.issuerRef }}
  dnsNames:
    - '*.{{ include "raft.domain" . }}'
    - {{ .Release.Name }}.{{ .Release.Namespace }}.svc
    {{- range .Values.tls.dnsNames }}
    - {{ quote . }}
    {{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Always }
{{- end }}

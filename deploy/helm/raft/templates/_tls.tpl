{{/* Not empty if the admin API serves HTTPS, for which the pods have a certificate. */}}
{{- define "raft.hasTls" -}}
{{- $isChosen := kindIs "bool" .Values.adminTls -}}
{{- if and .Values.tls.enabled $isChosen (not .Values.adminTls) -}}
{{- fail "tls.enabled serves the admin API with TLS too: leave out adminTls" -}}
{{- else if or .Values.tls.enabled .Values.adminTls -}}
yes
{{- else if not $isChosen -}}
{{- $live := lookup "v1" "ConfigMap" .Release.Namespace .Release.Name | dig "data" "node.yaml" "" | fromYaml -}}
{{- if and $live.consensus (not (dig "consensus" "admin_api" "tls" "cert_file" "" $live)) -}}
{{- fail "this release serves its admin API, and so its tokens, in plain text. Set adminTls=true and give the clients the authority, or adminTls=false to stay so: see docs/guides/kubernetes.md#tls" -}}
{{- end -}}
yes
{{- end -}}
{{- end }}

{{- define "raft.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (print .Release.Name "-tls") }}
{{- end }}

{{/* Not empty if the chart makes the authority and the certificate. */}}
{{- define "raft.hasOwnAuthority" -}}
{{- if and (include "raft.hasTls" .) (not .Values.tls.existingSecret) (not (.Values.tls.issuerRef).name) }}yes{{ end -}}
{{- end }}

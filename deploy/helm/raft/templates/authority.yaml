{{- if include "raft.hasOwnAuthority" . }}
{{- if .Values.tls.issuerRef }}{{ fail "tls.issuerRef needs a name" }}{{ end }}
{{- include "raft.needsLookup" . }}
{{- $days := 3650 }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (print .Release.Name "-ca") | dig "data" dict }}
{{- $ca := dict }}
{{- if $kept }}
{{- $ca = buildCustomCert (get $kept "ca.crt") (get $kept "ca.key") }}
{{- else }}
{{- $ca = genCA (printf "Authority of %s" .Release.Name) $days }}
{{- end }}
{{- $service := printf "%s.%s" .Release.Name .Release.Namespace }}
{{- $names := list (print "*." (include "raft.domain" .)) .Release.Name $service (print $service ".svc") (print $service ".svc.cluster.local") "localhost" }}
{{- $names = concat $names (.Values.tls.dnsNames | default list) }}
{{- $live := lookup "v1" "Secret" .Release.Namespace (include "raft.tlsSecret" .) }}
{{- $data := dig "data" dict $live }}
{{- if or (not $kept) (ne (dig "metadata" "annotations" "raft/names" "" $live) (join "," $names)) }}
{{- $issued := genSignedCert .Release.Name (list "127.0.0.1") $names $days $ca }}
{{- $data = dict "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) "ca.crt" (b64enc $ca.Cert) }}
{{- end }}
# No pod mounts the authority's key.
apiVersion: v1
kind: Secret
{{ include "raft.metadata" (list . "-ca") }}
data:
  ca.crt: {{ b64enc $ca.Cert }}
  ca.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
{{ include "raft.metadata" (list . "-tls") }}
  annotations:
    # An upgrade issues a new certificate only if these change.
    raft/names: {{ join "," $names | quote }}
data: {{ toJson $data }}
{{- end }}

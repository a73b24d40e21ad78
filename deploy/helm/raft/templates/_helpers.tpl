{{- define "raft.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "raft.labels" -}}
{{ include "raft.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The metadata of an object, given the context and the suffix of its name. */}}
{{- define "raft.metadata" -}}
{{- $root := index . 0 -}}
metadata:
  name: {{ print $root.Release.Name (index . 1) | quote }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "raft.labels" $root | nindent 4 }}
{{- end }}

{{/* The DNS domain of the pods. */}}
{{- define "raft.domain" -}}
{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "raft.secret" -}}
{{ .Values.existingSecret | default .Release.Name }}
{{- end }}

{{- define "raft.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (print .Release.Name "-tls") }}
{{- end }}

{{/* An upgrade keeps what `kubectl scale` has set, and never stops half of the pods or more. */}}
{{- define "raft.replicas" -}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "replicas" -1 | int -}}
{{- $wanted := .Values.replicas | default (ternary $live 3 (ge $live 0)) | int -}}
{{- if and (gt $live 0) (le (mul 2 $wanted) $live) -}}
{{- fail (printf "scaling from %d to %d pods would lose the quorum: keep at least %d in this step" $live $wanted (add (div $live 2) 1)) -}}
{{- end -}}
{{ $wanted }}
{{- end }}

{{- define "raft.defaultConfig" -}}
consensus:
  node_id: ${POD_NAME}
  cluster_id: {{ .Release.Name | quote }}
  bind_addr: ${LISTEN_ADDRESS}
  bind_port: 7000
  advertise_addr: ${POD_IP}
  {{- /* Further pods join, so that scaling does not change this file and restart the others. */}}
  bootstrap_expect: {{ min 3 (.Values.replicas | default 3) }}
  discovery:
    type: kubernetes
    service_name: {{ .Release.Name }}-peers
    bootstrap_record: {{ .Release.Name }}-bootstrap
  storage:
    path: /var/lib/raft/data
  security:
    cluster_secret_file: /run/raft/secrets/cluster-secret
    {{- if .Values.tls.enabled }}
    enable_mtls: true
    cert_file: /run/raft/tls/tls.crt
    key_file: /run/raft/tls/tls.key
    ca_file: /run/raft/tls/ca.crt
    peer_names: ['*.{{ include "raft.domain" . }}']
    {{- end }}
  admin_api:
    bind_addr: ${LISTEN_ADDRESS}
    bind_port: 8080
    advertise_url: {{ ternary "https" "http" .Values.tls.enabled }}://${POD_NAME}.{{ include "raft.domain" . }}:8080
    enable_auth: true
    api_key_file: /run/raft/secrets/admin-token
    tokens:
      - { name: metrics, role: read, token_file: /run/raft/secrets/metrics-token }
    {{- if .Values.tls.enabled }}
    tls:
      cert_file: /run/raft/tls/tls.crt
      key_file: /run/raft/tls/tls.key
    {{- end }}
{{- end }}

{{- define "raft.config" -}}
{{ mustMergeOverwrite (include "raft.defaultConfig" . | fromYaml) (deepCopy .Values.config) | toYaml }}
{{- end }}

{{- define "raft.adminPath" -}}
{{ dig "consensus" "admin_api" "path_prefix" "/consensus" .Values.config }}
{{- end }}

{{/* A probe's request, given the context and the route. */}}
{{- define "raft.probe" -}}
{{- $root := index . 0 -}}
httpGet:
  port: admin
  path: {{ include "raft.adminPath" $root }}/{{ index . 1 }}
  scheme: {{ ternary "HTTPS" "HTTP" $root.Values.tls.enabled }}
{{- end }}

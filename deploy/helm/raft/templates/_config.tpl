{{- define "raft.defaultConfig" -}}
{{- $hasTls := not (empty (include "raft.hasTls" .)) -}}
{{- $given := dig "consensus" dict .Values.config -}}
{{- if include "raft.isExample" . }}
http:
  host: ${LISTEN_ADDRESS}
  port: ${APP_PORT}
{{- end }}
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
    advertise_url: {{ ternary "https" "http" $hasTls }}://${POD_NAME}.{{ include "raft.domain" . }}:{{ dig "admin_api" "bind_port" 8080 $given | int }}
    enable_auth: true
    api_key_file: /run/raft/secrets/admin-token
    {{- if $hasTls }}
    tls:
      cert_file: /run/raft/tls/tls.crt
      key_file: /run/raft/tls/tls.key
    {{- end }}
  {{- if (.Values.etcd).enabled }}
  {{- if not (or .Values.tls.enabled (dig "etcd_api" "tls" "ca_file" "" $given) (dig "etcd_api" "allow_unauthenticated" false $given)) }}
  {{- fail "etcd.enabled needs tls.enabled, or config.consensus.etcd_api.allow_unauthenticated to let every client change all keys" }}
  {{- end }}
  etcd_api:
    enabled: true
    bind_addr: ${LISTEN_ADDRESS}
    advertise_url: {{ if or .Values.tls.enabled (dig "etcd_api" "tls" "cert_file" "" $given) }}https{{ else }}http{{ end }}://${POD_NAME}.{{ include "raft.domain" . }}:{{ dig "etcd_api" "bind_port" 2379 $given | int }}
    {{- if .Values.tls.enabled }}
    tls:
      cert_file: /run/raft/tls/tls.crt
      key_file: /run/raft/tls/tls.key
      ca_file: /run/raft/tls/ca.crt
    {{- end }}
  {{- end }}
{{- end }}

{{- define "raft.config" -}}
{{- $config := mustMergeOverwrite (include "raft.defaultConfig" . | fromYaml) (deepCopy .Values.config) -}}
{{- if not (include "raft.isExample" .) }}{{ $_ := unset $config "http" }}{{ end -}}
{{- /* Lists are not merged, so the token of the ServiceMonitor is added to the user's. A node rejects a token that is listed twice. */ -}}
{{- $admin := $config.consensus.admin_api -}}
{{- $tokens := $admin.tokens | default list -}}
{{- $file := "/run/raft/secrets/metrics-token" -}}
{{- $isListed := contains (quote $file) (toJson $tokens) -}}
{{- range .Values.env -}}
{{- if and (eq (dig "valueFrom" "secretKeyRef" "key" "" .) "metrics-token") (contains (printf "${%s}" .name) (toJson $tokens)) }}{{ $isListed = true }}{{ end -}}
{{- end -}}
{{- if not $isListed }}{{ $_ := set $admin "tokens" (append $tokens (dict "name" "metrics" "role" "monitor" "token_file" $file)) }}{{ end -}}
{{ toYaml $config }}
{{- end }}

{{/* The ports that the pods serve, as the configuration file and `appPort` say, by name. */}}
{{- define "raft.ports" -}}
{{- $node := (include "raft.config" . | fromYaml).consensus -}}
{{- $ports := dict "raft" (int $node.bind_port | default 7000) "admin" (int $node.admin_api.bind_port | default 8080) -}}
{{- $etcd := $node.etcd_api | default dict -}}
{{- if and $etcd.enabled (not (regexMatch "^(127\\.|localhost$|::1$)" ($etcd.bind_addr | default "localhost"))) -}}
{{- $_ := set $ports "etcd" (int $etcd.bind_port | default 2379) -}}
{{- end -}}
{{- with include "raft.appPort" . }}{{ $_ := set $ports "app" (int .) }}{{ end -}}
{{- if ne (len $ports) (values $ports | uniq | len) }}{{ fail (printf "the ports must differ: %s" (toJson $ports)) }}{{ end -}}
{{ toYaml $ports }}
{{- end }}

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
    {{- $policy := .Values.networkPolicy }}
    {{- $from := dict "app" $policy.appFrom "admin" (concat ($policy.adminFrom | default list) ($policy.clientFrom | default list)) }}
    {{- $_ := set $from "etcd" (dig "etcdFrom" (list (dict "podSelector" dict)) $policy) }}
    {{- range $name, $_ := include "raft.ports" . | fromYaml }}
    {{- /* A rule with an empty `from` would admit everybody. */}}
    {{- with index $from $name }}
    - ports: [{ port: {{ $name }} }]
      from: {{ toJson . }}
    {{- end }}
    {{- end }}
{{- end }}

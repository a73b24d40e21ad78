{{- define "raft.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* A value as it was typed. Helm reads every number in a file as a float, and would print a large one with an exponent. */}}
{{- define "raft.text" -}}
{{ if kindIs "float64" . }}{{ toJson . }}{{ else }}{{ toString . }}{{ end }}
{{- end }}

{{/* Labels or annotations, whose values must be strings. */}}
{{- define "raft.strings" -}}
{{- $strings := dict -}}
{{- range $name, $value := . }}{{ $_ := set $strings $name (include "raft.text" $value) }}{{ end -}}
{{ toYaml $strings }}
{{- end }}

{{/* Labels, given the context and those of one object. The labels that selectors use cannot be overridden. */}}
{{- define "raft.labels" -}}
{{- $root := index . 0 -}}
{{- $common := $root.Values.commonLabels | default dict -}}
{{- $own := index . 1 | default dict -}}
{{- range $name, $_ := include "raft.selector" $root | fromYaml -}}
{{- if or (hasKey $common $name) (hasKey $own $name) }}{{ fail (printf "the label %s is set by the chart: remove it from the values" $name) }}{{ end -}}
{{- end -}}
{{- if hasKey $common "app.kubernetes.io/component" }}{{ fail "the label app.kubernetes.io/component tells the Services apart: move it from commonLabels to podLabels" }}{{ end -}}
{{ include "raft.strings" (mergeOverwrite (deepCopy $common) $own (include "raft.selector" $root | fromYaml) (dict "app.kubernetes.io/managed-by" $root.Release.Service)) }}
{{- end }}

{{/* The metadata of an object, given the context, the suffix of its name, and optionally its own labels. */}}
{{- define "raft.metadata" -}}
{{- $root := index . 0 -}}
metadata:
  name: {{ print $root.Release.Name (index . 1) | quote }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "raft.labels" (list $root (slice . 2 | first)) | nindent 4 }}
{{- end }}

{{/* The DNS domain of the pods. */}}
{{- define "raft.domain" -}}
{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "raft.secret" -}}
{{ .Values.existingSecret | default .Release.Name }}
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

{{/* A Kubernetes quantity, such as 512Mi, as a number. */}}
{{- define "raft.quantity" -}}
{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 -}}
{{- $unit := regexFind "[A-Za-z]+$" (toString .) -}}
{{ mulf (trimSuffix $unit (toString .)) (get $units $unit) }}
{{- end }}

{{/*
A member sizes its map by its memory limit, so an upgrade never adds or lowers one. Version 0.3.0 of the chart took the request
as the limit, and pods that run that way continue to, until the request is lowered.
*/}}
{{- define "raft.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- $request := ($resources.requests).memory -}}
{{- range lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "template" "spec" "containers" list -}}
{{- $limit := dig "resources" "limits" "memory" "" . -}}
{{- if and $request $limit (eq .name "node") (eq $limit (dig "resources" "requests" "memory" "" .)) -}}
{{- if ge (include "raft.quantity" $request | float64) (include "raft.quantity" $limit | float64) -}}
{{- $resources = merge $resources (dict "limits" (dict "memory" $request)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{ toJson $resources }}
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
  scheme: {{ ternary "HTTP" "HTTPS" (empty (include "raft.hasTls" $root)) }}
{{- end }}

{{/*
Refuses a render that would generate a secret, but cannot find the one that it generated before. With a cluster, even an empty
list is an object.
*/}}
{{- define "raft.needsLookup" -}}
{{- if not (lookup "v1" "Secret" .Release.Namespace "") -}}
{{- $needed := list -}}
{{- if not .Values.existingSecret }}{{ $needed = append $needed "existingSecret" }}{{ end -}}
{{- if include "raft.hasOwnAuthority" . }}{{ $needed = append $needed "tls.existingSecret or tls.issuerRef" }}{{ end -}}
{{- fail (printf "this render cannot read the cluster, as with helm template or Argo CD, so it would replace the secrets each time, and new pods could not join the others. Set %s, or use --dry-run=server: see docs/guides/kubernetes.md#argo-cd" (join ", and " $needed)) -}}
{{- end -}}
{{- end }}

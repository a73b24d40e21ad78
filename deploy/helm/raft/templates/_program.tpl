{{/*
What the pods run. `helm upgrade --reuse-values` brings the defaults of the installed chart instead of this one's, so every
template must also work without the values that version 0.1.0 lacks. That version ran the example if `config` had the section
`http`, and another application if the section was null.
*/}}

{{/* Not empty if the pods run the example application. */}}
{{- define "raft.isExample" -}}
{{- if kindIs "bool" .Values.example -}}
{{ ternary "yes" "" .Values.example }}
{{- else if hasKey .Values.config "http" -}}
{{ if .Values.config.http }}yes{{ end }}
{{- else if lookup "v1" "ConfigMap" .Release.Namespace .Release.Name | dig "data" "node.yaml" "" | fromYaml | dig "http" "" -}}
yes
{{- end -}}
{{- end }}

{{/* The port of the application. Empty for the plain server, which has none. */}}
{{- define "raft.appPort" -}}
{{- $leavesExample := and (kindIs "bool" .Values.example) (not .Values.example) .Values.config.http -}}
{{- $isOwn := and (not (kindIs "bool" .Values.example)) (or (hasKey .Values.config "http") .Values.command) -}}
{{- if and .Values.appPort (not $leavesExample) -}}
{{ int .Values.appPort }}
{{- else if or (include "raft.isExample" .) $isOwn -}}
8000
{{- end -}}
{{- end }}

{{/* The command of the container. Empty for the image's entry point. */}}
{{- define "raft.command" -}}
{{- if .Values.maintenance -}}
["node", "-e", "process.on('SIGTERM', () => process.exit()); setInterval(() => {}, 1e9)"]
{{- else if .Values.command -}}
{{ toJson .Values.command }}
{{- else if include "raft.isExample" . -}}
["node", "/app/dist/node.js"]
{{- end -}}
{{- end }}

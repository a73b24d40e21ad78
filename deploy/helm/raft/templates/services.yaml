{{- $ports := include "raft.ports" . | fromYaml -}}
# For discovery, metrics, and clients that dial a pod. It lists pods that are not ready, because a node becomes ready only after it
# has found the others.
apiVersion: v1
kind: Service
{{ include "raft.metadata" (list . "-peers" (dict "app.kubernetes.io/component" "peers")) }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ipFamilyPolicy: {{ .Values.ipFamilyPolicy }}
  selector:
    {{- include "raft.selector" . | nindent 4 }}
  ports:
    {{- range $name := list "raft" "admin" "etcd" }}
    {{- with index $ports $name }}
    - { name: {{ $name }}, port: {{ . }}, targetPort: {{ $name }} }
    {{- end }}
    {{- end }}
---
# For clients: the pods that are ready. @raft/client uses the port `admin`.
apiVersion: v1
kind: Service
{{ include "raft.metadata" (list . "") }}
  {{- with (.Values.service).annotations }}
  annotations:
    {{- include "raft.strings" . | nindent 4 }}
  {{- end }}
spec:
  type: {{ (.Values.service).type | default "ClusterIP" }}
  ipFamilyPolicy: {{ .Values.ipFamilyPolicy }}
  selector:
    {{- include "raft.selector" . | nindent 4 }}
  ports:
    {{- range $name := list "app" "admin" "etcd" }}
    {{- with index $ports $name }}
    - { name: {{ $name }}, port: {{ . }}, targetPort: {{ $name }} }
    {{- end }}
    {{- end }}

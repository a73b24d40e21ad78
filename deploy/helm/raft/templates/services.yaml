# For discovery and metrics. It lists pods that are not ready, because a node becomes ready only after it has found the others.
apiVersion: v1
kind: Service
{{ include "raft.metadata" (list . "-peers") }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ipFamilyPolicy: {{ .Values.ipFamilyPolicy }}
  selector:
    {{- include "raft.selector" . | nindent 4 }}
  ports:
    - { name: raft, port: 7000, targetPort: raft }
    - { name: admin, port: 8080, targetPort: admin }
---
# For clients: the pods that are ready.
apiVersion: v1
kind: Service
{{ include "raft.metadata" (list . "") }}
spec:
  ipFamilyPolicy: {{ .Values.ipFamilyPolicy }}
  selector:
    {{- include "raft.selector" . | nindent 4 }}
  ports:
    - { name: app, port: {{ .Values.appPort }}, targetPort: app }
    - { name: admin, port: 8080, targetPort: admin }

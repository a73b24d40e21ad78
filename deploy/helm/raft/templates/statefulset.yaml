{{- $ports := include "raft.ports" . | fromYaml -}}
{{- $hasTls := include "raft.hasTls" . -}}
{{- $tag := include "raft.text" (dig "tag" "" .Values.image) | default .Chart.AppVersion -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "raft.metadata" (list . "") }}
spec:
  replicas: {{ include "raft.replicas" . }}
  serviceName: {{ .Release.Name }}-peers
  # No pod becomes ready alone, so they must not wait for each other.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: {{ .Values.persistence.whenScaled }}
  selector:
    matchLabels:
      {{- include "raft.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "raft.labels" (list . .Values.podLabels) | nindent 8 }}
      annotations:
        checksum/config: {{ include "raft.config" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- include "raft.strings" . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ .Release.Name | quote }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets: {{ toJson . }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: {{ int .Values.runAsUser }}
        runAsGroup: {{ int .Values.runAsUser }}
        fsGroup: {{ int .Values.runAsUser }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      {{- $term := dict "topologyKey" .Values.topologyKey "labelSelector" (dict "matchLabels" (include "raft.selector" . | fromYaml)) }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ toJson $term }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {{ toJson $term }}
          {{- end }}
      containers:
        - name: node
          image: {{ required "set image.repository to an image that you have built: see docs/guides/kubernetes.md" .Values.image.repository }}:{{ $tag }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- with include "raft.command" . }}
          command: {{ . }}
          {{- end }}
          {{- if and .Values.args (not .Values.maintenance) }}
          args: {{ toJson .Values.args }}
          {{- end }}
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: LISTEN_ADDRESS
              value: {{ .Values.listenAddress | default (ternary "0.0.0.0" "::" (eq .Values.ipFamilyPolicy "SingleStack")) | quote }}
            - name: APP_PORT
              value: {{ $ports.app | default 8000 | quote }}
            # For `kubectl exec POD -- raft …`.
            - name: RAFT_TOKEN
              valueFrom: { secretKeyRef: { name: {{ include "raft.secret" . | quote }}, key: admin-token } }
            - name: RAFT_ENDPOINT
              value: {{ if not $hasTls }}http://{{ end }}$(POD_NAME).{{ include "raft.domain" . }}:{{ $ports.admin }}
            {{- if $hasTls }}
            - name: RAFT_CACERT
              value: /run/raft/tls/ca.crt
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            {{- range $name, $port := $ports }}
            - { name: {{ $name }}, containerPort: {{ $port }} }
            {{- end }}
          {{- if not .Values.maintenance }}
          # livez does not depend on the quorum, which a restart cannot repair.
          startupProbe:
            {{- include "raft.probe" (list . "livez") | nindent 12 }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: {{ div .Values.startupSeconds 2 }}
          livenessProbe:
            {{- include "raft.probe" (list . "livez") | nindent 12 }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- end }}
          readinessProbe:
            {{- include "raft.probe" (list . "readyz") | nindent 12 }}
            periodSeconds: 2
            timeoutSeconds: 2
            # Longer than an election.
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep: { seconds: {{ .Values.preStopSeconds }} }
          resources: {{ include "raft.resources" . }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/raft }
            - { name: config, mountPath: /etc/raft, readOnly: true }
            - { name: secrets, mountPath: /run/raft/secrets, readOnly: true }
            {{- if $hasTls }}
            - { name: tls, mountPath: /run/raft/tls, readOnly: true }
            {{- end }}
            - { name: tmp, mountPath: /tmp }
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - name: config
          configMap: { name: {{ .Release.Name | quote }} }
        - name: secrets
          secret: { secretName: {{ include "raft.secret" . | quote }}, defaultMode: 288 } # 0440
        {{- if $hasTls }}
        - name: tls
          secret: { secretName: {{ include "raft.tlsSecret" . | quote }}, defaultMode: 288 }
        {{- end }}
        - name: tmp
          emptyDir: {}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}

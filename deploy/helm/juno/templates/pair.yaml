{{- if dig "pair" "enabled" false .Values.AsMap }}
{{- $name := printf "%s-pair" .Release.Name }}
{{- $archive := .Values.archive | default dict }}
{{- $location := required "pair.enabled needs archive.location" ($archive.location | default nil) }}
{{- $gateway := .Values.gateway }}
{{- $service := $gateway.service | default dict }}
{{- $pod := dict "root" . "values" .Values "labels" (dict "juno/part" "pair") }}
{{- $selector := dict "app.kubernetes.io/instance" .Release.Name "juno/part" "pair" | toJson }}
# Only the primary is ready, so only it gets the requests to this Service.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-gateway
  labels: {{- include "juno.labels" . | nindent 4 }}
  {{- include "juno.fields" (pick $service "annotations") | indent 2 }}
spec:
  {{- include "juno.fields" (pick $service "type") | indent 2 }}
  selector: {{ $selector }}
  ports:
    - { name: http, port: 7180 }
    {{- if $gateway.postgres }}
    - { name: postgres, port: 7132 }
    {{- end }}
{{- range $i := until 2 }}
---
# This Service leads to one pod in any role, so that a client with both addresses finds the standby.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $i }}
  labels: {{- include "juno.labels" $ | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $i }} }
  ports:
    - { name: http, port: 7180 }
    {{- if $gateway.postgres }}
    - { name: postgres, port: 7132 }
    {{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-gateway
  replicas: 2
  # The standby is never ready, so nothing may wait for it.
  podManagementPolicy: Parallel
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: {{ $selector }} }
  template:
    metadata: {{- include "juno.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "juno.pod" $pod | nindent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ .Values.topologyKey }}
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: {{ $selector }} }
      initContainers:
        - name: restore
          {{- include "juno.container" $pod | nindent 10 }}
          command: [sh, /scripts/restore, {{ quote $location }}, /secret/keys.tar]
          {{- include "juno.fields" (pick .Values "env" "envFrom") | indent 10 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: secret, mountPath: /secret, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with .Values.extraInitContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      containers:
        - name: juno
          {{- include "juno.container" $pod | nindent 10 }}
          args:
            - gateway
            - ledger
            - --listen=0.0.0.0:7180
            - --tokens=/tokens/tokens
            - {{ print "--archive=" $location | quote }}
            - --standby
            - --promote-after={{ .Values.pair.promoteAfter | default "15s" }}
            {{- with $archive.every }}
            - --archive-every={{ . }}
            {{- end }}
            {{- include "juno.gatewayArgs" $pod | indent 12 }}
            {{- with .Values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- include "juno.fields" (pick .Values "env" "envFrom") | indent 10 }}
          ports:
            - { name: http, containerPort: 7180 }
            {{- if $gateway.postgres }}
            - { name: postgres, containerPort: 7132 }
            {{- end }}
          {{- include "juno.probes" (dict "checks" "writes,signer" "period" 2 "scheme" (empty $gateway.tlsSecret | ternary "HTTP" "HTTPS")) | nindent 10 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: tokens, mountPath: /tokens, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $gateway.tlsSecret }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with .Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - { name: scripts, configMap: { name: {{ .Release.Name }}-scripts } }
        - { name: secret, secret: { secretName: {{ .Release.Name }}-keys } }
        - { name: tokens, secret: { secretName: {{ .Release.Name }}-tokens } }
        - { name: tmp, emptyDir: {} }
        {{- with $gateway.tlsSecret }}
        - { name: tls, secret: { secretName: {{ quote . }} } }
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.storage.size }} } }
{{- end }}

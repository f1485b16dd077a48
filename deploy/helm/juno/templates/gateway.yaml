{{- if and .Values.gateway.enabled (not (dig "pair" "enabled" false .Values.AsMap)) }}
{{- $name := printf "%s-gateway" .Release.Name }}
{{- $values := .Values.gateway }}
{{- $pod := dict "root" . "values" $values "labels" (dict "juno/part" "gateway") }}
{{- $selector := dict "app.kubernetes.io/instance" .Release.Name "juno/part" "gateway" | toJson }}
{{- $service := $values.service | default dict }}
{{- $replicas := dig "replicas" 1 $values }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
  {{- include "juno.fields" (pick $service "annotations") | indent 2 }}
spec:
  {{- include "juno.fields" (pick $service "type") | indent 2 }}
  selector: {{ $selector }}
  {{- if gt (int $replicas) 1 }}
  # A sign-in to the web UI is valid only on the gateway that has accepted it.
  sessionAffinity: ClientIP
  {{- end }}
  ports:
    - { name: http, port: 7180 }
    {{- if $values.postgres }}
    - { name: postgres, port: 7132 }
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  replicas: {{ $replicas }}
  {{- with $values.strategy }}
  strategy: {{ toJson . }}
  {{- else }}
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  {{- end }}
  selector: { matchLabels: {{ $selector }} }
  template:
    metadata: {{- include "juno.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "juno.pod" $pod | nindent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ .Values.topologyKey }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ $selector }} }
      initContainers:
        - name: unpack
          {{- include "juno.container" $pod | nindent 10 }}
          command: [tar, -xf, /secret/clients.tar, -C, /var/lib/juno]
          volumeMounts:
            - { name: clients, mountPath: /var/lib/juno }
            - { name: secret, mountPath: /secret, readOnly: true }
        {{- with $values.extraInitContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      containers:
        - name: gateway
          {{- include "juno.container" $pod | nindent 10 }}
          args:
            - gateway
            - --connect=.
            - --listen=0.0.0.0:7180
            - --tokens=/tokens/tokens
            {{- include "juno.gatewayArgs" $pod | indent 12 }}
            {{- with $values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- include "juno.fields" (pick $values "env" "envFrom") | indent 10 }}
          ports:
            - { name: http, containerPort: 7180 }
            {{- if $values.postgres }}
            - { name: postgres, containerPort: 7132 }
            {{- end }}
          # The check "writes" would take all gateways away during a halt, when they still serve reads.
          {{- include "juno.probes" (dict "checks" "signer" "scheme" (empty $values.tlsSecret | ternary "HTTP" "HTTPS")) | nindent 10 }}
          # The Service sends requests to a pod for a moment after its deletion.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          volumeMounts:
            - { name: clients, mountPath: /var/lib/juno }
            - { name: tokens, mountPath: /tokens, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $values.tlsSecret }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            {{- with $values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with $values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - { name: clients, emptyDir: { medium: Memory } }
        - { name: secret, secret: { secretName: {{ .Release.Name }}-clients } }
        - { name: tokens, secret: { secretName: {{ .Release.Name }}-tokens } }
        - { name: tmp, emptyDir: {} }
        {{- with $values.tlsSecret }}
        - { name: tls, secret: { secretName: {{ quote . }} } }
        {{- end }}
        {{- with $values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- if gt (int $replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector: { matchLabels: {{ $selector }} }
{{- end }}
{{- end }}

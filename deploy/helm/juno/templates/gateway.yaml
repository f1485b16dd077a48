{{- if .Values.gateway.enabled }}
{{- $name := printf "%s-gateway" .Release.Name }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  selector: { app.kubernetes.io/instance: {{ .Release.Name }}, juno/part: gateway }
  ports:
    - { name: http, port: 7180 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/instance: {{ .Release.Name }}, juno/part: gateway }
  template:
    metadata:
      labels:
        {{- include "juno.labels" . | nindent 8 }}
        juno/part: gateway
    spec:
      {{- include "juno.pod" . | nindent 6 }}
      initContainers:
        - name: unpack
          {{- include "juno.image" . | nindent 10 }}
          command: [tar, -xf, /secret/clients.tar, -C, /var/lib/juno]
          volumeMounts:
            - { name: clients, mountPath: /var/lib/juno }
            - { name: secret, mountPath: /secret, readOnly: true }
      containers:
        - name: gateway
          {{- include "juno.image" . | nindent 10 }}
          args: [gateway, --connect=., "--listen=0.0.0.0:7180", --tokens=/tokens/tokens]
          ports:
            - { name: http, containerPort: 7180 }
          # /readyz fails while writes cannot commit, and the only gateway still answers reads.
          {{- include "juno.probes" "/livez" | nindent 10 }}
          volumeMounts:
            - { name: clients, mountPath: /var/lib/juno }
            - { name: tokens, mountPath: /tokens, readOnly: true }
      volumes:
        - { name: clients, emptyDir: { medium: Memory } }
        - { name: secret, secret: { secretName: {{ .Release.Name }}-clients } }
        - { name: tokens, secret: { secretName: {{ .Release.Name }}-tokens } }
{{- end }}

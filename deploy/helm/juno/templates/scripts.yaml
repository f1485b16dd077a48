apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-scripts
  labels: {{- include "juno.labels" . | nindent 4 }}
data: {{- (.Files.Glob "scripts/*").AsConfig | nindent 2 }}

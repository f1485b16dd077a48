{{- define "juno.labels" -}}
app.kubernetes.io/name: juno
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "juno.image" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- define "juno.pod" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 7180
  fsGroup: 7180
  # Otherwise every mount makes the key files readable by the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
automountServiceAccountToken: false
terminationGracePeriodSeconds: 90
{{- end }}

{{/* The argument is the path of the readiness probe. */}}
{{- define "juno.probes" -}}
# A node that was away for long executes what it missed before it answers.
startupProbe:
  httpGet: { path: /livez, port: http }
  periodSeconds: 10
  failureThreshold: 360
livenessProbe:
  httpGet: { path: /livez, port: http }
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: { path: {{ . }}, port: http }
  timeoutSeconds: 5
{{- end }}

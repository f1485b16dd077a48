{{/*
helm upgrade --reuse-values omits the defaults of values that the installed chart lacks, so every
template must work without them.

In the arguments below, "root" is the chart's context, and "values" are those of the nodes or of
the gateway.
*/}}

{{- define "juno.labels" -}}
app.kubernetes.io/name: juno
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The fields of a dictionary that are not empty. */}}
{{- define "juno.fields" -}}
{{- range $name, $value := . }}
{{- if $value }}
{{ toYaml (dict $name $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* A pod's metadata. Selectors use "labels", so podLabels cannot replace them. */}}
{{- define "juno.podMetadata" -}}
{{- $own := include "juno.labels" .root | fromYaml -}}
labels: {{- merge $own .labels (.values.podLabels | default dict) | toYaml | nindent 2 }}
{{- include "juno.fields" (dict "annotations" .values.podAnnotations) }}
{{- end }}

{{- define "juno.podSecurity" -}}
runAsNonRoot: true
runAsUser: 7180
fsGroup: 7180
# Otherwise every mount makes the key files readable by the group.
fsGroupChangePolicy: OnRootMismatch
seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "juno.pod" -}}
{{- $security := include "juno.podSecurity" . | fromYaml -}}
securityContext: {{- mergeOverwrite $security (.values.podSecurityContext | default dict) | toYaml | nindent 2 }}
automountServiceAccountToken: false
terminationGracePeriodSeconds: 90
{{- include "juno.fields" (pick .root.Values "imagePullSecrets") }}
{{- include "juno.fields" (pick .values "serviceAccountName" "nodeSelector" "tolerations" "affinity" "priorityClassName") }}
{{- end }}

{{/* A quota requires resources of init containers too. Equal ones add nothing to the pod's. */}}
{{- define "juno.container" -}}
{{- $image := mergeOverwrite (deepCopy .root.Values.image) (.values.image | default dict) -}}
image: "{{ $image.repository }}:{{ $image.tag | default .root.Chart.AppVersion }}"
imagePullPolicy: {{ $image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- include "juno.fields" (pick .values "resources") }}
{{- end }}

{{/* "checks" are those of /readyz, "period" their optional interval, and "scheme" is HTTP or HTTPS. */}}
{{- define "juno.probes" -}}
# A node that was away for long executes what it missed before it answers.
startupProbe:
  httpGet: { path: /livez, port: http, scheme: {{ .scheme }} }
  periodSeconds: 10
  failureThreshold: 360
livenessProbe:
  httpGet: { path: /livez, port: http, scheme: {{ .scheme }} }
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: { path: "/readyz?check={{ .checks }}", port: http, scheme: {{ .scheme }} }
  timeoutSeconds: 5
  {{- with .period }}
  periodSeconds: {{ . }}
  {{- end }}
{{- end }}

{{/* The flags that say how tokens cross the network. With "proxied", a proxy has the certificate. */}}
{{- define "juno.tlsArgs" -}}
{{- if .root.Values.gateway.tlsSecret }}
- --tls-cert=/tls/tls.crt
- --tls-key=/tls/tls.key
{{- else if .root.Values.plaintext }}
- --plaintext
{{- else if not .proxied }}
{{- fail "tokens would cross the network in clear text: set gateway.tlsSecret, or plaintext=true on a private network" }}
{{- end }}
{{- end }}

{{/* The flags that follow from the values of the gateway. "values" are those of its pod. */}}
{{- define "juno.gatewayArgs" -}}
{{- $gateway := .root.Values.gateway }}
{{- with $gateway.signAs }}
- {{ print "--sign-as=" . | quote }}
{{- end }}
{{- if $gateway.postgres }}
- --pg=0.0.0.0:7132
{{- end }}
{{- $proxied := and (not $gateway.postgres) (contains "--trusted-proxy" (toJson .values.extraArgs)) }}
{{- include "juno.tlsArgs" (dict "root" .root "values" .values "proxied" $proxied) }}
{{- if and $gateway.postgres $gateway.tlsSecret }}
- --require-tls
{{- end }}
{{- end }}

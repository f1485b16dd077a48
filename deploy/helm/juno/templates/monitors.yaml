{{- $values := .Values.podMonitor | default dict }}
{{- if $values.enabled }}
{{- range $part := dig "pair" "enabled" false .Values.AsMap | ternary (list "pair") (list "node" "gateway") }}
{{- $secret := required "podMonitor.tokenSecret must name a Secret with a read token" $values.tokenSecret }}
{{- if and (eq $part "node") (not $.Values.nodeTokensSecret) }}
{{- fail "podMonitor.enabled needs nodeTokensSecret: a Secret whose key tokens has the line of Prometheus's token" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $.Release.Name }}-{{ $part }}
  labels: {{- merge (include "juno.labels" $ | fromYaml) ($values.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: { app.kubernetes.io/instance: {{ $.Release.Name }}, juno/part: {{ $part }} }
  podMetricsEndpoints:
    - port: http
      authorization:
        credentials:
          name: {{ quote $secret }}
          key: token
      {{- if $.Values.gateway.tlsSecret }}
      scheme: https
      {{- with $values.tlsConfig }}
      tlsConfig: {{ toJson . }}
      {{- else }}
      tlsConfig:
        serverName: {{ $.Release.Name }}-gateway.{{ $.Release.Namespace }}.svc
        ca: { secret: { name: {{ quote $.Values.gateway.tlsSecret }}, key: ca.crt } }
      {{- end }}
      {{- end }}
      # The labels that deploy/alerts.yml expects.
      relabelings:
        - { action: replace, targetLabel: job, replacement: juno/{{ $.Release.Namespace }}/{{ $.Release.Name }} }
        - { action: replace, targetLabel: part, replacement: {{ $part }} }
        - { action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
{{- end }}
{{- end }}

{{- if not (dig "pair" "enabled" false .Values.AsMap) }}
{{- $root := . }}
{{- $archive := .Values.archive | default dict }}
{{- $env := .Values.env | default list }}
{{- $gateway := .Values.gateway }}
{{- $serving := $gateway.nodes | default list | toStrings }}
{{- range $serving }}{{ if or (lt (int .) 1) (gt (int .) (int $root.Values.nodes)) }}{{ fail (print "gateway.nodes: there is no node " .) }}{{ end }}{{ end }}
{{- if and $archive.every (not $archive.location) }}{{ fail "archive.every needs archive.location" }}{{ end }}
{{- /* The variable overrides the setting that --archive has stored in a volume, so the location can change. */}}
{{- with $archive.location }}
{{- range $env }}{{ if eq .name "JUNO_ARCHIVE" }}{{ fail "archive.location sets JUNO_ARCHIVE: remove it from env" }}{{ end }}{{ end }}
{{- $env = append $env (dict "name" "JUNO_ARCHIVE" "value" .) }}
{{- end }}
{{- range $number := untilStep 1 (int (add1 .Values.nodes)) 1 }}
{{- $name := printf "%s-node%d" $root.Release.Name $number }}
{{- $pod := dict "root" $root "values" $root.Values "labels" (dict "juno/node" $name "juno/part" "node") }}
{{- /* A node that serves applications has the tokens, the flags and the key of the gateway. */}}
{{- $serves := has (toString $number) $serving }}
{{- $signs := and $serves $gateway.signAs }}
{{- $postgres := and $serves $gateway.postgres }}
{{- $tokens := ternary (print $root.Release.Name "-tokens") $root.Values.nodeTokensSecret $serves }}
{{- $tls := and $tokens $gateway.tlsSecret }}
---
# Others reach the node before it is ready: they bring it up to date.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" $root | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { juno/node: {{ $name }} }
  ports:
    - { name: juno, port: 7101 }
    - { name: http, port: 7180 }
    {{- if $postgres }}
    - { name: postgres, port: 7132 }
    {{- end }}
---
# One for each node, because each has its own address in the membership.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "juno.labels" $root | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: 1
  # A disruption budget does not limit rolling updates: all nodes would restart together.
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: { juno/node: {{ $name }} } }
  template:
    metadata: {{- include "juno.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "juno.pod" $pod | nindent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ $root.Values.topologyKey }}
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/instance: {{ $root.Release.Name }}, juno/part: node }
      initContainers:
        - name: volume
          {{- include "juno.container" $pod | nindent 10 }}
          command: [sh, /scripts/wait]
          env:
            - { name: NODE, value: {{ quote $number }} }
            - { name: POD, value: {{ $name }}-0 }
            - { name: NAMESPACE, value: {{ quote $root.Release.Namespace }} }
            - { name: MAINTENANCE, value: {{ toStrings $root.Values.maintenance | has (toString $number) | quote }} }
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: tmp, mountPath: /tmp }
        {{- if $signs }}
        # The key comes from the Secret at each start, because a recovered volume lacks it.
        - name: key
          {{- include "juno.container" $pod | nindent 10 }}
          command: [tar, -xf, /secret/clients.tar, -C, node, {{ printf "keys/%s.key" $signs | quote }}]
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: secret, mountPath: /secret, readOnly: true }
        {{- end }}
        {{- with $root.Values.extraInitContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      containers:
        - name: juno
          {{- include "juno.container" $pod | nindent 10 }}
          args:
            - server
            - node
            - --listen=0.0.0.0:7101
            - --gateway=0.0.0.0:7180
            {{- if $serves }}
            - --tokens=/tokens/tokens
            {{- include "juno.gatewayArgs" (dict "root" $root "values" $gateway) | indent 12 }}
            {{- with $gateway.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
            {{- else if $tokens }}
            - --tokens=/tokens/tokens
            {{- include "juno.tlsArgs" $pod | indent 12 }}
            {{- else }}
            # The port has no token that could be overheard, and answers only the probes.
            - --tokens=/dev/null
            - --plaintext
            {{- end }}
            - --log-format=json
            {{- with $archive.location }}
            - {{ printf "--archive=%s" . | quote }}
            {{- end }}
            {{- with $archive.every }}
            - --archive-every={{ . }}
            {{- end }}
            {{- with $root.Values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- include "juno.fields" (dict "env" $env "envFrom" $root.Values.envFrom) | indent 10 }}
          ports:
            - { name: juno, containerPort: 7101 }
            - { name: http, containerPort: 7180 }
            {{- if $postgres }}
            - { name: postgres, containerPort: 7132 }
            {{- end }}
          # The disruption budget counts ready pods, so a voter that does not vote must not be one.
          {{- include "juno.probes" (dict "checks" "writes,vote" "scheme" (empty $tls | ternary "HTTP" "HTTPS")) | nindent 10 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            {{- if $tokens }}
            - { name: tokens, mountPath: /tokens, readOnly: true }
            {{- end }}
            {{- if $tls }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            - { name: tmp, mountPath: /tmp }
            {{- with $root.Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with $root.Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - { name: scripts, configMap: { name: {{ $root.Release.Name }}-scripts } }
        {{- if $signs }}
        - { name: secret, secret: { secretName: {{ $root.Release.Name }}-clients } }
        {{- end }}
        {{- with $tokens }}
        - { name: tokens, secret: { secretName: {{ quote . }} } }
        {{- end }}
        {{- with $tls }}
        - { name: tls, secret: { secretName: {{ quote . }} } }
        {{- end }}
        - { name: tmp, emptyDir: {} }
        {{- with $root.Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $root.Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ $root.Values.storage.size }} } }
{{- end }}
---
# As many may be away as the cluster bears.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "juno.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ div (sub .Values.nodes 1) 3 }}
  selector:
    matchLabels: { app.kubernetes.io/instance: {{ .Release.Name }}, juno/part: node }
{{- end }}

{{- $root := . }}
{{- range $number := untilStep 1 (int (add1 .Values.nodes)) 1 }}
{{- $name := printf "%s-node%d" $root.Release.Name $number }}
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
---
# One for each node, because each has a key that no other may see.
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
    metadata:
      labels:
        {{- include "juno.labels" $root | nindent 8 }}
        juno/node: {{ $name }}
        juno/part: node
    spec:
      {{- include "juno.pod" $root | nindent 6 }}
      {{- with $root.Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: {{ $root.Values.topologyKey }}
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/instance: {{ $root.Release.Name }}, juno/part: node }
      initContainers:
        # The first time only: afterwards the volume is newer than the Secret.
        - name: unpack
          {{- include "juno.image" $root | nindent 10 }}
          command: [sh, -c, "test -e node/genesis || { mkdir -p node && tar -xf /secret/node.tar -C node; }"]
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: secret, mountPath: /secret, readOnly: true }
      containers:
        - name: juno
          {{- include "juno.image" $root | nindent 10 }}
          args:
            - server
            - node
            - --listen=0.0.0.0:7101
            - --gateway=0.0.0.0:7180
            - --tokens=/tokens/tokens
            - --log-format=json
          {{- with $root.Values.env }}
          env: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with $root.Values.envFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - { name: juno, containerPort: 7101 }
            - { name: http, containerPort: 7180 }
          {{- include "juno.probes" "/readyz" | nindent 10 }}
          resources: {{- toYaml $root.Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/juno }
            - { name: tokens, mountPath: /tokens, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: secret, secret: { secretName: {{ $name }} } }
        - { name: tokens, secret: { secretName: {{ $root.Release.Name }}-tokens } }
        - { name: tmp, emptyDir: {} }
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

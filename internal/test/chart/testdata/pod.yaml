# Every setting of a pod, for the nodes and for the gateway.
<<: &pod
  resources: { requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 3Gi } }
  extraArgs: [--access-log]
  env: [{ name: JUNO_ARCHIVE, value: "s3://books" }]
  envFrom: [{ secretRef: { name: s3 } }]
  serviceAccountName: archive
  podAnnotations: { owner: treasury }
  podLabels: { team: books, juno/part: other }
  podSecurityContext: { runAsUser: 1000 }
  nodeSelector: { disk: ssd }
  tolerations: [{ key: ledger, operator: Exists }]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: rack }]
  priorityClassName: ledger
  extraVolumes: [{ name: agent, emptyDir: {} }]
  extraVolumeMounts: [{ name: agent, mountPath: /agent }]
  extraInitContainers:
    - name: first
      <<: &container
        image: tool
        resources: { limits: { cpu: 10m, memory: 10Mi } }
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
  extraContainers:
    - name: sidecar
      <<: *container
imagePullSecrets: [{ name: registry }]
gateway:
  <<: *pod
  service: { type: LoadBalancer, annotations: { internal: "true" } }

# docs/operate/KUBERNETES.md describes installation, upgrades and recovery.

# The image of deploy/Dockerfile, in a registry of yours. The tag "" stands for the release number
# of this chart.
image: { repository: juno, tag: latest, pullPolicy: IfNotPresent }
imagePullSecrets: []

# The number of node pods. It does not change the membership: see juno node add and juno node remove.
nodes: 4

# The numbers of nodes whose next pods mount their volumes and do not start Juno.
maintenance: []

# The volume of each node. Never restore one from a snapshot: the node would forget what it has
# signed since. Use juno node recover.
storage: { size: 50Gi, className: "" }

# Nodes and gateways are spread over this label. With topology.kubernetes.io/zone, a zone may fail
# if it has fewer than a third of the nodes: four nodes need four zones.
topologyKey: kubernetes.io/hostname

# Every node archives the log to this s3://BUCKET/PREFIX, and reads old entries from it. The AWS
# settings come from env, envFrom or serviceAccountName. "every" is the pause between the rounds,
# and a minute if it is empty.
archive: { location: "", every: "" }

# Runs a primary and its standby in place of the cluster and its gateway. It needs archive.location,
# and the Secret <release>-keys. The standby takes over after promoteAfter without a sign of life.
pair: { enabled: false, promoteAfter: 15s }

# Lets tokens and payments cross the cluster's network without TLS. Set this or gateway.tlsSecret.
plaintext: false

# A Secret whose key "tokens" has the line of the token with which Prometheus reads the nodes'
# metrics. With it, the nodes use the certificate of gateway.tlsSecret. Only those of gateway.nodes
# accept the applications' tokens.
nodeTokensSecret: ""

# The pods of the nodes. Each value is written as in a pod or a container.
resources:
  requests: { cpu: "1", memory: 2Gi }
  limits: { memory: 4Gi }
extraArgs: []
env: []
envFrom: []
serviceAccountName: ""
podAnnotations: {}
podLabels: {}
podSecurityContext: {} # replaces single fields, such as runAsUser
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
extraVolumes: []
extraVolumeMounts: []
extraInitContainers: []
extraContainers: []

# The gateway of the whole cluster. Its genesis and key come from the Secret <release>-clients.
gateway:
  # The numbers of the nodes that serve applications themselves, at <release>-nodeN. They take signAs,
  # postgres, tlsSecret and extraArgs from here. Their reads cost least, and an application trusts
  # the node that answers.
  nodes: []
  # Runs gateways that keep no ledger, at <release>-gateway. They compare the rows of several nodes.
  enabled: true
  replicas: 1
  strategy: {} # by default, a new pod is ready before an old one stops
  # Replaces single fields of image, so that the gateway can be upgraded after the nodes.
  image: {}
  # The client that signs JSON and SQL writes. Without one, callers sign their own commands.
  signAs: ""
  # Serves the PostgreSQL protocol on port 7132.
  postgres: false
  # A Secret of the type kubernetes.io/tls. Both ports then require TLS.
  tlsSecret: ""
  service: { type: "", annotations: {} }

  # The pods of the gateway. They inherit nothing from those of the nodes.
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 4Gi }
  extraArgs: []
  env: []
  envFrom: []
  serviceAccountName: ""
  podAnnotations: {}
  podLabels: {}
  podSecurityContext: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  extraVolumes: []
  extraVolumeMounts: []
  extraInitContainers: []
  extraContainers: []

# PodMonitors of the Prometheus Operator, for the nodes and the gateway.
podMonitor:
  enabled: false
  # A Secret whose key "token" has an unlimited read token. Its line must be in the Secret
  # <release>-tokens, and in nodeTokensSecret.
  tokenSecret: ""
  labels: {}
  # How Prometheus verifies gateway.tlsSecret. By default it expects the name
  # <release>-gateway.<namespace>.svc, and trusts that Secret's ca.crt.
  tlsConfig: {}

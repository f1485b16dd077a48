# The image of deploy/Dockerfile, in a registry of yours. The tag "" stands for the release number
# of this chart.
image: { repository: juno, tag: latest, pullPolicy: IfNotPresent }

# How many nodes there are. Each has a Secret of its own, <release>-node1 and so on, which the chart
# does not make: see templates/NOTES.txt. The number cannot be changed by itself: docs/OPERATIONS.md
# says how members come and go. There is no autoscaling of a quorum.
nodes: 4

# Where the volume of each node comes from. Never bring one back from a snapshot of the volume: the
# node has forgotten what it has signed since (juno node recover).
storage: { size: 50Gi, className: "" }

resources:
  requests: { cpu: "1", memory: 2Gi }
  limits: { memory: 4Gi }

# The environment of every node, written as in a container: settings such as JUNO_ARCHIVE, and the
# AWS variables of an archive in S3. docs/OPERATIONS.md has an example.
env: []
envFrom: []

# An existing service account for the nodes, where the cloud grants access to a bucket by identity.
serviceAccountName: ""

# Nodes on different machines; with one of zones beside it, a zone may fail.
topologyKey: kubernetes.io/hostname

# HTTP for the cluster as a whole, from the Secret <release>-clients. One at a time: reads that are
# ordered (read=ordered) are commands, which one program alone can number for a client.
gateway: { enabled: true }

# A cluster of four on one machine, to try it out: docker compose -f deploy/compose.yml up
#   http://localhost:7180  the ledger at node1, which computes the rows alone; reads cost least here
#   http://localhost:7181  the ledger at a gateway, which compares the rows of several nodes
#   http://localhost:9090  Prometheus      http://localhost:3000  Grafana
# docker compose -f deploy/compose.yml logs init shows the token for the ledger.
# Real nodes belong on machines of their own, each with nothing but its own directory.
name: juno

x-juno: &juno
  image: juno
  restart: unless-stopped
  volumes: ["juno:/var/lib/juno"]
  stop_grace_period: 90s
  depends_on:
    init: { condition: service_completed_successfully }

x-flags: &flags --gateway=0.0.0.0:7180
x-tokens: &tokens --tokens=tokens
# The containers' network does not leave this machine, and the ports are published on loopback.
x-plaintext: &plaintext --plaintext

services:
  init:
    image: juno
    build: { context: .., dockerfile: deploy/Dockerfile }
    volumes: ["juno:/var/lib/juno", "metrics:/metrics", "./docker/init:/init:ro"]
    entrypoint: [/init, /metrics]

  node1:
    <<: *juno
    command: [server, town/node1, *flags, *tokens, *plaintext]
    ports: ["127.0.0.1:7180:7180"]
  node2:
    <<: *juno
    command: [server, town/node2, *flags, *tokens, *plaintext]
  node3:
    <<: *juno
    command: [server, town/node3, *flags, *tokens, *plaintext]
  node4:
    <<: *juno
    command: [server, town/node4, *flags, *tokens, *plaintext]

  gateway:
    <<: *juno
    command: [gateway, --connect=town, "--listen=0.0.0.0:7180", *tokens, *plaintext]
    ports: ["127.0.0.1:7181:7180"]

  prometheus:
    image: docker.io/prom/prometheus:v3.5.0
    restart: unless-stopped
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro
      - metrics:/metrics:ro # its token; the volume of the nodes has their keys
    user: "7180"
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/tmp/prometheus]
    ports: ["127.0.0.1:9090:9090"]
    depends_on:
      init: { condition: service_completed_successfully }

  grafana:
    image: docker.io/grafana/grafana:12.0.2
    restart: unless-stopped
    environment: { GF_AUTH_ANONYMOUS_ENABLED: "true" }
    volumes:
      - ./docker/grafana.yml:/etc/grafana/provisioning/datasources/juno.yml:ro
      - ./docker/dashboards.yml:/etc/grafana/provisioning/dashboards/juno.yml:ro
      - ./grafana.json:/etc/grafana/dashboards/juno.json:ro
    ports: ["127.0.0.1:3000:3000"]

volumes:
  juno: {}
  metrics: {}

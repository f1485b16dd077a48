# Where Prometheus finds the nodes and the gateway of compose.yml. The token is one that may read.
global: { scrape_interval: 10s, evaluation_interval: 10s }
rule_files: [alerts.yml]
scrape_configs:
  - job_name: juno
    authorization: { credentials_file: /metrics/token }
    static_configs:
      - targets: ["node1:7180", "node2:7180", "node3:7180", "node4:7180"]
      - targets: ["gateway:7180"]
        labels: { part: gateway }

# Prometheus for a cluster of three nodes whose HTTP addresses are 127.0.0.1:7301 to 7303, as cluster/local starts them.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [rules.yml]
scrape_configs:
  - job_name: conclave
    static_configs:
      - targets: ['127.0.0.1:7301', '127.0.0.1:7302', '127.0.0.1:7303']
  # Web gateways with [metrics] address, if there are any:
  # - job_name: conclave-web
  #   static_configs:
  #     - targets: ['127.0.0.1:8081']
  # The node exporter of the machine that runs conclave-backup.timer:
  # - job_name: conclave-backup
  #   static_configs:
  #     - targets: ['127.0.0.1:9100']

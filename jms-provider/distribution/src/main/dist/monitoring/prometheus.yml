# A Prometheus scrape job. List the http.address of every node.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: corduroy
    static_configs:
      - targets: ["127.0.0.1:9780"]

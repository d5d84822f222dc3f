# A Prometheus scrape job. List the http.address of every node.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: corduroy
    # With authentication, a user who has the right monitor or is in http.metrics-users:
    # basic_auth: {username: prometheus, password_file: corduroy.password}
    # With tls.enabled:
    # scheme: https
    # tls_config: {ca_file: server.crt}
    static_configs:
      - targets: ["127.0.0.1:9780"]

# A Prometheus scrape job. List the http.address of every node.
scrape_configs:
  - job_name: corduroy
    static_configs:
      - targets: ["127.0.0.1:9780"]

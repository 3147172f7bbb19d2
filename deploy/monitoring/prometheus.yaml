# The nodes need an admin.address that Prometheus can reach; the default is 127.0.0.1.
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: resalehub
    scrape_interval: 15s
    authorization:
      credentials_file: admin-token # the nodes' admin.token
    static_configs:
      - targets: ["n1:9080", "n2:9080", "n3:9080"]

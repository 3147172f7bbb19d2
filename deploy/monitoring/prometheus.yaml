rule_files: [alerts.yaml]
scrape_configs:
  - job_name: resalehub
    scrape_interval: 15s
    authorization:
      credentials_file: admin-token # the nodes' admin.token
    static_configs:
      - targets: ["n1:9080", "n2:9080", "n3:9080"]

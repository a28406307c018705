# For `ftl start` or `ftl network up` on this machine, from the project's folder:
#
#     prometheus --config.file=grafana/prometheus/local.yml --storage.tsdb.path=ftl-data/prometheus
global:
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 5s

rule_files: ['rules/*.yml']

# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ['127.0.0.1:9093']

scrape_configs:
  # The targets that `ftl network create` wrote for its nodes.
  - job_name: fabric
    file_sd_configs:
      - files: ['../../ftl-data/network/connections/prometheus-*.json', 'targets/*.json', 'targets/*.yml']
    relabel_configs:
      - { source_labels: [node], target_label: instance }

  - job_name: ftl
    # Uncomment this once FTL has an account:
    # authorization: { credentials_file: secrets/ftl-token }
    static_configs:
      - targets: ['127.0.0.1:3850']

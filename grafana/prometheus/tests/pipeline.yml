# Tests of the alerts about the path of log lines into the store.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlCollectorBehind
    interval: 1m
    input_series:
      - { series: 'ftl_collector_lag_seconds{job="ftl",instance="ftl:3850",file="peer0.log"}', values: '0x10 90x15 0x30' }
      - { series: 'ftl_collector_lag_seconds{job="ftl",instance="ftl:3850",file="peer1.log"}', values: '20x60' }
    promql_expr_test:
      - expr: 'count by (file) (ALERTS{alertname="FtlCollectorBehind", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (file) (ALERTS{alertname="FtlCollectorBehind", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{file="peer0.log"}', value: 1 }
      - expr: 'count by (file) (ALERTS{alertname="FtlCollectorBehind", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []

  - name: FtlCollectorBehind in summaries
    interval: 1m
    input_series:
      - { series: 'ftl_summaries_lag_seconds{job="ftl",instance="ftl:3850"}', values: '3x10 90x15' }
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="FtlCollectorBehind", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count(ALERTS{alertname="FtlCollectorBehind", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{}', value: 1 }

  - name: FtlStoreFails
    interval: 1m
    input_series:
      - { series: 'ftl_collector_write_retries_total{job="ftl",instance="ftl:3850"}', values: '0x10 0+4x10 40x30' }
      - { series: 'ftl_collector_write_retries_total{job="ftl",instance="other:3850"}', values: '7x60' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 18m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []

  - name: FtlStoreFails for one of several networks
    interval: 1m
    input_series:
      - { series: 'ftl_network_up{job="ftl",instance="ftl:3850",network="trade"}', values: '1x30' }
      - { series: 'ftl_network_up{job="ftl",instance="ftl:3850",network="food"}', values: '1x10 0x20' }
    promql_expr_test:
      - expr: 'count by (network) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{network="food"}', value: 1 }

  - name: FtlRecordsDropped
    interval: 1m
    input_series:
      - { series: 'ftl_collector_missed_files_total{job="ftl",instance="ftl:3850"}', values: '0x10 1x60' }
      - { series: 'ftl_collector_dropped_records_total{job="ftl",instance="ftl:3850"}', values: '0x80' }
      - { series: 'ftl_trace_dropped_records_total{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0x10 20x60' }
      - { series: 'ftl_trace_dropped_records_total{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '9x80' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
          - { labels: '{instance="peer0"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  - name: FtlDeadLetters
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="ftl:3850"}', values: '1x80' }
      - { series: 'ftl_collector_dead_letters_total{job="ftl",instance="ftl:3850",code="not_json"}', values: '_x20 3x60' }
      - { series: 'ftl_collector_dead_letters_total{job="ftl",instance="ftl:3850",code="too_long"}', values: '3x80' }
    promql_expr_test:
      - expr: 'count by (instance, code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 18m
        exp_samples: []
      - expr: 'count by (instance, code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{instance="ftl:3850", code="not_json"}', value: 1 }
      - expr: 'count by (instance, code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # One dead letter occurs before the restart of FTL, and one after it.
  - name: FtlDeadLetters after a restart
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="ftl:3850"}', values: '1x90' }
      - { series: 'process_start_time_seconds{job="ftl",instance="ftl:3850"}', values: '-90000x20 1260x60' }
      - { series: 'ftl_collector_dead_letters_total{job="ftl",instance="ftl:3850",code="not_understood"}', values: '1x20 _x2 1x60' }
    promql_expr_test:
      - expr: 'count by (code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{code="not_understood"}', value: 1 }
      - expr: 'count by (code) (ALERTS{alertname="FtlDeadLetters", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # Files that vanished while FTL was down are counted before the first scrape.
  - name: FtlRecordsDropped at a start
    interval: 1m
    input_series:
      - { series: 'process_start_time_seconds{job="ftl",instance="ftl:3850"}', values: '-90000x20 1260x60' }
      - { series: 'ftl_collector_missed_files_total{job="ftl",instance="ftl:3850"}', values: '0x20 2x60' }
      - { series: 'process_start_time_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '_x20 1260x60' }
      - { series: 'ftl_trace_dropped_records_total{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '_x20 5x60' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
          - { labels: '{instance="peer0"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlRecordsDropped", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # An occasional error, as when a node restarts, raises no alert.
  - name: FtlSourceFails
    interval: 1m
    input_series:
      - { series: 'ftl_collector_source_errors_total{job="ftl",instance="ftl:3850"}', values: '0x10 1x10 1+4x20 81x30' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlSourceFails", alertstate="firing"})'
        eval_time: 18m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlSourceFails", alertstate="firing"})'
        eval_time: 36m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlSourceFails", alertstate="firing"})'
        eval_time: 55m
        exp_samples: []

  # `restarted` has a destination that is down for five minutes, `refused` one that rejects everything, `single` one bad transaction.
  - name: FtlOtlpExportFails
    interval: 1m
    input_series:
      - { series: 'ftl_otlp_export_failing{job="ftl",instance="restarted"}', values: '0x10 1x5 0x50' }
      - { series: 'ftl_otlp_export_failing{job="ftl",instance="refused"}', values: '0x10 1x25 0x30' }
      - { series: 'ftl_otlp_export_failing{job="ftl",instance="single"}', values: '0x65' }
      - { series: 'ftl_otlp_export_rejected_traces_total{job="ftl",instance="single"}', values: '0x10 1x55' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlOtlpExportFails", alertstate="firing"})'
        eval_time: 18m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlOtlpExportFails", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{instance="refused"}', value: 1 }
          - { labels: '{instance="single"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlOtlpExportFails", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # The server's reads fail, while the collector has no write errors.
  - name: FtlStoreFails where the store cannot be read
    interval: 1m
    input_series:
      - { series: 'ftl_server_trace_metrics_errors_total{job="ftl",instance="ftl:3850"}', values: '0x10 0+60x10 600x20' }
      - { series: 'ftl_collector_write_retries_total{job="ftl",instance="ftl:3850"}', values: '0x50' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 18m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlStoreFails", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []

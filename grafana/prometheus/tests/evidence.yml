# Tests of the alerts about FTL's findings in traces.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  # The first finding creates the series, and the alert fires for an hour.
  - name: FtlLedgersDiverge
    interval: 1m
    input_series:
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="codes_diverge",severity="critical"}', values: '_x10 1x120' }
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="mvcc_conflict",severity="warning"}', values: '0+60x130' }
    promql_expr_test:
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{channel="mychannel", code="codes_diverge"}', value: 1 }
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 60m
        exp_samples:
          - { labels: '{channel="mychannel", code="codes_diverge"}', value: 1 }
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 80m
        exp_samples: []

  # An existing counter increases by one.
  - name: FtlLedgersDiverge again
    interval: 1m
    input_series:
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="block_hash_diverges",severity="critical"}', values: '1x70 2x100' }
    promql_expr_test:
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 65m
        exp_samples: []
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 72m
        exp_samples:
          - { labels: '{channel="mychannel", code="block_hash_diverges"}', value: 1 }
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 140m
        exp_samples: []

  # Two networks may have channels of the same name.
  - name: FtlLedgersDiverge in one of two networks
    interval: 1m
    input_series:
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",network="food",channel="mychannel",code="codes_diverge",severity="critical"}', values: '_x10 1x20' }
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",network="trade",channel="mychannel",code="codes_diverge",severity="critical"}', values: '1x80' }
    promql_expr_test:
      - expr: 'count by (network, channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 70m
        exp_samples: []
      - expr: 'count by (network, channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{network="food", channel="mychannel"}', value: 1 }
          - { labels: '{network="trade", channel="mychannel"}', value: 1 }

  - name: FtlVerificationFailed
    interval: 1m
    input_series:
      - { series: 'ftl_verification_faults{job="ftl",instance="ftl:3850",channel="mychannel"}', values: '0x9 2x120' }
      - { series: 'ftl_verification_faults{job="ftl",instance="ftl:3850",channel="sound"}', values: '0x130' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlVerificationFailed", alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlVerificationFailed", alertstate="firing"})'
        eval_time: 11m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlVerificationFailed", alertstate="firing"})'
        eval_time: 80m
        exp_samples: []

  - name: FtlRecordsAltered
    interval: 1m
    input_series:
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="records_altered",severity="critical"}', values: '_x10 1x120' }
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="records_missing",severity="error"}', values: '0+60x130' }
    promql_expr_test:
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 9m
        exp_samples: []
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{channel="mychannel", code="records_altered"}', value: 1 }
      - expr: 'count by (channel, code) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 80m
        exp_samples: []

  - name: FtlPartlyCommitted
    interval: 1m
    input_series:
      - { series: 'ftl_partially_committed{job="ftl",instance="ftl:3850",channel="mychannel"}', values: '0x10 3x20 0x30' }
      - { series: 'ftl_partially_committed{job="ftl",instance="ftl:3850",channel="busy"}', values: '0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlPartlyCommitted", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlPartlyCommitted", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlPartlyCommitted", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # Only an increase counts, not the number of earlier transactions.
  - name: FtlNeverOrdered
    interval: 1m
    input_series:
      - { series: 'ftl_sent_never_ordered{job="ftl",instance="ftl:3850",channel="mychannel"}', values: '5x20 5+2x20 45x60' }
      - { series: 'ftl_sent_never_ordered{job="ftl",instance="ftl:3850",channel="quiet"}', values: '500x100' }
      - { series: 'ftl_endorsed_never_ordered{job="ftl",instance="ftl:3850",channel="quiet"}', values: '500+60x100' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlNeverOrdered", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlNeverOrdered", alertstate="firing"})'
        eval_time: 38m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlNeverOrdered", alertstate="firing"})'
        eval_time: 70m
        exp_samples: []

  - name: FtlPeerBehindInTraces
    interval: 1m
    input_series:
      - { series: 'ftl_peer_behind_seconds{job="ftl",instance="ftl:3850",channel="mychannel",peer="Org1MSP/peer0",msp="Org1MSP"}', values: '0x10 400x20 0x30' }
      - { series: 'ftl_peer_behind_seconds{job="ftl",instance="ftl:3850",channel="mychannel",peer="Org2MSP/peer0",msp="Org2MSP"}', values: '200x60' }
    promql_expr_test:
      - expr: 'count by (peer, channel) (ALERTS{alertname="FtlPeerBehindInTraces", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (peer, channel) (ALERTS{alertname="FtlPeerBehindInTraces", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{peer="Org1MSP/peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (peer, channel) (ALERTS{alertname="FtlPeerBehindInTraces", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # A restart resets FTL's counters, and the first finding after it brings a counter back to its old value of 1.
  - name: FtlLedgersDiverge and FtlRecordsAltered after a restart of FTL
    interval: 1m
    input_series:
      - { series: 'process_start_time_seconds{job="ftl",instance="ftl:3850"}', values: '-90000x80 4860x200' }
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="codes_diverge",severity="critical"}', values: '1x80 _x2 1x200' }
      - { series: 'ftl_findings_total{job="ftl",instance="ftl:3850",channel="mychannel",code="records_altered",severity="critical"}', values: '1x80 _x2 1x200' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 79m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 84m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 120m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlLedgersDiverge", alertstate="firing"})'
        eval_time: 200m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 79m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 84m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 120m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlRecordsAltered", alertstate="firing"})'
        eval_time: 200m
        exp_samples: []

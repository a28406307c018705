# Tests of the alerts about the answers to --probe.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlProbeFails
    interval: 1m
    input_series:
      - { series: 'ftl_probe_success{node="failing",question="connect"}', values: '1x5 0x10 1x10' }
      - { series: 'ftl_probe_success{node="neverReached",question="connect"}', values: '0x30' }
      - { series: 'ftl_probe_success{node="restarted",question="connect"}', values: '1x10 0x3 1x20' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 13m
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

  - name: FtlNoSpareEndorser
    interval: 1m
    input_series:
      - { series: 'ftl_probe_spare_organizations{node="failing",question="endorsers"}', values: '1x5 0x10 1x10' }
      - { series: 'ftl_probe_spare_organizations{node="neverSpare",question="endorsers"}', values: '0x30' }
      - { series: 'ftl_probe_spare_organizations{node="oneLeft",question="endorsers"}', values: '2x5 1x25' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 13m
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

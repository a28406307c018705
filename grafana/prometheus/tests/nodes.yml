# Tests of the alerts about nodes that do not respond.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlPeerDown
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x5 0x10 1x10' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x30' }
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '0x30' }
    promql_expr_test:
      - expr: 'count by (node, msp) (ALERTS{alertname="FtlPeerDown", alertstate="firing"})'
        eval_time: 5m
        exp_samples: []
      - expr: 'count by (node, msp) (ALERTS{alertname="FtlPeerDown", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{node="peer0", msp="Org1MSP"}', value: 1 }
      - expr: 'count by (node, msp) (ALERTS{alertname="FtlPeerDown", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

  - name: FtlOrdererDown
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x5 0x10 1x10' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x30' }
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0x30' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlOrdererDown", alertstate="firing"})'
        eval_time: 5m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlOrdererDown", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{node="orderer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlOrdererDown", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

  - name: FtlDown
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="ftl:3850"}', values: '1x5 0x10 1x10' }
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0x30' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="FtlDown", alertstate="firing"})'
        eval_time: 6m
        exp_samples: []
      - expr: 'count by (instance) (ALERTS{alertname="FtlDown", alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{instance="ftl:3850"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="FtlDown", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

  - name: FtlNoNodes
    interval: 1m
    input_series:
      - { series: 'up{job="ftl",instance="ftl:3850"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x5 _x20 1x20' }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 5m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="FtlNoNodes"}', value: 1 }
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 32m
        exp_samples: []

  # The targets respond, but lack the labels that identify them, so no alert about nodes can fire.
  - name: FtlNoNodes where the targets have no labels
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="10.0.0.7:9443"}', values: '1x40' }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 3m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="FtlNoNodes"}', value: 1 }

  # The job has another name, which is fine because the rules select by labels.
  - name: FtlNoNodes where the job is called otherwise
    interval: 1m
    input_series:
      - { series: 'up{job="blockchain",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x40' }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertname="FtlNoNodes", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

# Scenarios that last for days. They are evaluated hourly, because at one-minute steps they would take longer than all other tests.
rule_files: ['../rules/*.yml']
evaluation_interval: 1h

tests:
  # A peer that is a week behind has left the network.
  - name: FtlPeerBehindInTraces after a week
    interval: 1h
    input_series:
      - { series: 'ftl_peer_behind_seconds{job="ftl",instance="ftl:3850",channel="mychannel",peer="peer0",msp="Org1MSP"}', values: '0+3600x240' }
    promql_expr_test:
      - expr: 'count by (peer) (last_over_time(ALERTS{alertname="FtlPeerBehindInTraces", alertstate="firing"}[2h]))'
        eval_time: 100h
        exp_samples:
          - { labels: '{peer="peer0"}', value: 1 }
      - expr: 'count by (peer) (last_over_time(ALERTS{alertname="FtlPeerBehindInTraces", alertstate="firing"}[2h]))'
        eval_time: 180h
        exp_samples: []

# Tests of the alerts about the ordering service.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlOrdererWithoutLeader
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1x10 0x10 0x20' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x10 0x10 1x20' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x40' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x60' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x60' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 25m
        exp_samples: []

  # The leader stops on an idle channel. No orderer claims to lead, but three of four are a quorum. Then a second orderer stops.
  - name: FtlOrdererWithoutLeader of a BFT channel
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x5 0x45' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x12 0x10 1x30' }
      - { series: 'up{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer3",node="orderer3",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'consensus_BFT_is_leader{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1x5 stale' }
      - { series: 'consensus_BFT_is_leader{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x12 stale _x10 1x20' }
      - { series: 'consensus_BFT_is_leader{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x60' }
      - { series: 'consensus_BFT_is_leader{job="fabric",instance="orderer3",node="orderer3",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x60' }
      - { series: 'consensus_BFT_cluster_size{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '4x60' }
      - { series: 'consensus_BFT_cluster_size{job="fabric",instance="orderer3",node="orderer3",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '4x60' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 11m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 18m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # The third consenter is not monitored, and may be the leader.
  - name: FtlOrdererWithoutLeader where not all are watched
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x40' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x40' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x60' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x60' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []

  # Only one of the three consenters of `theirs` is monitored, although three orderers are. All consenters of `ours` are monitored.
  - name: FtlOrdererWithoutLeader where others order too
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer"}', values: '1x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="ours"}', values: '1x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="ours"}', values: '0x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="ours"}', values: '0x60' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="ours"}', values: '3x60' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="theirs"}', values: '0x60' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="theirs"}', values: '3x60' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # Two of three orderers stop, and the third reports for hours that it is not the leader.
  - name: FtlOrdererWithoutLeader for hours
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x10 0x290' }
      - { series: 'up{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x10 0x290' }
      - { series: 'up{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer"}', values: '1x300' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1x10 stale' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer1",node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x10 stale' }
      - { series: 'consensus_etcdraft_is_leader{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x300' }
      - { series: 'consensus_etcdraft_cluster_size{job="fabric",instance="orderer2",node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x300' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 290m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }

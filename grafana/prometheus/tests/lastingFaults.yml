# An alert must last as long as its fault. Each fault here begins after 2 hours and outlasts the windows of its rule.
# The rules are evaluated only twice an hour, because the scenarios last for days.
rule_files: ['../rules/*.yml']
evaluation_interval: 30m
# Prometheus runs the groups independently. With such long steps, the alerts must see the recorded values of the same step.
group_eval_order: [ftl-recording, ftl-probes, ftl-gossip, ftl-ordering]

tests:
  - name: FtlProbeFails for three days
    interval: 30m
    input_series:
      - { series: 'ftl_probe_success{node="failing",question="connect"}', values: '1x3 0x143 1x10' }
      - { series: 'ftl_probe_success{node="neverReached",question="connect"}', values: '0x158' }
      - { series: 'ftl_probe_success{node="retired",question="connect"}', values: '1x3 0x47' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 1h
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 12h
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
          - { labels: '{node="retired"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 72h
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlProbeFails", alertstate="firing"})'
        eval_time: 76h
        exp_samples: []
      - expr: 'sum by (node) (node_question:ftl_probe_success:passed)'
        eval_time: 72h
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }

  # The peer `recovering` sees too few endorsers for two days, and then just enough.
  - name: FtlNoSpareEndorser for three days
    interval: 30m
    input_series:
      - { series: 'ftl_probe_spare_organizations{node="failing",question="endorsers"}', values: '2x3 0x143 1x10' }
      - { series: 'ftl_probe_spare_organizations{node="neverSpare",question="endorsers"}', values: '0x158' }
      - { series: 'ftl_probe_spare_organizations{node="recovering",question="endorsers"}', values: '1x3 _x100 0x43 1x10' }
      - { series: 'ftl_probe_success{node="recovering",question="endorsers"}', values: '1x3 0x99 1x54' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 1h
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 72h
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
          - { labels: '{node="recovering"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlNoSpareEndorser", alertstate="firing"})'
        eval_time: 76h
        exp_samples: []
      - expr: 'sum by (node) (node_chaincode:ftl_probe_spare_organizations:seen)'
        eval_time: 72h
        exp_samples:
          - { labels: '{node="failing"}', value: 1 }
          - { labels: '{node="recovering"}', value: 1 }

  - name: FtlOrdererWithoutLeader for two days
    interval: 30m
    input_series:
      - { series: 'up{node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x110' }
      - { series: 'consensus_etcdraft_is_leader{node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1x3 0x95 1x10' }
      - { series: 'consensus_etcdraft_cluster_size{node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '3x110' }
      - { series: 'up{node="orderer1",msp="OrdererMSP",kind="orderer"}', values: '1x3 0x95 1x10' }
      - { series: 'consensus_etcdraft_is_leader{node="orderer1",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x3 _x96 0x10' }
      - { series: 'up{node="orderer2",msp="OrdererMSP",kind="orderer"}', values: '1x3 0x95 1x10' }
      - { series: 'consensus_etcdraft_is_leader{node="orderer2",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '0x3 _x96 0x10' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 1h
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 48h
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlOrdererWithoutLeader", alertstate="firing"})'
        eval_time: 52h
        exp_samples: []
      - expr: 'sum by (node) (node_channel:consensus_is_leader:last)'
        eval_time: 48h
        exp_samples:
          - { labels: '{node="orderer0"}', value: 0 }
          - { labels: '{node="orderer1"}', value: 0 }
          - { labels: '{node="orderer2"}', value: 0 }

  - name: The last height of a peer that is unreachable for hours
    interval: 30m
    input_series:
      - { series: 'up{node="peer0",msp="Org1MSP",kind="peer"}', values: '1x3 0x11 1x4' }
      - { series: 'ledger_blockchain_height{node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '10x3 _x12 20x4' }
    promql_expr_test:
      - expr: 'sum by (node) (node_channel:ledger_blockchain_height:last)'
        eval_time: 7h
        exp_samples:
          - { labels: '{node="peer0"}', value: 10 }
      - expr: 'sum by (node) (node_channel:ledger_blockchain_height:last)'
        eval_time: 9h
        exp_samples:
          - { labels: '{node="peer0"}', value: 20 }

  - name: FtlGossipPeersLost in a partition of six hours
    interval: 30m
    input_series:
      - { series: 'gossip_membership_total_peers_known{node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '2x3 0x11 2x4' }
      - { series: 'gossip_membership_total_peers_known{node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '2x3 1x11 2x4' }
      - { series: 'gossip_membership_total_peers_known{node="peer2",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '2x3 1x11 2x4' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 1h
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 7h
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
          - { labels: '{node="peer1"}', value: 1 }
          - { labels: '{node="peer2"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 9h
        exp_samples: []
      - expr: 'sum by (node) (node_channel:gossip_membership_total_peers_known:expected)'
        eval_time: 7h
        exp_samples:
          - { labels: '{node="peer0"}', value: 2 }
          - { labels: '{node="peer1"}', value: 2 }
          - { labels: '{node="peer2"}', value: 2 }

  # The peer `alone` has never known the others, as in a channel without anchor peers.
  - name: FtlGossipPeersLost after a monitored peer was retired
    interval: 30m
    input_series:
      - { series: 'gossip_membership_total_peers_known{node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x3 0x16' }
      - { series: 'gossip_membership_total_peers_known{node="retired",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x3' }
      - { series: 'gossip_membership_total_peers_known{node="alone",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0x20' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 7h
        exp_samples: []

  - name: FtlGossipPeersLost after a peer that is not monitored was retired
    interval: 30m
    input_series:
      - { series: 'gossip_membership_total_peers_known{node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '2x3 1x16' }
      - { series: 'gossip_membership_total_peers_known{node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '2x3 1x16' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 7h
        exp_samples: []

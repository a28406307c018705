# Tests of the alerts about gossip between peers.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlPeerSilentInGossip
    interval: 1m
    input_series:
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+60x10 600x20 600+60x30' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+60x60' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 28m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # A single peer has no other peer to receive messages from.
  - name: FtlPeerSilentInGossip of a single peer
    interval: 1m
    input_series:
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '5x60' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  - name: FtlGossipPeersLost
    interval: 1m
    input_series:
      - { series: 'gossip_membership_total_peers_known{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '4x10 3x20 4x30' }
      - { series: 'gossip_membership_total_peers_known{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '4x60' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlGossipPeersLost", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []

  - name: FtlOrganisationWithoutLeader
    interval: 1m
    input_series:
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x10 0x10 1x20' }
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0x40' }
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer",channel="mychannel"}', values: '1x40' }
    promql_expr_test:
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithoutLeader", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithoutLeader", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{msp="Org1MSP", channel="mychannel"}', value: 1 }
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithoutLeader", alertstate="firing"})'
        eval_time: 25m
        exp_samples: []

  - name: FtlOrganisationWithTwoLeaders
    interval: 1m
    input_series:
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x40' }
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0x10 1x15 0x15' }
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer",channel="mychannel"}', values: '1x40' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+1x40' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+1x40' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer"}', values: '0+1x40' }
    promql_expr_test:
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithTwoLeaders", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithTwoLeaders", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{msp="Org1MSP", channel="mychannel"}', value: 1 }
      - expr: 'count by (msp, channel) (ALERTS{alertname="FtlOrganisationWithTwoLeaders", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # Without gossip, each peer pulls its own blocks and reports itself as the leader.
  - name: FtlOrganisationWithTwoLeaders without gossip
    interval: 1m
    input_series:
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x40' }
      - { series: 'gossip_leader_election_leader{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x40' }
    promql_expr_test:
      - expr: 'count by (msp) (ALERTS{alertname="FtlOrganisationWithTwoLeaders", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # A Go peer that has never received a message does not export the counter.
  - name: FtlPeerSilentInGossip from the start
    interval: 1m
    input_series:
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+60x60' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer2",node="peer2",msp="Org1MSP",kind="peer"}', values: '0+60x60' }
      - { series: 'gossip_membership_total_peers_known{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0x30 2x30' }
      - { series: 'gossip_membership_total_peers_known{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x60' }
      - { series: 'gossip_membership_total_peers_known{job="fabric",instance="peer2",node="peer2",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1x60' }
      - { series: 'gossip_comm_messages_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '_x30 0+60x30' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerSilentInGossip", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

# Tests of the alerts about nodes whose ledger height is behind.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  # The peer keeps up, then stops committing, and then catches up.
  - name: FtlPeerBehind
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x10 101x9 201+10x40' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # A peer that hangs answers no scrape, so its last known height counts.
  - name: FtlPeerBehind of a peer that does not answer
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x10 0x20 1x40' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x70' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x10 _x20 311+10x30' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # A peer that was removed from the targets raises no alert.
  - name: FtlPeerBehind of a peer that is watched no more
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x10' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x70' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x10' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  # peer1 is behind as well, but still commits blocks.
  - name: FtlPeerStuck
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1+10x80' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+5x80' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x10 101x25 361+10x40' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 15m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 34m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

  - name: recording rules of heights
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1+10x20' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x20' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x10 101x9' }
    promql_expr_test:
      - expr: 'channel:ledger_blockchain_height:max'
        eval_time: 15m
        exp_samples:
          - { labels: 'channel:ledger_blockchain_height:max{channel="mychannel"}', value: 151 }
      - expr: 'sum by (node) (node_channel:ledger_blockchain_height:last)'
        eval_time: 15m
        exp_samples:
          - { labels: '{node="peer0"}', value: 101 }
          - { labels: '{node="peer1"}', value: 151 }
      - expr: 'sum by (node) (node_channel:ledger_blockchain_height:behind)'
        eval_time: 15m
        exp_samples:
          - { labels: '{node="peer0"}', value: 40 }
          - { labels: '{node="peer1"}', value: 0 }

  # The peer stops while the channel is idle, and then the others commit blocks. The peer is down, not stuck.
  - name: FtlPeerStuck of a peer that does not answer
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x20 0x30 1x30' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '100x20 stale _x29 250+10x30' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '100x20 101+10x60' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 26m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 28m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 32m
        exp_samples: []

  # Two organisations have a peer of the same name. Org2's peer is slow. Org1's has had no block for an hour, but lacks none.
  - name: FtlPeerStuck where two organisations name a peer alike
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="a:9443",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="b:9443",node="peer0",msp="Org2MSP",kind="peer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="a:9443",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '500x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="b:9443",node="peer0",msp="Org2MSP",kind="peer",channel="mychannel"}', values: '1+5x90' }
    promql_expr_test:
      - expr: 'count by (node, msp) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{node="peer0", msp="Org2MSP"}', value: 1 }
      - expr: 'count by (node, msp) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  # The peer leaves the channel (`peer node unjoin`) and keeps running.
  - name: FtlPeerBehind of a peer that has left the channel
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x20 stale' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+10x90' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 20m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerBehind", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlPeerStuck", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

# Tests of the alerts about the outcomes of proposals and transactions.
rule_files: ['../rules/*.yml']
evaluation_interval: 1m

tests:
  - name: FtlCommitSlow
    interval: 1m
    input_series:
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="0.1"}', values: '0+60x10 600x20 600+60x40' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="10"}', values: '0+60x70' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="+Inf"}', values: '0+60x70' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",le="0.1"}', values: '0+60x70' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",le="10"}', values: '0+60x70' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",le="+Inf"}', values: '0+60x70' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlCommitSlow", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlCommitSlow", alertstate="firing"})'
        eval_time: 28m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlCommitSlow", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # peer1 always refuses 30 % of its proposals. peer2 refuses its only proposal, which is too few for an alert.
  - name: FtlEndorsementsFail
    interval: 1m
    input_series:
      - { series: 'endorser_proposals_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+60x70' }
      - { series: 'endorser_successful_proposals{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+60x10 600+30x20 1200+60x40' }
      - { series: 'endorser_proposals_received{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+60x70' }
      - { series: 'endorser_successful_proposals{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+42x70' }
      - { series: 'endorser_proposals_received{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer"}', values: '0x20 1x50' }
      - { series: 'endorser_successful_proposals{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer"}', values: '0x70' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

  # On the other channel, one transaction in sixty fails.
  - name: FtlConflicts
    interval: 1m
    input_series:
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x70' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="MVCC_READ_CONFLICT"}', values: '0x10 0+10x25 250x40' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x70' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="quiet",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x70' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="quiet",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="PHANTOM_READ_CONFLICT"}', values: '0+1x70' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlConflicts", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlConflicts", alertstate="firing"})'
        eval_time: 30m
        exp_samples:
          - { labels: '{channel="mychannel"}', value: 1 }
      - expr: 'count by (channel) (ALERTS{alertname="FtlConflicts", alertstate="firing"})'
        eval_time: 60m
        exp_samples: []

  - name: FtlTransactionsInvalid
    interval: 1m
    input_series:
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x70' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="MVCC_READ_CONFLICT"}', values: '0+60x70' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="ENDORSEMENT_POLICY_FAILURE"}', values: '0x10 0+3x20 60x40' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="DUPLICATE_TXID"}', values: '0x10 1x60' }
    promql_expr_test:
      - expr: 'count by (channel, validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (channel, validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{channel="mychannel", validation_code="ENDORSEMENT_POLICY_FAILURE"}', value: 1 }
      - expr: 'count by (channel, validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

  # The first timeout creates the series. The timeouts of peer1 are old.
  - name: FtlChaincodeTimeouts
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'chaincode_execute_timeouts{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '_x15 1x45' }
      - { series: 'chaincode_execute_timeouts{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '4x60' }
    promql_expr_test:
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 12m
        exp_samples: []
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{node="peer0", chaincode="basic:1.0"}', value: 1 }
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 30m
        exp_samples: []

  - name: FtlChaincodeDoesNotStart
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer"}', values: '1x60' }
      - { series: 'chaincode_launch_failures{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '1x15 2x45' }
      - { series: 'chaincode_launch_timeouts{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '_x15 1x45' }
      - { series: 'chaincode_launch_failures{job="fabric",instance="peer2",node="peer2",msp="Org2MSP",kind="peer",chaincode="basic:1.0"}', values: '4x60' }
    promql_expr_test:
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 12m
        exp_samples: []
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{node="peer0", chaincode="basic:1.0"}', value: 1 }
          - { labels: '{node="peer1", chaincode="basic:1.0"}', value: 1 }
      - expr: 'count by (node, chaincode) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 40m
        exp_samples: []

  - name: FtlStateDatabaseSlow
    interval: 1m
    input_series:
      - { series: 'ledger_statedb_commit_time_sum{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+0.6x10 6+30x20 606+0.6x40' }
      - { series: 'ledger_statedb_commit_time_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+60x70' }
      - { series: 'ledger_statedb_commit_time_sum{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+6x70' }
      - { series: 'ledger_statedb_commit_time_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+60x70' }
    promql_expr_test:
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlStateDatabaseSlow", alertstate="firing"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlStateDatabaseSlow", alertstate="firing"})'
        eval_time: 28m
        exp_samples:
          - { labels: '{node="peer0", channel="mychannel"}', value: 1 }
      - expr: 'count by (node, channel) (ALERTS{alertname="FtlStateDatabaseSlow", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

  - name: recording rules of transactions
    interval: 1m
    input_series:
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="0.1"}', values: '0+60x20' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="10"}', values: '0+60x20' }
      - { series: 'gossip_state_commit_duration_bucket{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",le="+Inf"}', values: '0+60x20' }
      - { series: 'ledger_statedb_commit_time_sum{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+30x20' }
      - { series: 'ledger_statedb_commit_time_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '0+60x20' }
      - { series: 'endorser_proposals_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+60x20' }
      - { series: 'endorser_successful_proposals{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+45x20' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+45x20' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="MVCC_READ_CONFLICT"}', values: '0+15x20' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+45x20' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="MVCC_READ_CONFLICT"}', values: '0+15x20' }
    promql_expr_test:
      - expr: 'node_channel:gossip_state_commit_duration:p95_5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'node_channel:gossip_state_commit_duration:p95_5m{node="peer0", msp="Org1MSP", channel="mychannel"}', value: 0.095 }
      - expr: 'node_channel:ledger_statedb_commit_time:mean_5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'node_channel:ledger_statedb_commit_time:mean_5m{node="peer0", msp="Org1MSP", channel="mychannel"}', value: 0.5 }
      - expr: 'node:endorser_proposals:failure_ratio5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'node:endorser_proposals:failure_ratio5m{node="peer0", msp="Org1MSP"}', value: 0.25 }
      - expr: 'channel_code:ledger_transaction_count:rate5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'channel_code:ledger_transaction_count:rate5m{channel="mychannel", validation_code="MVCC_READ_CONFLICT"}', value: 0.25 }
          - { labels: 'channel_code:ledger_transaction_count:rate5m{channel="mychannel", validation_code="VALID"}', value: 0.75 }
      - expr: 'channel:ledger_transaction_count:rate5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'channel:ledger_transaction_count:rate5m{channel="mychannel"}', value: 1 }
      - expr: 'channel:ledger_transaction_count:conflict_ratio5m'
        eval_time: 15m
        exp_samples:
          - { labels: 'channel:ledger_transaction_count:conflict_ratio5m{channel="mychannel"}', value: 0.25 }

  # A Go peer does not export the counter of successful proposals until the first success.
  - name: FtlEndorsementsFail of a peer that has refused all since its start
    interval: 1m
    input_series:
      - { series: 'endorser_proposals_received{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '0+60x30 1800x40' }
      - { series: 'endorser_proposals_received{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+60x70' }
      - { series: 'endorser_successful_proposals{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '0+60x70' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 4m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlEndorsementsFail", alertstate="firing"})'
        eval_time: 50m
        exp_samples: []

  # peer1 joins late, and commits a year's invalid transactions in ten minutes.
  - name: FtlTransactionsInvalid and FtlConflicts of a peer that catches up
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'up{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '5000+1x60' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '_x10 1+250x20 5031+1x30' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x60' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '_x10 0+3000x20 60000+60x30' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="ENDORSEMENT_POLICY_FAILURE"}', values: '_x10 0+100x20 2000x30' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer1",node="peer1",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="MVCC_READ_CONFLICT"}', values: '_x10 0+1500x20 30000x30' }
    promql_expr_test:
      - expr: 'count by (channel) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 28m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlConflicts", alertstate="firing"})'
        eval_time: 28m
        exp_samples: []
      - expr: 'count by (channel) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []
      - expr: 'channel:ledger_transaction_count:rate5m'
        eval_time: 28m
        exp_samples:
          - { labels: 'channel:ledger_transaction_count:rate5m{channel="mychannel"}', value: 1 }

  # If all peers are behind the orderers, their commits still count.
  - name: recording rules of transactions where no peer keeps up
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x30' }
      - { series: 'up{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer"}', values: '1x30' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="orderer0",node="orderer0",msp="OrdererMSP",kind="orderer",channel="mychannel"}', values: '1000+10x30' }
      - { series: 'ledger_blockchain_height{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel"}', values: '1+5x30' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="ENDORSER_TRANSACTION",chaincode="basic:1.0",validation_code="VALID"}', values: '0+60x30' }
    promql_expr_test:
      - expr: 'channel_code:ledger_transaction_count:rate5m'
        eval_time: 20m
        exp_samples:
          - { labels: 'channel_code:ledger_transaction_count:rate5m{channel="mychannel", validation_code="VALID"}', value: 1 }

  # One timeout occurs before the restart and one after it. The peer is down for longer than the rule's window, so only the process's start
  # time shows the restart.
  - name: FtlChaincodeTimeouts after a restart
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x20 0x12 1x60' }
      - { series: 'process_start_time_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '-90000x20 stale _x11 1920x60' }
      - { series: 'chaincode_execute_timeouts{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '1x20 stale _x13 1x60' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 36m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeTimeouts", alertstate="firing"})'
        eval_time: 55m
        exp_samples: []

  # The peer restarts quickly, and the chaincode fails to start once more.
  - name: FtlChaincodeDoesNotStart after a restart
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x90' }
      - { series: 'process_start_time_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '-90000x20 1260x60' }
      - { series: 'chaincode_launch_failures{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",chaincode="basic:1.0"}', values: '1x20 _x2 1x60' }
    promql_expr_test:
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - { labels: '{node="peer0"}', value: 1 }
      - expr: 'count by (node) (ALERTS{alertname="FtlChaincodeDoesNotStart", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

  # All invalid transactions are committed between two scrapes, and no more follow.
  - name: FtlTransactionsInvalid at once
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x60' }
      - { series: 'process_start_time_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '-90000x60' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="unknown",chaincode="unknown",validation_code="BAD_CREATOR_SIGNATURE"}', values: '_x20 1000x40' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="unknown",chaincode="unknown",validation_code="DUPLICATE_TXID"}', values: '40x60' }
    promql_expr_test:
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 19m
        exp_samples: []
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 22m
        exp_samples:
          - { labels: '{validation_code="BAD_CREATOR_SIGNATURE"}', value: 1 }
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 29m
        exp_samples:
          - { labels: '{validation_code="BAD_CREATOR_SIGNATURE"}', value: 1 }
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 35m
        exp_samples: []

  # The peer was down for a while, and its first blocks after the start contain the invalid transactions.
  - name: FtlTransactionsInvalid after a start
    interval: 1m
    input_series:
      - { series: 'up{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '1x5 0x20 1x40' }
      - { series: 'process_start_time_seconds{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer"}', values: '-90000x5 stale _x19 1560x40' }
      - { series: 'ledger_transaction_count{job="fabric",instance="peer0",node="peer0",msp="Org1MSP",kind="peer",channel="mychannel",transaction_type="unknown",chaincode="unknown",validation_code="BAD_CREATOR_SIGNATURE"}', values: '_x28 1000x40' }
    promql_expr_test:
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 27m
        exp_samples: []
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 30m
        exp_samples:
          - { labels: '{validation_code="BAD_CREATOR_SIGNATURE"}', value: 1 }
      - expr: 'count by (validation_code) (ALERTS{alertname="FtlTransactionsInvalid", alertstate="firing"})'
        eval_time: 45m
        exp_samples: []

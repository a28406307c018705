# Shared by alerts and dashboards. Names follow Prometheus' convention level:metric:operations.
# The scrape configuration sets the labels `node` and `msp` of each node.
groups:
  - name: ftl-recording
    rules:
      # Highest block height of the channel.
      - record: channel:ledger_blockchain_height:max
        expr: max by (channel) (ledger_blockchain_height)

      # Block height of a peer. For an unreachable peer, the last known height, so that a peer that hangs does not disappear.
      # A peer does disappear when it is no longer a target, or has left the channel.
      - record: node_channel:ledger_blockchain_height:last
        expr: |
          ledger_blockchain_height{kind="peer"} and on (node, msp) up{kind="peer"} == 1
            or
          last_over_time(ledger_blockchain_height{kind="peer"}[1h]) and on (node, msp) up{kind="peer"} == 0

      # Number of blocks that the channel had a minute ago and the peer lacks. The minute allows for different scrape times.
      - record: node_channel:ledger_blockchain_height:behind
        expr: |
          clamp_min(
            (channel:ledger_blockchain_height:max offset 1m)
              - on (channel) group_right ()
            node_channel:ledger_blockchain_height:last,
            0
          )

      - record: node_channel:gossip_state_commit_duration:p95_5m
        expr: histogram_quantile(0.95, sum by (node, msp, channel, le) (rate(gossip_state_commit_duration_bucket[5m])))

      # A mean, because the histogram's buckets are too coarse for a percentile (0.1 s, 1 s, 10 s).
      - record: node_channel:ledger_statedb_commit_time:mean_5m
        expr: |
          sum by (node, msp, channel) (rate(ledger_statedb_commit_time_sum[5m]))
            /
          sum by (node, msp, channel) (rate(ledger_statedb_commit_time_count[5m]))

      # Every peer commits every transaction, so the channel's rate is the highest rate of a peer. Excludes peers that are catching up,
      # because they commit old blocks, unless all peers are behind.
      - record: channel_code:ledger_transaction_count:rate5m
        expr: |
          max by (channel, validation_code) (
            sum by (node, msp, channel, validation_code) (rate(ledger_transaction_count[5m]))
              and on (node, msp, channel)
            (max_over_time(node_channel:ledger_blockchain_height:behind[5m]) == 0)
          )
            or
          max by (channel, validation_code) (
            sum by (node, msp, channel, validation_code) (rate(ledger_transaction_count[5m]))
              unless on (channel)
            (max_over_time(node_channel:ledger_blockchain_height:behind[5m]) == 0)
          )

      - record: channel:ledger_transaction_count:rate5m
        expr: sum by (channel) (channel_code:ledger_transaction_count:rate5m)

      - record: channel:ledger_transaction_count:conflict_ratio5m
        expr: |
          sum by (channel) (channel_code:ledger_transaction_count:rate5m{validation_code=~"MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT"})
            / on (channel)
          (channel:ledger_transaction_count:rate5m > 0)

      - record: node:endorser_proposals:failure_ratio5m
        expr: |
          1 - (
            (
              sum by (node, msp) (rate(endorser_successful_proposals[5m]))
                or
              sum by (node, msp) (endorser_proposals_received) * 0
            )
              /
            (sum by (node, msp) (rate(endorser_proposals_received[5m])) > 0)
          )

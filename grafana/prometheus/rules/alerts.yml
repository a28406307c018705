# Every alert has a runbook in docs/runbooks/ and tests in ../tests/. `critical` requires immediate action, `warning` can wait for working hours.
# FTL serves the runbooks. If people reach it at another address than http://localhost:3850, replace that in each `runbook_url`.
#
# A counter with labels first appears with its first event. `increase` does not count that event, nor the first one after a restart.
# Therefore the rules also count the whole value if the process is younger than the window w, or if the series did not exist before
# (`x unless x offset w`). To ignore old counts when monitoring starts, some rules apply the latter only to nodes that were scraped before.
# `increase` extrapolates to the ends of its window, so a count that an alert states is rounded down.
# `node` and `msp` together identify a node, because two organisations may use the same host names.
#
# Servers that share a store all export the same figures about the network. `max without (instance, pod)` counts them once, and keeps an
# alert firing while one server restarts. Installations with separate stores need a target label that tells them apart, such as `network`.
groups:
  # Without `for`, because FTL decides when an incident is due. Delete this group if FTL pushes to the same Alertmanager (--alert-push).
  # An alert keeps firing while all targets of FTL's job are down, and for two minutes after that, so that a restart does not resolve it.
  # `ftl_incident_critical` says which of the two alerts fires. Without that metric, the incident's severity does. A critical alert stays critical.
  - name: ftl-incidents
    rules:
      - alert: FtlIncident
        expr: |
          max without (instance, pod, severity) (
            (
              ftl_incident_open and on (network, incident) (ftl_incident_critical == 1 or ALERTS{alertname="FtlIncident"})
                or
              ftl_incident_open{severity=~"critical|error"} unless on (instance, network, incident) ftl_incident_critical
            )
              unless on (instance, network, incident) ftl_incident_pending
          )
            or
          max without (alertname, alertstate, severity) (ALERTS{alertname="FtlIncident", alertstate="firing"})
            and on (job) max by (job) (min_over_time(up[2m])) == 0
        labels: { severity: critical }
        annotations:
          summary: 'Open incident: {{ $labels.kind }} {{ $labels.node }} {{ $labels.channel }}'
          summary_zh: '未结束的故障：{{ $labels.kind }} {{ $labels.node }} {{ $labels.channel }}'
          description: 'Read its cause and remedy at http://localhost:3850/incidents/{{ $labels.incident }}, or with `ftl status`.'
          description_zh: '请在 http://localhost:3850/incidents/{{ $labels.incident }} 或使用 `ftl status` 查看其原因和处理方法。'
          runbook_url: http://localhost:3850/runbooks/FtlIncident

      - alert: FtlIncidentWarning
        expr: |
          max without (instance, pod, severity) (
            (ftl_incident_open{severity="warning"} or ftl_incident_open and on (instance, network, incident) ftl_incident_critical == 0)
              unless on (network, incident) (ftl_incident_critical == 1 or ALERTS{alertname="FtlIncident"})
              unless on (instance, network, incident) ftl_incident_pending
          )
            or
          max without (alertname, alertstate, severity) (ALERTS{alertname="FtlIncidentWarning", alertstate="firing"})
            and on (job) max by (job) (min_over_time(up[2m])) == 0
        labels: { severity: warning }
        annotations:
          summary: 'Open incident: {{ $labels.kind }} {{ $labels.node }} {{ $labels.channel }}'
          summary_zh: '未结束的故障：{{ $labels.kind }} {{ $labels.node }} {{ $labels.channel }}'
          description: 'Read its cause and remedy at http://localhost:3850/incidents/{{ $labels.incident }}, or with `ftl status`.'
          description_zh: '请在 http://localhost:3850/incidents/{{ $labels.incident }} 或使用 `ftl status` 查看其原因和处理方法。'
          runbook_url: http://localhost:3850/runbooks/FtlIncidentWarning

  - name: ftl-nodes
    rules:
      - alert: FtlPeerDown
        expr: up{kind="peer"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Peer {{ $labels.node }} of {{ $labels.msp }} is unreachable'
          summary_zh: '无法访问 {{ $labels.msp }} 的节点 {{ $labels.node }}'
          description: 'Its operations service at {{ $labels.instance }} has not responded for a minute. The process has stopped, hangs, or lost its network connection. Check whether the process is running, then read the end of its log.'
          description_zh: '其运维服务 {{ $labels.instance }} 已有一分钟没有响应。进程可能已停止、挂起或断开网络连接。请检查该进程是否在运行，然后查看其日志末尾。'
          runbook_url: http://localhost:3850/runbooks/FtlPeerDown

      - alert: FtlOrdererDown
        expr: up{kind="orderer"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Orderer {{ $labels.node }} of {{ $labels.msp }} is unreachable'
          summary_zh: '无法访问 {{ $labels.msp }} 的排序节点 {{ $labels.node }}'
          description: 'Its operations service has not responded for a minute. Check how many orderers are still running. With half of them or fewer, the channel cannot order transactions.'
          description_zh: '其运维服务已有一分钟没有响应。请检查还有多少排序节点在运行。如果只剩一半或更少，通道将无法对交易排序。'
          runbook_url: http://localhost:3850/runbooks/FtlOrdererDown

      - alert: FtlDown
        expr: up{job="ftl"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: 'FTL at {{ $labels.instance }} is unreachable'
          summary_zh: '无法访问位于 {{ $labels.instance }} 的 FTL'
          description: 'Unless another server shares its store, FTL does not collect traces or report findings. The Fabric network itself is not affected. Check whether the process is running and can reach its store.'
          description_zh: '除非另有服务器共用其存储，否则 FTL 既不收集追踪，也不报告问题。Fabric 网络本身不受影响。请检查该进程是否在运行，以及能否访问其存储。'
          runbook_url: http://localhost:3850/runbooks/FtlDown

      - alert: FtlNoNodes
        expr: absent(up{kind=~"peer|orderer"})
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'No peer or orderer is monitored'
          summary_zh: '没有受监控的节点或排序节点'
          description: 'Prometheus has no target with the label `kind` (peer or orderer), so alerts about nodes cannot fire. Check the target files in prometheus.yml and the Targets page of Prometheus.'
          description_zh: 'Prometheus 没有带 `kind` 标签（peer 或 orderer）的目标，因此有关节点的告警无法触发。请检查 prometheus.yml 中的目标文件，以及 Prometheus 的 Targets 页面。'
          runbook_url: http://localhost:3850/runbooks/FtlNoNodes

  # Both require that it was better before, because FTL may have no route to a node, and a policy may always need every organisation.
  - name: ftl-probes
    rules:
      - alert: FtlProbeFails
        expr: min without (instance, pod) (ftl_probe_success) == 0 and node_question:ftl_probe_success:passed
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} fails the probe {{ $labels.question }} {{ $labels.channel }} {{ $labels.chaincode }}'
          summary_zh: '{{ $labels.node }} 未通过探测 {{ $labels.question }} {{ $labels.channel }} {{ $labels.chaincode }}'
          description: 'The node passed this probe before. Read the error on its page in FTL. If all nodes fail, check the connection of FTL’s machine.'
          description_zh: '该节点此前曾通过此探测。请在 FTL 的节点页面查看错误。如果所有节点都未通过，请检查 FTL 所在机器的网络连接。'
          runbook_url: http://localhost:3850/runbooks/FtlProbeFails

      - alert: FtlNoSpareEndorser
        expr: min without (instance, pod) (ftl_probe_spare_organizations) == 0 and node_chaincode:ftl_probe_spare_organizations:seen
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} sees no spare endorsing organisation for {{ $labels.chaincode }} on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 看不到通道 {{ $labels.channel }} 上 {{ $labels.chaincode }} 的备用背书组织'
          description: 'It saw one before. If it loses sight of one more organisation, its gateway may find too few endorsers. Other peers may see more. Check which peers it does not see, whether they are running, and whether the policy has changed.'
          description_zh: '它此前曾看到备用组织。如果再有一个组织不可见，其网关可能找不到足够的背书节点。其他节点看到的可能更多。请检查它看不到哪些节点、这些节点是否在运行，以及背书策略是否已更改。'
          runbook_url: http://localhost:3850/runbooks/FtlNoSpareEndorser

  - name: ftl-height
    rules:
      - alert: FtlPeerBehind
        expr: node_channel:ledger_blockchain_height:behind > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} is {{ $value }} blocks behind on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 在通道 {{ $labels.channel }} 上落后 {{ $value }} 个区块'
          description: 'For two minutes, it has been missing blocks that the channel had a minute earlier. Check whether it responds and whether its block height is increasing. If so, it is catching up.'
          description_zh: '两分钟以来，它一直缺少该通道一分钟前就已有的区块。请检查它是否响应，以及其区块高度是否在增长。如果在增长，说明它正在追赶。'
          runbook_url: http://localhost:3850/runbooks/FtlPeerBehind

      - alert: FtlPeerStuck
        expr: |
          node_channel:ledger_blockchain_height:behind > 0
            and on (node, msp, channel)
          (delta(ledger_blockchain_height{kind="peer"}[10m]) == 0)
            and on (node, msp)
          (up{kind="peer"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.node }} is running but does not commit blocks on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 正在运行，但不提交通道 {{ $labels.channel }} 的区块'
          description: 'It is {{ $value }} blocks behind the channel, and its block height has not changed for ten minutes. Check its log for the reason why it does not receive blocks (no orderer, no leader) or cannot commit them (disk, state database, invalid block).'
          description_zh: '它比该通道落后 {{ $value }} 个区块，且其区块高度已有十分钟没有变化。请在其日志中查找原因：它为何收不到区块（没有排序节点或领导者），或为何无法提交区块（磁盘、状态数据库、无效区块）。'
          runbook_url: http://localhost:3850/runbooks/FtlPeerStuck

  - name: ftl-gossip
    rules:
      # Fires only if peers gossip at all. A peer that has never received a message lacks the first metric but has the second.
      - alert: FtlPeerSilentInGossip
        expr: |
          (
            sum by (node, msp) (rate(gossip_comm_messages_received[5m])) == 0
              or
            (sum by (node, msp) (gossip_membership_total_peers_known) unless on (node, msp) gossip_comm_messages_received)
          )
            and on ()
          (count(gossip_comm_messages_received) > 1)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} receives no gossip messages'
          summary_zh: '{{ $labels.node }} 未收到 gossip 消息'
          description: 'It responds to scrapes but has received no gossip message for five minutes. Check whether other peers can reach its gossip address (peer.gossip.externalEndpoint), then check its TLS certificates.'
          description_zh: '它响应指标抓取，但已有五分钟没有收到任何 gossip 消息。请检查其他节点能否访问其 gossip 地址（peer.gossip.externalEndpoint），然后检查其 TLS 证书。'
          runbook_url: http://localhost:3850/runbooks/FtlPeerSilentInGossip

      - alert: FtlGossipPeersLost
        expr: node_channel:gossip_membership_total_peers_known:expected - gossip_membership_total_peers_known > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} has lost contact with {{ $value }} peers on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 在通道 {{ $labels.channel }} 上与 {{ $value }} 个节点失去联系'
          description: 'It knew more peers before. Peers are down, or the network is partitioned. Check whether peers are down. If none is, compare the peers that each one knows: those in the same partition know each other.'
          description_zh: '它此前曾看到更多节点。可能有节点已停止，或网络发生了分区。请检查是否有节点停止运行。如果没有，请比较各节点所看到的节点：同一分区中的节点能看到彼此。'
          runbook_url: http://localhost:3850/runbooks/FtlGossipPeersLost

      - alert: FtlOrganisationWithoutLeader
        expr: sum by (msp, channel) (gossip_leader_election_leader) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'No monitored peer of {{ $labels.msp }} is gossip leader on {{ $labels.channel }}'
          summary_zh: '{{ $labels.msp }} 受监控的节点都不是通道 {{ $labels.channel }} 的 gossip 领导者'
          description: 'Unless the leader is a peer that is not monitored, no peer of the organisation receives blocks from the ordering service. Check whether its peers can reach each other, then whether peer.gossip.useLeaderElection and peer.gossip.orgLeader are consistent on all peers.'
          description_zh: '除非领导者是未受监控的节点，否则该组织没有节点从排序服务接收区块。请检查其节点能否相互访问，然后检查所有节点上的 peer.gossip.useLeaderElection 和 peer.gossip.orgLeader 是否一致。'
          runbook_url: http://localhost:3850/runbooks/FtlOrganisationWithoutLeader

      # Peers that do not gossip each receive blocks from the orderers and report that they are leader.
      - alert: FtlOrganisationWithTwoLeaders
        expr: sum by (msp, channel) (gossip_leader_election_leader and on (node, msp) gossip_comm_messages_received) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.msp }} has {{ $value }} gossip leaders on {{ $labels.channel }}'
          summary_zh: '{{ $labels.msp }} 在通道 {{ $labels.channel }} 上有 {{ $value }} 个 gossip 领导者'
          description: 'The leaders do not receive each other’s gossip messages, so each one receives all blocks from the ordering service. No data is lost. Check the connection between them: gossip addresses, firewalls, TLS certificates.'
          description_zh: '这些领导者收不到彼此的 gossip 消息，因此各自从排序服务接收所有区块。数据不会丢失。请检查它们之间的连接：gossip 地址、防火墙、TLS 证书。'
          runbook_url: http://localhost:3850/runbooks/FtlOrganisationWithTwoLeaders

  - name: ftl-ordering
    rules:
      # Only if every consenter of the channel is a target, because otherwise the leader may be one that Prometheus does not scrape. BFT
      # orderers update the leader metric only when they write a block, so for BFT the rule checks whether a quorum is left.
      - alert: FtlOrdererWithoutLeader
        expr: |
          (
            max by (channel) (consensus_etcdraft_is_leader) == 0
              or
            count by (channel) (consensus_BFT_is_leader)
              < on (channel)
            ceil(
              (max by (channel) (consensus_BFT_cluster_size) + floor((max by (channel) (consensus_BFT_cluster_size) - 1) / 3) + 1) / 2
            )
          )
            and on (channel)
          (
            max by (channel) (consensus_etcdraft_cluster_size or consensus_BFT_cluster_size)
              <= on (channel)
            count by (channel) (node_channel:consensus_is_leader:last)
          )
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The ordering service has no leader on {{ $labels.channel }}'
          summary_zh: '排序服务在通道 {{ $labels.channel }} 上没有领导者'
          description: 'Transactions are not ordered. Check how many orderers are running and can reach each other: Raft needs more than half of them, BFT more than two thirds. Then check their logs for repeated elections.'
          description_zh: '交易无法排序。请检查有多少排序节点在运行且能相互访问：Raft 需要超过一半，BFT 需要超过三分之二。然后检查其日志中是否反复出现选举。'
          runbook_url: http://localhost:3850/runbooks/FtlOrdererWithoutLeader

  - name: ftl-transactions
    rules:
      - alert: FtlCommitSlow
        expr: node_channel:gossip_state_commit_duration:p95_5m > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} takes {{ $value | humanizeDuration }} to commit a block on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 提交通道 {{ $labels.channel }} 的一个区块需要 {{ $value | humanizeDuration }}'
          description: 'This is the 95th percentile. Check on the peer dashboard which step has become slower: validation (CPU, endorsement policies), state database or block storage (disk).'
          description_zh: '这是第 95 百分位数。请在节点仪表板上查看哪个步骤变慢：验证（CPU、背书策略）、状态数据库或区块存储（磁盘）。'
          runbook_url: http://localhost:3850/runbooks/FtlCommitSlow

      # Compares with the peer's usual failure ratio, because chaincode errors count as failures too. Above 90 %, it always fires.
      - alert: FtlEndorsementsFail
        expr: |
          (
            node:endorser_proposals:failure_ratio5m > 0.9
              or
            node:endorser_proposals:failure_ratio5m > 0.1 + quantile_over_time(0.5, node:endorser_proposals:failure_ratio5m[1d] offset 10m)
          )
            and on (node, msp)
          (
            sum by (node, msp) (increase(endorser_proposals_received[10m]))
              -
            (
              sum by (node, msp) (increase(endorser_successful_proposals[10m]))
                or
              sum by (node, msp) (endorser_proposals_received) * 0
            )
              >= 5
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.node }} rejects {{ $value | humanizePercentage }} of its proposals'
          summary_zh: '{{ $labels.node }} 拒绝了 {{ $value | humanizePercentage }} 的提案'
          description: 'Check on the chaincode dashboard which chaincode is affected. Then open a failed transaction in FTL (finding endorsement_failed), which shows the peer’s response.'
          description_zh: '请在链码仪表板上查看涉及哪个链码。然后在 FTL 中打开一笔失败的交易（问题 endorsement_failed），其中显示该节点的响应。'
          runbook_url: http://localhost:3850/runbooks/FtlEndorsementsFail

      - alert: FtlConflicts
        expr: |
          channel:ledger_transaction_count:conflict_ratio5m > 0.05
            and on (channel)
          (sum by (channel) (channel_code:ledger_transaction_count:rate5m{validation_code=~"MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT"}) * 300 >= 5)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value | humanizePercentage }} of transactions on {{ $labels.channel }} fail with a read conflict'
          summary_zh: '通道 {{ $labels.channel }} 上 {{ $value | humanizePercentage }} 的交易因读取冲突而失败'
          description: 'Clients write the same keys at the same time. Search FTL for transactions with the code MVCC_READ_CONFLICT and check which functions and keys they have in common.'
          description_zh: '多个客户端同时写入相同的键。请在 FTL 中搜索验证码为 MVCC_READ_CONFLICT 的交易，查看它们涉及哪些相同的函数和键。'
          runbook_url: http://localhost:3850/runbooks/FtlConflicts

      - alert: FtlTransactionsInvalid
        # From the peer that committed the most transactions, without peers that are catching up, because those commit old blocks.
        expr: |
          floor(max by (channel, validation_code) (
            sum by (node, msp, channel, validation_code) (
              ledger_transaction_count{validation_code!~"VALID|MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT"} and on (node, msp) abs(time() - process_start_time_seconds) < 600
                or
              ledger_transaction_count{validation_code!~"VALID|MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT"} unless ledger_transaction_count offset 10m and on (node, msp) up offset 10m == 1
                or
              increase(ledger_transaction_count{validation_code!~"VALID|MVCC_READ_CONFLICT|PHANTOM_READ_CONFLICT"}[10m])
            )
              unless on (node, msp, channel)
            (max_over_time(node_channel:ledger_blockchain_height:behind[10m]) > 0)
          ))
            >= 5
        labels: { severity: warning }
        annotations:
          summary: 'Transactions on {{ $labels.channel }} are invalid with {{ $labels.validation_code }}'
          summary_zh: '通道 {{ $labels.channel }} 上有交易无效，验证码为 {{ $labels.validation_code }}'
          description: '{{ $value | humanize }} transactions in ten minutes. Search FTL for the code and open a transaction to see its creator, its endorsers and the reason.'
          description_zh: '十分钟内有 {{ $value | humanize }} 笔交易。请在 FTL 中搜索该验证码，并打开一笔交易，查看其创建者、背书节点和原因。'
          runbook_url: http://localhost:3850/runbooks/FtlTransactionsInvalid

      - alert: FtlChaincodeTimeouts
        expr: |
          floor(sum by (node, msp, chaincode) (
            increase(chaincode_execute_timeouts[10m]) > 0
              or
            chaincode_execute_timeouts > 0 and on (node, msp) abs(time() - process_start_time_seconds) < 600
              or
            chaincode_execute_timeouts > 0 unless chaincode_execute_timeouts offset 10m and on (node, msp) up offset 10m == 1
          ))
        labels: { severity: warning }
        annotations:
          summary: 'Chaincode {{ $labels.chaincode }} times out on {{ $labels.node }}'
          summary_zh: '链码 {{ $labels.chaincode }} 在 {{ $labels.node }} 上执行超时'
          description: '{{ $value | humanize }} executions timed out in ten minutes. Check whether the chaincode process is running, then read the end of its log.'
          description_zh: '十分钟内有 {{ $value | humanize }} 次执行超时。请检查链码进程是否在运行，然后查看其日志末尾。'
          runbook_url: http://localhost:3850/runbooks/FtlChaincodeTimeouts

      - alert: FtlChaincodeDoesNotStart
        expr: |
          floor(sum by (node, msp, chaincode) (
            increase(chaincode_launch_failures[10m]) > 0
              or
            chaincode_launch_failures > 0 and on (node, msp) abs(time() - process_start_time_seconds) < 600
              or
            chaincode_launch_failures > 0 unless chaincode_launch_failures offset 10m and on (node, msp) up offset 10m == 1
              or
            increase(chaincode_launch_timeouts[10m]) > 0
              or
            chaincode_launch_timeouts > 0 and on (node, msp) abs(time() - process_start_time_seconds) < 600
              or
            chaincode_launch_timeouts > 0 unless chaincode_launch_timeouts offset 10m and on (node, msp) up offset 10m == 1
          ))
        labels: { severity: warning }
        annotations:
          summary: 'Chaincode {{ $labels.chaincode }} does not start on {{ $labels.node }}'
          summary_zh: '链码 {{ $labels.chaincode }} 无法在 {{ $labels.node }} 上启动'
          description: '{{ $value | humanize }} starts failed in ten minutes. Check the logs of the chaincode and of the peer. Common causes are a failing builder, an unreachable chaincode service or a wrong package ID.'
          description_zh: '十分钟内有 {{ $value | humanize }} 次启动失败。请检查链码和节点的日志。常见原因包括构建器失败、无法访问链码服务或包 ID 错误。'
          runbook_url: http://localhost:3850/runbooks/FtlChaincodeDoesNotStart

      - alert: FtlStateDatabaseSlow
        expr: node_channel:ledger_statedb_commit_time:mean_5m > 0.25
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The state database of {{ $labels.node }} takes {{ $value | humanizeDuration }} per block on {{ $labels.channel }}'
          summary_zh: '{{ $labels.node }} 的状态数据库写入通道 {{ $labels.channel }} 的一个区块需要 {{ $value | humanizeDuration }}'
          description: 'This is the average of five minutes. Check whether the disk is busy or full. With CouchDB, check whether it runs on the same host and whether it is building an index.'
          description_zh: '这是五分钟内的平均值。请检查磁盘是否繁忙或已满。如果使用 CouchDB，请检查它是否在同一主机上运行，以及是否正在构建索引。'
          runbook_url: http://localhost:3850/runbooks/FtlStateDatabaseSlow

  - name: ftl-resources
    rules:
      # Go nodes have no metrics for disks and certificates. See the runbooks for alternatives.
      - alert: FtlDiskFilling
        # The last hour must also decrease, so that the alert ends as soon as space is freed and a single large copy does not count as a trend.
        expr: |
          ftl_disk_free_bytes < 10e9
            or
          ftl_disk_free_bytes < 100e9
            and predict_linear(ftl_disk_free_bytes[6h], 86400) < 0
            and deriv(ftl_disk_free_bytes[1h]) < 0
            and ftl_disk_free_bytes offset 1h
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The disk of {{ $labels.node }} is almost full or will be full within a day'
          summary_zh: '{{ $labels.node }} 的磁盘几乎已满，或将在一天内写满'
          description: 'This is the file system that contains its ledgers. Check what is growing. Ledgers grow with the number of transactions; logs and trace records should be rotated.'
          description_zh: '这是保存其账本的文件系统。请检查哪些内容在增长。账本随交易数量增长；日志和追踪记录应当轮转。'
          runbook_url: http://localhost:3850/runbooks/FtlDiskFilling

      - alert: FtlDiskFull
        expr: ftl_disk_free_bytes < 2e9
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The disk of {{ $labels.node }} has only {{ $value | humanize1024 }}B left'
          summary_zh: '{{ $labels.node }} 的磁盘仅剩 {{ $value | humanize1024 }}B'
          description: 'A node that cannot write stops committing blocks. Free space, but do not delete ledger files. You can delete old logs, packages, and snapshots that were copied elsewhere.'
          description_zh: '节点无法写入时会停止提交区块。请释放空间，但不要删除账本文件。可以删除旧日志、链码包，以及已复制到别处的快照。'
          runbook_url: http://localhost:3850/runbooks/FtlDiskFull

      - alert: FtlCertificateExpires30d
        expr: (ftl_certificate_expiry_seconds or label_replace(min without (instance, pod) (ftl_probe_certificate_expiry_seconds), "certificate", "server TLS", "", "") unless on (node) ftl_certificate_expiry_seconds) < 30 * 86400 >= 7 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: 'The {{ $labels.certificate }} certificate of {{ $labels.node }} expires in {{ $value | humanizeDuration }}'
          summary_zh: '{{ $labels.node }} 的 {{ $labels.certificate }} 证书将在 {{ $value | humanizeDuration }} 后过期'
          description: 'Renew the certificate. If the channel configuration contains it (TLS certificates of orderers), update the channel configuration too.'
          description_zh: '请更新该证书。如果通道配置中包含它（排序节点的 TLS 证书），还需更新通道配置。'
          runbook_url: http://localhost:3850/runbooks/FtlCertificateExpires30d

      - alert: FtlCertificateExpires7d
        expr: (ftl_certificate_expiry_seconds or label_replace(min without (instance, pod) (ftl_probe_certificate_expiry_seconds), "certificate", "server TLS", "", "") unless on (node) ftl_certificate_expiry_seconds) < 7 * 86400
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The {{ $labels.certificate }} certificate of {{ $labels.node }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
          summary_zh: '{{ $labels.node }} 的 {{ $labels.certificate }} 证书{{ if lt $value 0.0 }}已过期{{ else }}将在 {{ $value | humanizeDuration }} 后过期{{ end }}'
          description: 'Other nodes refuse connections from a node with an expired certificate. Renew the certificate and restart the node. If the channel configuration contains it, renew it with the same key.'
          description_zh: '如果节点的证书已过期，其他节点会拒绝它的连接。请更新该证书并重启节点。如果通道配置中包含该证书，请使用原密钥更新。'
          runbook_url: http://localhost:3850/runbooks/FtlCertificateExpires7d

      - alert: FtlCertificateExpires1d
        expr: (ftl_certificate_expiry_seconds or label_replace(min without (instance, pod) (ftl_probe_certificate_expiry_seconds), "certificate", "server TLS", "", "") unless on (node) ftl_certificate_expiry_seconds) < 86400
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The {{ $labels.certificate }} certificate of {{ $labels.node }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}'
          summary_zh: '{{ $labels.node }} 的 {{ $labels.certificate }} 证书{{ if lt $value 0.0 }}已过期{{ else }}将在 {{ $value | humanizeDuration }} 后过期{{ end }}'
          description: 'Other nodes refuse connections from a node with an expired certificate. Renew the certificate and restart the node. If the channel configuration contains it, renew it with the same key.'
          description_zh: '如果节点的证书已过期，其他节点会拒绝它的连接。请更新该证书并重启节点。如果通道配置中包含该证书，请使用原密钥更新。'
          runbook_url: http://localhost:3850/runbooks/FtlCertificateExpires1d

  - name: ftl-evidence
    rules:
      # Also fires for findings from before monitoring started, because a false alarm is better than a missed fork.
      - alert: FtlLedgersDiverge
        expr: |
          sum by (network, channel, code) (
            max without (instance, pod) (
              increase(ftl_findings_total{code=~"codes_diverge|block_hash_diverges"}[1h]) > 0
                or
              ftl_findings_total{code=~"codes_diverge|block_hash_diverges"} > 0 and on (instance) abs(time() - process_start_time_seconds) < 3600
                or
              ftl_findings_total{code=~"codes_diverge|block_hash_diverges"} > 0 unless ftl_findings_total offset 1h
            )
          )
        labels: { severity: critical }
        annotations:
          summary: 'Peers disagree on {{ $labels.channel }}{{ with $labels.network }} of network {{ . }}{{ end }}: {{ $labels.code }}'
          summary_zh: '{{ with $labels.network }}网络 {{ . }} 的{{ end }}通道 {{ $labels.channel }} 上各节点不一致：{{ $labels.code }}'
          description: 'The ledger has forked or was tampered with. Preserve the evidence: do not change anything, and copy the ledgers of the peers that FTL names. Then compare them, beginning with the block that FTL names.'
          description_zh: '账本已分叉或被篡改。请保全证据：不要做任何更改，并复制 FTL 所列节点的账本。然后比较这些账本，从 FTL 指出的区块开始。'
          runbook_url: http://localhost:3850/runbooks/FtlLedgersDiverge

      - alert: FtlVerificationFailed
        expr: |
          max without (instance, pod) (
            increase(ftl_verification_faults[1h]) > 0
              or
            ftl_verification_faults > 0 and on (instance) abs(time() - process_start_time_seconds) < 3600
              or
            ftl_verification_faults > 0 unless ftl_verification_faults offset 1h
          )
        labels: { severity: critical }
        annotations:
          summary: 'The ledger of {{ $labels.channel }}{{ with $labels.network }} of network {{ . }}{{ end }} fails verification'
          summary_zh: '{{ with $labels.network }}网络 {{ . }} 的{{ end }}通道 {{ $labels.channel }} 的账本未通过验证'
          description: 'A block was altered, or a peer accepted what the rules forbid. The dashboard names the block, its source and what differs. Preserve that copy of the ledger, and compare it with those of other organisations.'
          description_zh: '某个区块被更改，或某个节点接受了规则不允许的内容。监管看板会指出该区块、其来源和差异。请保全这份账本副本，并将其与其他组织的副本进行比较。'
          runbook_url: http://localhost:3850/runbooks/FtlVerificationFailed

      - alert: FtlRecordsAltered
        expr: |
          sum by (network, channel, code) (
            max without (instance, pod) (
              increase(ftl_findings_total{code=~"records_altered|records_contradict_ledger|block_signature_invalid"}[1h]) > 0
                or
              ftl_findings_total{code=~"records_altered|records_contradict_ledger|block_signature_invalid"} > 0 and on (instance) abs(time() - process_start_time_seconds) < 3600
                or
              ftl_findings_total{code=~"records_altered|records_contradict_ledger|block_signature_invalid"} > 0 unless ftl_findings_total offset 1h
            )
          )
        labels: { severity: critical }
        annotations:
          summary: "A node's trace records were altered, or contradict the ledger ({{ $labels.channel }}{{ with $labels.network }} of network {{ . }}{{ end }})"
          summary_zh: '某个节点的追踪记录被更改，或与账本矛盾（{{ with $labels.network }}网络 {{ . }} 的{{ end }}通道 {{ $labels.channel }}）'
          description: 'The hash or signature of trace records is invalid, or the ledger proves something else. Preserve the record file of the node that the finding names, and compare it with the copy on its host or in the log archive.'
          description_zh: '追踪记录的哈希或签名无效，或账本证明的内容与其不符。请保全问题中所列节点的记录文件，并将其与该节点主机上或日志归档中的副本进行比较。'
          runbook_url: http://localhost:3850/runbooks/FtlRecordsAltered

      # This rule and the next two conclude from missing records, so they wait while FTL itself lacks records.
      - alert: FtlPartlyCommitted
        expr: |
          max without (instance, pod) (ftl_partially_committed) > 0
            unless on (network)
          (ftl_collector_lag_seconds > 60 or ftl_summaries_lag_seconds > 60 or ftl_incident_open{kind="blind_spot"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value }} transactions on {{ $labels.channel }} are missing on some peers'
          summary_zh: '部分节点缺少通道 {{ $labels.channel }} 上的 {{ $value }} 笔交易'
          description: 'According to the collected records, this has lasted ten minutes. Search FTL for the finding not_committed_by, which names the peers.'
          description_zh: '根据已收集的记录，这种情况已持续十分钟。请在 FTL 中搜索问题 not_committed_by，其中列出了相关节点。'
          runbook_url: http://localhost:3850/runbooks/FtlPartlyCommitted

      # Only transactions that were sent to an orderer, because many clients use proposals as queries and never submit them.
      - alert: FtlNeverOrdered
        expr: |
          max without (instance, pod) (ftl_sent_never_ordered) - max without (instance, pod) (ftl_sent_never_ordered offset 15m) > 10
            unless on (network)
          (ftl_collector_lag_seconds > 60 or ftl_summaries_lag_seconds > 60)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value }} more transactions on {{ $labels.channel }} were sent to an orderer but are in no block'
          summary_zh: '通道 {{ $labels.channel }} 上新增 {{ $value }} 笔已发送给排序节点但未进入任何区块的交易'
          description: 'This happened within 15 minutes. The orderers reject or lose them. Check the broadcasts by status on the orderer dashboard, then search FTL for the finding rejected_by_orderer, which contains the orderer’s response.'
          description_zh: '这些交易是在 15 分钟内出现的。排序节点拒绝或丢失了它们。请在排序节点仪表板上按状态查看广播，然后在 FTL 中搜索问题 rejected_by_orderer，其中包含排序节点的响应。'
          runbook_url: http://localhost:3850/runbooks/FtlNeverOrdered

      # From trace records, so it also works if the peers are not scraped. A peer that is a week behind has probably left the channel.
      - alert: FtlPeerBehindInTraces
        expr: |
          max without (instance, pod) (ftl_peer_behind_seconds) > 300 < 7 * 86400
            unless on (network)
          (ftl_collector_lag_seconds > 60 or ftl_summaries_lag_seconds > 60 or ftl_incident_open{kind="blind_spot"})
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'According to its records, {{ $labels.peer }} is {{ $value | humanizeDuration }} behind on {{ $labels.channel }}'
          summary_zh: '根据其记录，{{ $labels.peer }} 在通道 {{ $labels.channel }} 上落后 {{ $value | humanizeDuration }}'
          description: 'Either the peer is behind, or FTL does not receive its records. Check its block height on the peer dashboard. If it is increasing, check how the peer’s log is shipped to FTL.'
          description_zh: '可能是该节点落后，也可能是 FTL 没有收到它的记录。请在节点仪表板上查看其区块高度。如果在增长，请检查该节点的日志如何传送到 FTL。'
          runbook_url: http://localhost:3850/runbooks/FtlPeerBehindInTraces

  - name: ftl-pipeline
    rules:
      - alert: FtlCollectorBehind
        expr: ftl_collector_lag_seconds > 60 or max without (instance, pod) (ftl_summaries_lag_seconds) > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'FTL is {{ $value | humanizeDuration }} behind{{ with $labels.file }} in {{ . }}{{ end }}'
          summary_zh: 'FTL {{ with $labels.file }}读取 {{ . }} {{ end }}滞后 {{ $value | humanizeDuration }}'
          description: 'No data is lost, because FTL continues reading from its last position. Check the write time of the store on the FTL dashboard, and the CPU usage.'
          description_zh: '数据不会丢失，因为 FTL 会从上次的位置继续读取。请在 FTL 仪表板上查看存储的写入时间，并检查 CPU 使用率。'
          runbook_url: http://localhost:3850/runbooks/FtlCollectorBehind

      - alert: FtlStoreFails
        expr: |
          increase(ftl_collector_write_retries_total[5m]) > 0
            or
          increase(ftl_collector_refresh_errors_total[5m]) > 0
            or
          increase(ftl_server_trace_metrics_errors_total[5m]) > 0
            or
          ftl_network_up == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: 'FTL cannot write to its store or read from it{{ with $labels.network }} (network {{ . }}){{ end }}'
          summary_zh: 'FTL 无法写入或读取其存储{{ with $labels.network }}（网络 {{ . }}）{{ end }}'
          description: 'FTL retries and pauses reading its sources until writing succeeds. Check FTL’s log for the error of the store, for example a full disk, a red cluster or invalid credentials.'
          description_zh: 'FTL 会重试，并在写入成功之前暂停读取来源。请在 FTL 的日志中查看存储的错误，例如磁盘已满、集群状态为 red 或凭据无效。'
          runbook_url: http://localhost:3850/runbooks/FtlStoreFails

      - alert: FtlSourceFails
        expr: increase(ftl_collector_source_errors_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'FTL at {{ $labels.instance }} cannot read one of its sources'
          summary_zh: '位于 {{ $labels.instance }} 的 FTL 无法读取某个来源'
          description: 'For ten minutes, FTL has failed to read a file, a folder, or the blocks of a node. It retries, but receives no data from this source in the meantime. FTL’s log names the source and the reason.'
          description_zh: '十分钟以来，FTL 一直无法读取某个文件、文件夹或某个节点的区块。它会重试，但在此期间收不到该来源的数据。FTL 的日志中有该来源的名称和原因。'
          runbook_url: http://localhost:3850/runbooks/FtlSourceFails

      - alert: FtlOtlpExportFails
        expr: ftl_otlp_export_failing == 1 or increase(ftl_otlp_export_rejected_traces_total[30m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'FTL at {{ $labels.instance }} cannot send traces over OTLP'
          summary_zh: '位于 {{ $labels.instance }} 的 FTL 无法通过 OTLP 发送追踪'
          description: 'The destination has accepted nothing for ten minutes, or it kept rejecting single transactions. They are missing there, but not in FTL. Read the response of the destination in FTL’s log.'
          description_zh: '目标端已有十分钟未接受任何数据，或者持续拒绝个别交易。目标端缺少这些交易，但 FTL 中并不缺少。FTL 的日志中有目标端的响应。'
          runbook_url: http://localhost:3850/runbooks/FtlOtlpExportFails

      - alert: FtlRecordsDropped
        expr: |
          sum by (instance, network, node) (
            increase(ftl_trace_dropped_records_total[15m]) > 0
              or
            ftl_trace_dropped_records_total > 0 and on (instance, node, msp) abs(time() - process_start_time_seconds) < 900
              or
            increase(ftl_collector_dropped_records_total[15m]) > 0
              or
            ftl_collector_dropped_records_total > 0 and on (instance, node, msp) abs(time() - process_start_time_seconds) < 900
              or
            increase(ftl_collector_missed_files_total[15m]) > 0
              or
            ftl_collector_missed_files_total > 0 and on (instance, node, msp) abs(time() - process_start_time_seconds) < 900
          )
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} lost {{ $value | humanize }} records or files'
          summary_zh: '{{ $labels.instance }} 丢失了 {{ $value | humanize }} 条记录或文件'
          description: 'This happened within 15 minutes, and traces of that time may be incomplete. Check whether a node had to drop records (full disk, slow reader) or whether a log file was deleted before FTL had read it (rotation).'
          description_zh: '这发生在 15 分钟内，这段时间的追踪可能不完整。请检查是否有节点不得不丢弃记录（磁盘已满、读取过慢），或者是否有日志文件在 FTL 读取之前已被删除（轮转）。'
          runbook_url: http://localhost:3850/runbooks/FtlRecordsDropped

      - alert: FtlDeadLetters
        expr: |
          floor(sum by (instance, network, code) (
            increase(ftl_collector_dead_letters_total[15m]) > 0
              or
            ftl_collector_dead_letters_total > 0 and on (instance) abs(time() - process_start_time_seconds) < 900
              or
            ftl_collector_dead_letters_total > 0 unless ftl_collector_dead_letters_total offset 15m and on (instance) up offset 15m == 1
          ))
        labels: { severity: warning }
        annotations:
          summary: 'FTL cannot decode log lines ({{ $labels.code }})'
          summary_zh: 'FTL 无法解码日志行（{{ $labels.code }}）'
          description: '{{ $value | humanize }} dead letters in 15 minutes. FTL keeps them. Read the end of the dead-letter file, which contains the source and the reason of each.'
          description_zh: '15 分钟内有 {{ $value | humanize }} 条无法解码的内容。FTL 会保留它们。请查看保存它们的文件末尾（默认为 dead-letters.ndjson），其中有每条内容的来源和原因。'
          runbook_url: http://localhost:3850/runbooks/FtlDeadLetters

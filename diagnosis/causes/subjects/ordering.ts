import { KNOWN_FAULTS } from '#trace/releases/knownFaults.ts';
import { EXPIRED_OR_REVOKED, MSP_ID_WRONG, OTHER_CA, ROLE_MISSING } from '../commonAlternatives.ts';
import type { Subject } from '../entry.ts';
import { CHECK_IDENTITY } from '../programRemedies.ts';

export const ORDERING: Subject = {
  raft_log_lost: {
    patterns: [
      /tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\]/,
      /Was the raft log corrupted, truncated, or lost/,
    ],
    incident: 'node_crashing',
    example: 'tocommit(16) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?',
    title: ['An orderer lost its Raft log', '排序节点丢失了 Raft 日志'],
    cause: [
      'The orderer lost its Raft log or a part of it, for example because it started with an empty volume. The leader remembers the orderer’s old position in the log, so the orderer crashes at every start.',
      '排序节点丢失了全部或部分 Raft 日志，例如因为它以空卷启动。领导者仍记得它原来的位置，因此该排序节点每次启动都会崩溃。',
    ],
    remedy: [
      'Restart the leader, so that it forgets the old position. Then start this orderer again. Keep `Consensus.WALDir`, `Consensus.SnapDir` and `FileLedger.Location` on a persistent volume.',
      '先重启领导者，使其忘记原来的位置，再重新启动此排序节点。请将 `Consensus.WALDir`、`Consensus.SnapDir` 和 `FileLedger.Location` 放在持久卷上。',
    ],
  },
  no_raft_leader: {
    patterns: [/no Raft leader/, /No leader is present, cluster size is \d+/],
    rank: 'general',
    isAmbiguous: true,
    example: 'got unexpected status: SERVICE_UNAVAILABLE -- no Raft leader',
    title: ['The orderer knows no Raft leader', '排序节点不知道谁是 Raft 领导者'],
    cause: [
      'The orderer knew no leader of the channel. This lasts a few seconds after a channel is created or a leader fails. If it lasts longer, the orderer cannot reach a majority of the consenters: they are down, have not joined the channel, or their addresses or TLS certificates are wrong.',
      '排序节点不知道该通道的领导者。通道刚创建或领导者故障后，这种情况会持续数秒。若持续更久，说明该排序节点无法连接多数共识节点：它们已停止、尚未加入通道，或者地址或 TLS 证书有误。',
    ],
    remedy: [
      'Try again after a few seconds. If the error persists, find the reason with `ftl incidents`, or look for “Failed to send StepRequest” in the logs of Go orderers. Also run `osnadmin channel list --channelID CHANNEL` on each orderer.',
      '请在数秒后重试。若问题持续，请在 Go 排序节点的日志中查找“Failed to send StepRequest”或运行 `ftl incidents` 以了解原因，并对每个排序节点运行 `osnadmin channel list --channelID CHANNEL`。',
    ],
    alternatives: [
      {
        cause: ['The orderers are electing a leader.', '排序节点正在选举领导者。'],
        test: [
          'The error ends within a few seconds after a channel was created or a leader failed.',
          '该错误在创建通道或领导者失效后的几秒内消失。',
        ],
        remedy: ['Try again.', '请重试。'],
      },
      {
        cause: [
          'A majority of the consenters is down or has not joined the channel.',
          '多数共识节点已停止或未加入通道。',
        ],
        test: [
          '`osnadmin channel list --channelID CHANNEL` shows an active consenter on at most half of the orderers.',
          '`osnadmin channel list --channelID CHANNEL` 在至多一半的排序节点上显示活动的共识节点。',
        ],
        remedy: [
          'Start the missing orderers, and join them with `osnadmin channel join`.',
          '请启动缺失的排序节点，并用 `osnadmin channel join` 将它们加入通道。',
        ],
      },
      {
        cause: ['The consenters cannot reach each other.', '共识节点之间无法互相连接。'],
        test: [
          'They run, but `ftl incidents` shows failed connections, or Go orderers log “Failed to send StepRequest”.',
          '它们在运行，但 `ftl incidents` 显示连接失败，或 Go 排序节点记录了“Failed to send StepRequest”。',
        ],
        remedy: [
          'Give each consenter the host, port and TLS certificates that the channel configuration lists, and open the ports between them.',
          '请让每个共识节点使用通道配置所列的主机、端口和 TLS 证书，并开放它们之间的端口。',
        ],
      },
    ],
  },
  raft_quorum_inactive: {
    patterns: [/stepped down to follower since quorum is not active/],
    isAmbiguous: true,
    example: '2 stepped down to follower since quorum is not active',
    title: ['The Raft leader lost its quorum', 'Raft 领导者失去了法定人数'],
    cause: [
      'The leader heard from fewer than a majority of the consenters and stepped down. The others are down, or the leader is cut off from them.',
      '领导者收到的响应少于共识节点的多数，因此卸任。其他共识节点已停止，或领导者与它们的连接中断。',
    ],
    remedy: [
      'Check whether the other orderers run, and whether they reach the leader. Transactions that this leader accepted shortly before may be lost, so check their status.',
      '请检查其他排序节点是否在运行，以及能否连接领导者。该领导者此前不久接受的交易可能已丢失，请检查其状态。',
    ],
  },
  raft_forwarding_failed: {
    patterns: [
      /timed out \(\S+\) waiting on forwarding to \d+/,
      /Send of SubmitRequest for channel .+? but failed due to|Un-mapping transaction stream to \d+/,
      // An orderer calls another node only to forward the request, so any error of a connection is that of the forwarding.
      /(?:rejected by (?:Order|Configure): |SERVICE_UNAVAILABLE,? (?:info=|-- ))(?:EOF|(?:stream \d+ )?aborted|rpc timeout expired|rpc error: code|connection to \S+ is in state)/,
    ],
    covers:
      /EOF|aborted|rpc timeout expired|is in state|transport is closing|connection reset|context canceled|stale stream/,
    rank: 'general',
    isAmbiguous: true,
    example: 'rejected by Order: timed out (7s) waiting on forwarding to 3',
    title: ['An orderer could not forward a transaction to the leader', '排序节点无法将交易转发给领导者'],
    cause: [
      'A follower received the transaction, but could not pass it on to the Raft leader. The leader is down, frozen or cut off, or has restarted since the follower last forwarded to it.',
      '跟随者收到了交易，但未能将其转交给 Raft 领导者。领导者已停止、卡住或连接中断，或在跟随者上次转发之后重启过。',
    ],
    details: [
      [/SubmitRequest for channel .+? to (?<leader>[^\s(]+)\(/, 'The leader was {leader}.', '领导者为 {leader}。'],
      [
        /SubmitRequest for channel .+? failed due to EOF/,
        'The stream to it was already closed, so the transaction was not ordered. Before Fabric 2.2.4 and 2.3.3, the client still got SUCCESS.',
        '通往它的流已经关闭，因此该交易未被排序。在 Fabric 2.2.4 和 2.3.3 之前，客户端仍会收到 SUCCESS。',
      ],
    ],
    remedy: [
      'Check the leader. If it has failed, the other orderers elect a new leader if they form a majority. Then submit the same signed transaction again.',
      '请检查领导者。若它已失效且其他节点构成多数，它们会选出新的领导者。之后请重新提交同一笔已签名的交易。',
    ],
  },
  raft_chain_not_running: {
    patterns: [/(?:rejected by \w+: |SERVICE_UNAVAILABLE,? (?:info=|-- )|^)chain is (?:stopped|not started)/],
    rank: 'general',
    isAmbiguous: true,
    covers: /chain is/,
    example: 'got unexpected status: SERVICE_UNAVAILABLE -- chain is stopped',
    title: ['The channel does not run on this orderer', '该通道未在此排序节点上运行'],
    cause: [
      'The orderer has the channel, but its Raft node is not running. It is starting or stopping, was removed from the consenters, or halted after an error.',
      '排序节点有该通道，但其 Raft 节点未在运行。它正在启动或停止、已被移出共识节点，或在出错后停止。',
    ],
    remedy: [
      'Send the transaction to another orderer. Check this orderer’s log, and its status in `osnadmin channel list --channelID CHANNEL`.',
      '请将交易发送给其他排序节点。请查看此排序节点的日志，以及它在 `osnadmin channel list --channelID CHANNEL` 中的状态。',
    ],
  },
  raft_proposal_dropped: {
    patterns: [/Failed to propose block \[(?<block>\d+)\] to raft/],
    rank: 'general',
    isAmbiguous: true,
    covers: /proposal dropped|context canceled|raft: stopped/,
    example: 'Failed to propose block [5] to raft and discard 0 blocks in queue: raft proposal dropped',
    title: ['The leader discarded a block', '领导者丢弃了一个区块'],
    cause: [
      'The orderer cut block {block}, but Raft did not accept it, as happens when the leader changes or stops. Its clients had already got SUCCESS, so their transactions may be lost.',
      '排序节点切出了区块 {block}，但 Raft 没有接受它，领导者变更或停止时会出现这种情况。客户端已收到 SUCCESS，因此其交易可能已丢失。',
    ],
    remedy: [
      'Ask for the commit status of the transactions of that time, and submit the missing ones again.',
      '请查询该时间段内交易的提交状态，并重新提交缺失的交易。',
    ],
  },
  consenter_not_reached: {
    patterns: [
      /Failed to send StepRequest to (?<consenter>\d+)/,
      /Failed sending to (?<consenter>\d+): /,
      /cannot send to consenter (?<consenter>\S+): /,
      /Send of ConsensusRequest for channel .+? to (?<consenter>[^\s(]+)\(\S+ took \S+ but failed/,
    ],
    rank: 'symptom',
    example: 'Failed to send StepRequest to 3, because: aborted',
    title: ['An orderer cannot reach another consenter', '排序节点无法连接另一个共识节点'],
    cause: [
      'The orderer could not send a consensus message to consenter {consenter}.',
      '排序节点无法向共识节点 {consenter} 发送共识消息。',
    ],
    remedy: [
      'Check that this consenter runs, has joined the channel, and has the host, port and TLS certificates that the channel configuration lists. Its log shows why it closes a connection.',
      '请检查该共识节点是否在运行、是否已加入通道，以及其主机、端口和 TLS 证书是否与通道配置一致。其日志会说明关闭连接的原因。',
    ],
  },
  consenter_error: {
    patterns: [
      /because of consenter error/,
      /backing consensus implementation indicates an error/,
      /(?:bad status|can't read the block: &\{|got status: &\{) ?SERVICE_UNAVAILABLE/,
      /Got error &\{SERVICE_UNAVAILABLE/,
    ],
    rank: 'general',
    isAmbiguous: true,
    example: 'received bad status SERVICE_UNAVAILABLE from orderer',
    title: ['The orderer is not delivering blocks', '排序节点目前不分发区块'],
    cause: [
      'The orderer refuses to deliver blocks while the channel’s consensus is not running on it. With Raft, this means that it has no leader, which is normal for a few seconds after a channel is created or a leader fails.',
      '当通道的共识未在该排序节点上运行时，它会拒绝分发区块。对 Raft 而言即没有领导者；通道刚创建或领导者故障后的数秒内属正常现象。',
    ],
    details: [
      [
        /SERVICE_UNAVAILABLE/,
        'Since Fabric 3.1.6, it gives the same status if a limit of its Deliver streams is reached, such as `General.Limits.Concurrency.DeliverService`. Its log then says “exceeding concurrency limit”.',
        '从 Fabric 3.1.6 起，Deliver 流达到上限（如 `General.Limits.Concurrency.DeliverService`）时，它也返回同一状态。此时其日志中会出现“exceeding concurrency limit”。',
      ],
    ],
    remedy: [
      'If it persists, check that a majority of the consenters run and can reach each other.',
      '若问题持续，请检查多数共识节点是否在运行并能互相连接。',
    ],
  },
  bft_quorum_missed: {
    patterns: [/insufficient number of orderers could successfully process transaction/],
    rank: 'general',
    isAmbiguous: true,
    example: 'insufficient number of orderers could successfully process transaction to satisfy quorum requirement',
    title: ['Too few BFT orderers accepted the transaction', '接受交易的 BFT 排序节点太少'],
    cause: [
      'Fewer orderers accepted the transaction than the BFT quorum needs. It has not necessarily failed: orderers that accepted it keep it, and may order it when enough orderers are back.',
      '接受该交易的排序节点少于 BFT 法定人数。交易不一定已失败：已接受它的排序节点会保留它，并可能在足够多的排序节点恢复后对其排序。',
    ],
    details: [
      [
        /successes=(?<accepted>\d+) quorum=(?<quorum>\d+)/,
        '{accepted} accepted it, and {quorum} are needed.',
        '有 {accepted} 个接受了它，需要 {quorum} 个。',
      ],
      [
        /connection refused/,
        'At least one orderer refused the connection, so it was probably down.',
        '至少有一个排序节点拒绝了连接，它很可能已停止。',
      ],
    ],
    remedy: [
      'Do not send it again as a new transaction, or it may take effect twice. Check the orderers that the error’s details name, then ask for the commit status of the same transaction ID.',
      '不要将其作为新交易再次发送，否则可能被执行两次。请检查错误详情中列出的排序节点，然后用同一交易 ID 查询提交状态。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  bft_leader_silent: {
    patterns: [/Heartbeat timeout (?:\(\S+\) from \d+ )?expired/, /leader-forwarding timeout expired/],
    isAmbiguous: true,
    example: 'Heartbeat timeout expired, complaining about leader: 1',
    title: ['A BFT orderer complains about its leader', 'BFT 排序节点对其领导者提出异议'],
    cause: [
      'The orderer got no heartbeat from the leader, or a request was not ordered in time. The leader is down or slow, one of the two is cut off, or too few orderers run for a quorum.',
      '排序节点未收到领导者的心跳，或某个请求未被及时排序。领导者已停机或过慢，两者之一连接中断，或运行的排序节点不足法定人数。',
    ],
    remedy: [
      'Check which orderers run. The leader changes by itself if a quorum runs: 3 of 4, or 5 of 7.',
      '请检查哪些排序节点在运行。只要达到法定人数（4 个中的 3 个，或 7 个中的 5 个），领导者会自动更换。',
    ],
    possibleDefects: [KNOWN_FAULTS.bft_deadlock],
  },
  no_orderer_accepted: {
    patterns: [
      /no orderers could successfully process transaction/,
      /Failed to send transaction successfully to the orderer/,
      /Failed to send transaction successfully to the committer/,
    ],
    rank: 'phrase',
    example: '14 UNAVAILABLE: no orderers could successfully process transaction',
    title: ['No orderer accepted the transaction', '没有排序节点接受该交易'],
    cause: [
      'The transaction was endorsed, but no orderer confirmed it. They were unreachable, had no leader or refused it.',
      '交易已背书，但没有排序节点确认它。它们不可达、没有领导者或拒绝了该交易。',
    ],
    remedy: [
      'The error’s `details` and the gateway peer’s log give the reason for each orderer. When ordering works again, submit the same signed transaction again.',
      '错误的 `details` 和网关节点的日志给出了每个排序节点的原因。排序恢复后，请重新提交同一笔已签名的交易。',
    ],
    possibleDefects: [
      {
        affected: ['2.4.0 - 2.4.7'],
        fixedIn: ['2.4.8'],
        words: [
          'the gateway ignores `peer.deliveryclient.addressOverrides`',
          '网关会忽略 `peer.deliveryclient.addressOverrides`',
        ],
      },
    ],
  },
  sdk_broadcast_failed: {
    patterns: [
      /failed to place transaction \S+ on Orderer/,
      /unsuccessful sendTransaction to orderer|send transactions? failed on orderer/,
    ],
    rank: 'symptom',
    example: 'Channel grain failed to place transaction 5e0c on Orderer. Cause: UNSUCCESSFUL',
    title: ['The Java SDK could not submit the transaction', 'Java SDK 无法提交该交易'],
    cause: [
      'No orderer confirmed the transaction. This line does not say why. Often the orderers were electing a leader or were unreachable.',
      '没有排序节点确认该交易。此行未说明原因。常见原因是排序节点正在选举领导者或无法访问。',
    ],
    remedy: [
      'The rest of the exception, or “Rejecting broadcast” in the orderer’s log, gives the reason. After “no Raft leader”, try again in a few seconds.',
      '异常的其余部分或排序节点日志中的“Rejecting broadcast”给出了原因。若为“no Raft leader”，请几秒后重试。',
    ],
  },
  submit_timeout: {
    patterns: [/submit timeout expired while broadcasting/, /Submit call timed out while broadcasting/],
    rank: 'general',
    isAmbiguous: true,
    example: '4 DEADLINE_EXCEEDED: submit timeout expired while broadcasting to ordering service',
    title: ['The ordering service did not answer in time', '排序服务未及时响应'],
    cause: [
      'The gateway got no answer from an orderer before the deadline. An orderer is frozen or unreachable, or waits for a leader. The transaction may still be ordered.',
      '网关在截止时间前未收到排序节点的响应。某个排序节点卡住、无法访问或正在等待领导者。该交易仍可能被排序。',
    ],
    remedy: [
      'Ask for the commit status before you send it as a new transaction. Check the orderers. The limits are the client’s deadline and `peer.gateway.broadcastTimeout`.',
      '将其作为新交易发送之前，请先查询提交状态，并检查排序节点。时限为客户端的截止时间和 `peer.gateway.broadcastTimeout`。',
    ],
    possibleDefects: [
      {
        affected: ['2.4.0 - 2.4.7'],
        fixedIn: ['2.4.8'],
        words: [
          'the gateway tries no other orderer if one does not answer',
          '某个排序节点无响应时，网关不会尝试其他排序节点',
        ],
      },
    ],
  },
  orderer_lacks_blocks: {
    patterns: [/bad status NOT_FOUND/, /faulty node, received: status: ?NOT_FOUND/, /Got error &\{NOT_FOUND/],
    rank: 'general',
    isAmbiguous: true,
    example: 'received bad status NOT_FOUND from orderer',
    title: ['The orderer lacks the requested blocks', '排序节点没有所请求的区块'],
    cause: ['The orderer is behind the caller, or does not have the channel.', '排序节点落后于调用方，或没有该通道。'],
    remedy: [
      'Check the orderer’s status and height with `osnadmin channel list --channelID CHANNEL`.',
      '请用 `osnadmin channel list --channelID CHANNEL` 检查该排序节点的状态和高度。',
    ],
  },
  orderer_lacks_channel: {
    patterns: [
      /channel does not exist/,
      /Orderer Server Status Code: \(404\) NOT_FOUND/,
      /channel creation request not allowed because the orderer system channel is not defined/,
    ],
    rank: 'general',
    example: 'received unsuccessful response from orderer: status=BAD_REQUEST, info=channel does not exist',
    title: ['The orderer does not have the channel', '排序节点上没有该通道'],
    cause: [
      'The orderer does not serve this channel. It has not joined it, was removed from it or lost its ledger, or the channel’s name is wrong. An orderer whose TLS certificate was renewed with a new key also responds this way, because it is no longer a consenter.',
      '排序节点不为此通道提供服务。它未加入该通道、已被移出或丢失了账本，或通道名称有误。TLS 证书以新私钥续期的排序节点也会如此响应，因为它不再是共识节点。',
    ],
    details: [
      [
        /system channel is not defined/,
        'Without a system channel, `peer channel create` cannot create channels.',
        '没有系统通道时，`peer channel create` 无法创建通道。',
      ],
    ],
    remedy: [
      'Run `osnadmin channel list` on the orderer. If the channel is listed and the certificate was renewed, restore the old key with a certificate for it, and do not create the channel again. If it is not listed, join it with `osnadmin channel join`. If the orderer was removed on purpose, also remove its address from the organisation’s `Endpoints` in the channel configuration.',
      '请在排序节点上运行 `osnadmin channel list`。若通道在列表中且证书曾续期，请恢复旧私钥及与之对应的证书，不要重新创建通道。若不在列表中，请用 `osnadmin channel join` 加入。若该排序节点是有意移除的，还请从通道配置中该组织的 `Endpoints` 删除其地址。',
    ],
  },
  orderer_evicted: {
    patterns: [/Detected our own eviction from the channel/, /Evicted in reconfiguration/],
    example: 'Detected our own eviction from the channel in block [112]',
    title: ['The orderer was removed from the channel', '排序节点已被移出通道'],
    cause: [
      'The channel configuration no longer lists this orderer as a consenter.',
      '通道配置不再将此排序节点列为共识节点。',
    ],
    destroysData: true,
    remedy: [
      'If that was intended, run `osnadmin channel remove` on it. Otherwise add it to the consenters again, with its current TLS certificate.',
      '若是有意为之，请对其运行 `osnadmin channel remove`。否则请使用其当前的 TLS 证书将其重新加入共识节点。',
    ],
  },
  raft_id_outdated: {
    patterns: [/my ID is probably wrong due to out of date/],
    destroysData: true,
    example: 'Received msg to 4, my ID is probably wrong due to out of date, cowardly halting',
    title: ['The other orderers call this orderer by another Raft ID', '其他排序节点以另一个 Raft ID 称呼此排序节点'],
    cause: [
      'The orderer received a message for another Raft ID, as happens when it was removed from the consenters and added again while it was down.',
      '排序节点收到了发给另一个 Raft ID 的消息；它在停机期间被移出共识节点后又被重新加入时，就会如此。',
    ],
    remedy: [
      'Check that the other consenters have a quorum and all blocks. Then run `osnadmin channel remove` on this orderer, and join it again with the latest configuration block.',
      '请确认其他共识节点达到法定人数且拥有全部区块。然后对此排序节点运行 `osnadmin channel remove`，并用最新的配置区块重新加入。',
    ],
  },
  orderer_not_consenter: {
    patterns: [
      /channel \S+ is not serviced by me/,
      /orderer is a follower of channel/,
      /orderer is no longer a consenter of channel/,
      /failed to detect self ID/,
      /Could not find -----BEGIN CERTIFICATE/,
    ],
    rank: 'general',
    example: 'SERVICE_UNAVAILABLE -- orderer is a follower of channel grain',
    title: ['The orderer is not a consenter of the channel', '该排序节点不是通道的共识节点'],
    cause: [
      'The orderer did not find its own certificate among the channel’s consenters. It has not been added yet, was removed, is still catching up, or its certificate was replaced.',
      '排序节点未在通道的共识节点中找到自己的证书。它尚未被添加、已被移除、仍在追赶区块，或其证书已被更换。',
    ],
    remedy: [
      'Send transactions to another orderer. `osnadmin channel list --channelID CHANNEL` shows `consensusRelation`. Compare its certificate with the consenters in the channel configuration.',
      '请将交易发送给其他排序节点。`osnadmin channel list --channelID CHANNEL` 会显示 `consensusRelation`。请将其证书与通道配置中的共识节点进行比较。',
    ],
    possibleDefects: [
      {
        when: /follower/,
        affected: ['2.3.0 - 2.4.8'],
        fixedIn: ['2.4.9'],
        words: [
          'an orderer stays a follower after its certificate was renewed with the same key',
          '使用相同密钥续期证书后，排序节点一直是跟随者',
        ],
      },
    ],
  },
  gateway_submit_denied: {
    patterns: [/failed evaluating policy on signed data during check policy [^:]*\[(?<policy>\/Channel\/[\w/.-]+)\]:/],
    // A gateway gives this code for other calls too, but by default these need only `Readers`.
    context: /\bSubmit(?:Error|Exception)?\b|Permission_?Denied[^:]*:? [^:]*\/Writers\]/,
    example:
      "SubmitError: 7 PERMISSION_DENIED: Failed evaluating policy on signed data during check policy on channel [mychannel] with policy [/Channel/Application/Writers]: [implicit policy evaluation failed - 0 sub-policies were satisfied, but this policy requires 1 of the 'Writers' sub-policies to be satisfied]",
    title: ['The gateway denied the client’s submission', '网关拒绝了客户端的提交'],
    cause: [
      'The client’s identity or signature does not satisfy {policy}, which the ACL `gateway/Submit` requires. Gateways check this ACL since Fabric 3.1.6, so the same call may have worked before an upgrade. Its default is the application’s `Writers`.',
      '客户端的身份或签名不满足 ACL `gateway/Submit` 所要求的 {policy}。网关从 Fabric 3.1.6 起检查该 ACL，因此同一调用在升级前可能是成功的。其默认值是应用的 `Writers`。',
    ],
    remedy: [
      'Check that the client signs the transaction with the key of its certificate. If it does, use an identity that satisfies the policy. Or update the channel: admit the client’s role in its organisation’s `Writers`, or point `gateway/Submit` to another policy.',
      '请检查客户端是否用其证书对应的密钥为交易签名。若是，请使用满足该策略的身份。或者更新通道配置：在其组织的 `Writers` 中允许该客户端的角色，或将 `gateway/Submit` 指向其他策略。',
    ],
  },
  shared_cluster_listener: {
    patterns: [/The cluster shares the client-facing listener, so General\.MaxConcurrentStreams \((?<limit>\d+)\)/],
    isRoutine: true,
    example:
      'The cluster shares the client-facing listener, so General.MaxConcurrentStreams (2500) caps consensus streams as well',
    title: ['Clients and other orderers share one listener', '客户端与其他排序节点共用一个监听器'],
    cause: [
      'Since Fabric 3.1.6, an orderer without a separate cluster listener logs this at each start. It is harmless unless the consensus streams come near `General.MaxConcurrentStreams` ({limit}).',
      '从 Fabric 3.1.6 起，没有独立集群监听器的排序节点每次启动时都会记录此消息。除非共识流的数量接近 `General.MaxConcurrentStreams`（{limit}），否则无害。',
    ],
    remedy: [
      'Nothing needs to be done. With very many channels, raise the limit, or give the cluster its own listener under `General.Cluster`.',
      '无需处理。如果通道非常多，请提高该上限，或在 `General.Cluster` 下为集群配置独立的监听器。',
    ],
  },
  writers_policy_failed: {
    patterns: [
      /requires \d+ of the Writers sub-policies to be satisfied/,
      /Failed to reach implicit threshold of \d+ sub-policies, required \d+ remaining: permission denied/,
    ],
    rank: 'general',
    isAmbiguous: true,
    example:
      "FORBIDDEN -- implicit policy evaluation failed - 0 sub-policies were satisfied, but this policy requires 1 of the 'Writers' sub-policies to be satisfied: permission denied",
    title: ['The signer may not write to the channel', '签名者无权写入该通道'],
    cause: [
      'The signer does not satisfy the channel’s `Writers` policy. Its certificate is revoked, expired or from a CA that the channel does not know, its MSP ID is wrong, or it lacks the role that the policy asks for.',
      '签名者不满足通道的 `Writers` 策略。其证书已被吊销、已过期或来自通道不认识的 CA，MSP ID 有误，或者缺少策略要求的角色。',
    ],
    remedy: [
      'The preceding lines in the node’s log give the reason, under the loggers `msp` and `policies`. Check `CORE_PEER_LOCALMSPID` and `CORE_PEER_MSPCONFIGPATH`, or the application’s identity.',
      '节点日志中此前的 `msp` 和 `policies` 日志行会说明具体原因。请检查 `CORE_PEER_LOCALMSPID` 和 `CORE_PEER_MSPCONFIGPATH`，或应用程序的身份。',
    ],
    remedies: CHECK_IDENTITY,
    details: [
      [
        /\/Channel\/Application\/Writers/,
        'A peer asks for this policy in the ACL `peer/Propose`, and since Fabric 3.1.6 also in `gateway/Submit`.',
        '节点在 ACL `peer/Propose` 中要求该策略，从 Fabric 3.1.6 起在 `gateway/Submit` 中也是如此。',
      ],
    ],
    alternatives: [MSP_ID_WRONG, OTHER_CA, EXPIRED_OR_REVOKED, ROLE_MISSING],
  },
  block_number_unexpected: {
    patterns: [
      /expected block number is \[(?<expected>\d+)\] but actual block number inside block is \[(?<actual>\d+)\]/,
    ],
    isAmbiguous: true,
    example: 'could not be verified: expected block number is [113] but actual block number inside block is [112]',
    title: ['A block arrived out of sequence', '区块未按顺序到达'],
    cause: [
      'The node expected block {expected} and received block {actual}. After it changes its source of blocks, it may get a block a second time.',
      '节点预期收到区块 {expected}，却收到了区块 {actual}。更换区块来源后，它可能再次收到同一区块。',
    ],
    remedy: [
      'No action is needed if the peer commits the next block. Otherwise restart the peer and compare the orderers’ heights with `osnadmin channel list --channelID CHANNEL`.',
      '若节点提交了下一个区块，则无需处理。否则请重启节点，并用 `osnadmin channel list --channelID CHANNEL` 比较各排序节点的高度。',
    ],
  },
  consenter_certificate_unknown: {
    patterns: [
      /certificate extracted from TLS connection isn't authorized/,
      /service authentication of \S+ failed with error/,
    ],
    example: "certificate extracted from TLS connection isn't authorized",
    title: ['An orderer does not accept another orderer as a consenter', '排序节点不认可另一个节点为共识节点'],
    cause: [
      'The called orderer does not find the caller’s certificate among the consenters in its channel configuration. The certificate was renewed with a new key, or the caller was removed or has just been added.',
      '发起调用的排序节点的证书不属于被调用方所持通道配置中的任何共识节点。证书已用新私钥续期，或调用方已被移除或刚被添加。',
    ],
    remedy: [
      'Compare the caller’s `General.Cluster.ClientCertificate` (BFT: its identity) with its consenter entry, and update the channel configuration.',
      '请将调用方的 `General.Cluster.ClientCertificate`（BFT 为其身份）与其共识节点条目比较，并更新通道配置。',
    ],
  },
  transaction_too_large: {
    patterns: [
      /message payload is (?<size>\d+) bytes and exceeds maximum allowed (?<limit>\d+) bytes/,
      /request \((?<size>\d+)\) is bigger than request max bytes \((?<limit>\d+)\)/,
    ],
    example: 'message payload is 11534336 bytes and exceeds maximum allowed 10485760 bytes',
    title: ['The transaction is too large', '交易过大'],
    cause: [
      'The transaction has {size} bytes, and the channel allows {limit}.',
      '交易大小为 {size} 字节，而通道只允许 {limit} 字节。',
    ],
    remedy: [
      'Write less in one transaction, or raise `BatchSize.AbsoluteMaxBytes` with a configuration update.',
      '请减少单笔交易的写入量，或通过配置更新提高 `BatchSize.AbsoluteMaxBytes`。',
    ],
  },
  maintenance_mode: {
    patterns: [/normal transactions are rejected: maintenance mode/],
    incident: 'misconfiguration',
    example: 'SERVICE_UNAVAILABLE -- normal transactions are rejected: maintenance mode',
    title: ['The channel is in maintenance mode', '通道处于维护模式'],
    cause: [
      'The channel’s consensus state is `STATE_MAINTENANCE`, in which orderers accept no transactions.',
      '通道的共识状态为 `STATE_MAINTENANCE`，此时排序节点不接受交易。',
    ],
    remedy: [
      'Complete the migration, and set `ConsensusType.State` to `STATE_NORMAL` with a configuration update.',
      '请完成迁移，并通过配置更新将 `ConsensusType.State` 设为 `STATE_NORMAL`。',
    ],
  },
  raft_disk_slow: {
    patterns: [/WAL sync took \S+ seconds/, /A tick missed to fire\. Node blocks too long/],
    example: 'WAL sync took 6.1 seconds and the network is configured to start elections after 5 seconds',
    title: ['The orderer is too slow for Raft', '排序节点对 Raft 而言过慢'],
    cause: [
      'The orderer’s disk or processor stalled so long that the others may elect a new leader.',
      '排序节点的磁盘或处理器停顿过久，其他节点可能会选举新的领导者。',
    ],
    remedy: [
      'Put `Consensus.WALDir` on a fast disk of its own, and check the CPU limit. Otherwise raise `ElectionTick`.',
      '请将 `Consensus.WALDir` 放在独立的高速磁盘上，并检查 CPU 限额。否则请提高 `ElectionTick`。',
    ],
  },
  raft_storage_damaged: {
    patterns: [
      /failed to (?:create or read|repair|open) WAL/,
      /failed to read WAL and cannot repair/,
      /wal(?:pb)?: (?:crc mismatch|file not found|snapshot not found|max entry size limit exceeded)/,
      /applied\(\d+\) is out of range|state\.commit \d+ is out of range/,
    ],
    rank: 'general',
    covers: /\bwal: /,
    example:
      'failed to restore persisted raft data: failed to create or read WAL: failed to open WAL: wal: file not found',
    title: ['The orderer cannot read its Raft data', '排序节点无法读取其 Raft 数据'],
    cause: [
      'The write-ahead log or the snapshots cannot be read. They may be inaccessible, incomplete, damaged, or from another ledger.',
      '无法读取预写日志或快照。它们可能无法访问、不完整、已损坏，或属于另一个账本。',
    ],
    destroysData: true,
    remedy: [
      'Check first that `Consensus.WALDir` and `Consensus.SnapDir` are mounted and writable, and try the latest patch release. If the error persists, restore both folders and the ledger from the same backup. Alternatively, and only if the other orderers have a quorum and all blocks, remove the orderer from the consenters and add it again with empty folders.',
      '请先确认 `Consensus.WALDir` 和 `Consensus.SnapDir` 已挂载且可写，并尝试最新的补丁版本。若错误依旧，请从同一份备份恢复这两个目录和账本。仅当其他节点达到法定人数且拥有全部区块时，才可改为将该排序节点移出共识节点，再以空目录重新加入。',
    ],
  },
  raft_block_sequence: {
    patterns: [/Got block \[\d+\], expect block \[\d+\]/],
    example: 'Got block [12], expect block [7]',
    title: ['The orderer’s ledger is behind its Raft log', '排序节点的账本落后于其 Raft 日志'],
    cause: [
      'The Raft log continues with a later block than the ledger needs. The ledger was lost or restored separately.',
      'Raft 日志接续的区块晚于账本所需的区块。账本已丢失或被单独恢复。',
    ],
    destroysData: true,
    remedy: [
      'Check first that the right volume is mounted at `FileLedger.Location`. If it is, restore the ledger and the Raft data from the same backup. Alternatively, and only if the other orderers have a quorum and all blocks, remove the orderer from the consenters and add it again with empty folders.',
      '请先确认 `FileLedger.Location` 挂载了正确的卷。若无误，请从同一份备份恢复账本和 Raft 数据。仅当其他节点达到法定人数且拥有全部区块时，才可改为将该排序节点移出共识节点，再以空目录重新加入。',
    ],
  },
  bft_pool_full: {
    patterns: [/timeout submitting to request pool/, /acquiring semaphore for request: .+context deadline exceeded/],
    incident: 'limit_reached',
    example: 'failed to submit request: timeout submitting to request pool',
    title: ['The BFT orderer’s request pool is full', 'BFT 排序节点的请求池已满'],
    cause: [
      'Requests arrive faster than they are ordered, or ordering has stopped.',
      '请求到达的速度快于排序速度，或排序已停止。',
    ],
    remedy: [
      'Check that blocks are still written. Then send fewer transactions, or raise `RequestPoolSize` in the channel configuration.',
      '请检查是否仍在写入区块。然后减少发送量，或提高通道配置中的 `RequestPoolSize`。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  bft_request_known: {
    patterns: [/failed to submit request: request already (?:exists|processed)/],
    isRoutine: true,
    example: 'SERVICE_UNAVAILABLE -- failed to submit request: request already exists',
    title: ['The BFT orderer already has the transaction', 'BFT 排序节点已有该交易'],
    cause: [
      'This orderer has already received or ordered the same transaction.',
      '此排序节点已收到或已排序同一笔交易。',
    ],
    remedy: [
      'Ask for its commit status. Do not send it as a new transaction.',
      '请查询其提交状态，不要将其作为新交易发送。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  delivery_given_up: {
    patterns: [/attempted to retry block delivery for more than/],
    isAmbiguous: true,
    example:
      'attempted to retry block delivery for more than peer.deliveryclient.reconnectTotalTimeThreshold duration 1h0m0s, giving up',
    title: ['The peer gave up reaching the orderers', '节点已放弃连接排序节点'],
    cause: [
      'The peer reached no orderer for so long that it stopped trying and stepped down as the gossip leader of its organisation.',
      '节点长时间无法连接任何排序节点，因此停止尝试并放弃了组织领导者的角色。',
    ],
    remedy: [
      'The preceding log lines give the reason. If the orderers’ addresses or CAs have changed since its last block, set `peer.deliveryclient.addressOverrides` and restart it.',
      '此前的日志行给出了原因。若自其最后一个区块以来排序节点的地址或 CA 已变更，请设置 `peer.deliveryclient.addressOverrides` 并重启节点。',
    ],
  },
  delivery_interrupted: {
    patterns: [/Disconnected from ordering service|Failed to fetch blocks, count=|cannot enqueue block with sequence/],
    rank: 'phrase',
    example: 'Disconnected from ordering service. Attempt to re-connect in 100ms',
    title: ['The peer did not get its next block', '节点未获得下一个区块'],
    cause: [
      'The peer’s stream of blocks ended, or skipped ahead of its ledger.',
      '节点的区块流已中断，或超前于其账本。',
    ],
    remedy: ['If it persists, read the peer’s preceding warnings.', '若问题持续，请阅读该节点此前的警告。'],
  },
  block_censorship: {
    patterns: [/Block censorship detected/, /Censorship suspicion/],
    isAmbiguous: true,
    example: 'Block censorship detected, block source endpoint: Address: orderer2:7050',
    title: ['An orderer did not deliver a block that others have', '排序节点未分发其他节点已有的区块'],
    cause: [
      'Other orderers announced a block that the peer’s source did not deliver in time. The link to that orderer is broken, or it is behind, is frozen or is withholding blocks.',
      '其他排序节点宣告了一个区块，而节点的区块来源未及时交付它。到该排序节点的连接已中断，或者它已落后、冻结或在扣留区块。',
    ],
    remedy: [
      'The peer switches to another orderer automatically. Check the height and the log of the orderer that the message names.',
      '节点会自动切换到其他排序节点。请检查消息所指排序节点的高度和日志。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  bft_orderer_behind: {
    patterns: [
      /Seen \d+ votes for digest \S+ in view \d+, sequence \d+ but I am in view/,
      /Syncing since the follower with seq \d+ is behind the leader/,
    ],
    isAmbiguous: true,
    example: 'Syncing since the follower with seq 12 is behind the leader for the last 10 ticks',
    title: ['A BFT orderer is behind the others', 'BFT 排序节点落后于其他节点'],
    cause: [
      'The orderer missed blocks or a change of the leader, and is fetching the missing data. This is normal after a restart or an interruption.',
      '排序节点错过了区块或领导者变更，正在获取缺失的内容。重启或中断之后属正常现象。',
    ],
    remedy: [
      'No action is needed if its height catches up. Otherwise check that it can reach the others at their endpoints in the channel configuration.',
      '若其高度能追上，则无需处理。否则请检查它能否通过通道配置中的端点连接其他节点。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  follower_cannot_pull: {
    patterns: [
      /Failed to get latest height and endpoint/,
      /Failed pulling the last config block/,
      /Could not connect to any endpoint of/,
      /failed to pull block from cluster|Failed verifying received blocks: buffer is empty/,
    ],
    rank: 'symptom',
    example: 'Failed to get latest height and endpoint, error: failed pulling the last config block',
    title: ['An orderer cannot fetch blocks from the others', '排序节点无法从其他节点获取区块'],
    cause: [
      'The orderer needs blocks, and got none from the endpoints in its latest configuration block.',
      '排序节点需要区块，但未能从其最新配置区块所列的端点获取到。',
    ],
    remedy: [
      'The preceding log lines give the reason for each endpoint. Join with the latest configuration block, and add the orderer’s organisation to the channel first.',
      '此前的日志行给出了每个端点的原因。请使用最新的配置区块加入，并先将该排序节点的组织加入通道。',
    ],
    possibleDefects: [
      {
        when: /pull block from cluster/,
        affected: ['2.2.0 - 2.2.1'],
        fixedIn: ['2.2.2'],
        words: [
          'the only orderer of a channel waits for a block that is in its own snapshot',
          '通道唯一的排序节点会等待其自身快照中已有的区块',
        ],
      },
    ],
  },
};

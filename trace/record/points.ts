/**
 * All trace points. The record schema and the generated page `docs/reference/trace-points.md` use this list.
 *
 * `scope` is the subject of a record: a transaction (`tx`), a block (`block`, shared by all its transactions), the network (`network`:
 * identities, leaders and policies), a node's record stream (`stream`, not needed for traces), or a span of OpenTelemetry (`span`), which
 * belongs to the transactions that its trace names. The `contents` of a transaction are kept apart from its trace.
 */
export interface PointInfo {
  readonly scope: 'tx' | 'block' | 'network' | 'stream' | 'span' | 'contents';
  readonly writtenBy: string;
  readonly hop: string;
  readonly meaning: string;
}

export const POINTS = {
  // Endorsement, ordering and delivery.
  'endorse.request': {
    scope: 'tx',
    writtenBy: 'endorser',
    hop: 'client or gateway peer → peer',
    meaning: 'An endorser received a proposal.',
  },
  'endorse.response': {
    scope: 'tx',
    writtenBy: 'endorser',
    hop: 'client or gateway peer → peer',
    meaning:
      'The endorser responded with `status` and `error`. `stage: returned`: the error is from the chaincode’s output.',
  },
  'broadcast.request': {
    scope: 'tx',
    writtenBy: 'orderer',
    hop: 'client or gateway peer → orderer',
    meaning: 'An orderer received a transaction.',
  },
  'broadcast.response': {
    scope: 'tx',
    writtenBy: 'orderer',
    hop: 'client or gateway peer → orderer',
    meaning:
      "The orderer responded with `status` (`common.Status`). FTL's own Raft orderers name their leader and term in `consensus`: a follower forwards the transaction to that leader. `order_by_id` says that the channel orders by ID.",
  },
  'deliver.block': {
    scope: 'block',
    writtenBy: 'peer',
    hop: 'orderer → peer',
    meaning: 'A peer received a block from an orderer.',
  },
  'gossip.send': {
    scope: 'block',
    writtenBy: 'peer',
    hop: 'peer → peer',
    meaning:
      'A peer forwarded a block by gossip, or with `method: committer` sent a validated block to one of its endorsers.',
  },
  'gossip.commit': {
    scope: 'block',
    writtenBy: 'peer',
    hop: 'forwarding peer or orderer, if known → peer',
    meaning:
      'A peer committed a block. `txs` holds the validation codes if known, `commit_hash` the commit hash. `stage` is `object_storage` for a block from the peer’s bucket. With `role: endorser`, the peer took the codes from its committer (`sender`) and did not validate. FTL’s own peers split the commit in `durations_us`: `verify`, `signatures` and `policies` are the validation, `mvcc` is the read-write check, and `privateData`, `blockStore`, `state` and `history` are the ledger.',
  },
  // Details and other events.
  'endorse.caller': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'gateway peer → endorser',
    meaning: 'The gateway called a remote endorser.',
  },
  'endorse.result': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'gateway peer → endorser',
    meaning:
      'The endorser responded to the gateway with `status` and `error`. `stage: returned`: the error is the chaincode’s own text.',
  },
  'gateway.evaluate': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'gateway peer → peer that evaluates',
    meaning: 'A query, evaluated by one peer. Without a `receiver`: the result of the whole call.',
  },
  'gateway.endorse': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'client → gateway peer',
    meaning: 'A client called the gateway to endorse.',
  },
  'gateway.submit': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'gateway peer → orderer',
    meaning:
      'The gateway submitted the transaction to an orderer. `stage`: `response` if the orderer accepted it, `accepted` if it did so at an unknown earlier time, `failed` if not, `gave_up` if the client received an error, `refused` if it received one before any orderer was called. From a Go peer’s log, the transaction of `refused` is inferred. `consensus.quorum`: how many BFT orderers had to accept it.',
  },
  'gateway.commit_status': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: 'client → gateway peer',
    meaning: 'A client requested the commit status from the gateway.',
  },
  'chaincode.invoke': {
    scope: 'tx',
    writtenBy: 'endorser',
    hop: 'peer → chaincode',
    meaning:
      "The chaincode finished after `duration_us`. `error` is an error of the peer during the execution, or with `stage: returned` a chaincode's own text. FTL's own peers list its rich queries in `rich_queries`, without their values.",
  },
  'tx.seen': {
    scope: 'tx',
    writtenBy: 'any node',
    hop: '(none)',
    meaning:
      'A log line showed the full transaction ID behind a shortened one, or the caller (`sender`) of an endorser (`receiver`). `stage: ambiguous`: a query, or a failed call with `error`, belongs to this proposal or to a concurrent one. `stage: readiness`: the peer checked the approvals of a chaincode definition and endorsed no commit. `stage: query`: it read a definition. `stage: endorser_call` or `gateway_call`: the call with this proposal had lasted at least `duration_us`, far longer than its chaincode.',
  },
  'order.forward': {
    scope: 'tx',
    writtenBy: "FTL's own orderers",
    hop: 'orderer → leader',
    meaning:
      'The orderer handed a transaction that it had accepted to the leader (`consensus`) after it had held it for `duration_us`. `stage`: `no_leader` if it had to wait for one; `leader_changed`, `retry` or `restart` if it may have done so before; with BFT, `overdue` if it has not reached a block in time. `stage: complained`: the orderer complained about the BFT leader, because it has not reached a block after that either. `stage: dropped`: it gave the transaction up (`error`). A transaction that goes to the leader once and at once has no such record.',
  },
  'order.block': {
    scope: 'block',
    writtenBy: 'orderer',
    hop: '(none)',
    meaning:
      'The consensus leader created (`stage: created`), or an orderer wrote (`stage: written`) a block. In a cluster, another leader may replace a created block, so only `written` has its hash and transactions. On Kafka there is no leader and no `created`: each orderer cuts the block itself. With BFT, `created` is the proposal, and `written` has the `signers`, and the view and proposer in `consensus`. An orderer that voted on the block splits its time in `durations_us`: `prepare` from the proposal until a quorum has accepted it, `commit` until a quorum has signed it, `write` until the ledger has it.',
  },
  'deliver.send': {
    scope: 'block',
    writtenBy: 'orderer',
    hop: 'orderer → peer',
    meaning: 'An orderer sent a block to a peer, which is often known only by its address.',
  },
  'deliver.subscribe': {
    scope: 'network',
    writtenBy: 'peer',
    hop: 'orderer → peer',
    meaning: "The peer began to pull the channel's blocks from this orderer, from `block.number` on.",
  },
  'gossip.receive': {
    scope: 'block',
    writtenBy: 'peer',
    hop: 'peer → peer',
    meaning:
      "A peer received a block by gossip. `method`: `push`, `pull` or `state_transfer`; `committer` if an endorser received it from its committer instead. FTL's own peers record only the first copy.",
  },
  'gossip.duplicates': {
    scope: 'block',
    writtenBy: "FTL's own peers",
    hop: '(none)',
    meaning:
      'After the first copy of the block, `duplicates` more arrived by gossip. Without this record there were none.',
  },
  'gossip.transfer': {
    scope: 'block',
    writtenBy: 'requesting peer',
    hop: 'sending peer → requesting peer',
    meaning:
      'A peer requested the blocks `block.number` to `block.last` from another one (`stage: requested`), or received one of them (`stage: received`). `method`: `state_transfer` or `pull`.',
  },
  'validate.tx': {
    scope: 'tx',
    writtenBy: 'peer',
    hop: '(none)',
    meaning: 'A peer validated the transaction. `code`, and the reason in `error`.',
  },
  'validate.block': {
    scope: 'block',
    writtenBy: 'peer',
    hop: '(none)',
    meaning: 'A peer validated a block in `duration_us`.',
  },
  'block.header': {
    scope: 'block',
    writtenBy: 'block source',
    hop: '(none)',
    meaning:
      'Content of a block: hashes, signers, and `txs` with IDs, types and validation codes. With BFT, `consensus` has its view and the leader that proposed it.',
  },
  'block.fault': {
    scope: 'block',
    writtenBy: 'block source',
    hop: '(none)',
    meaning: 'A copy of the block failed FTL’s verification. `faults` says where it came from, and what differs.',
  },
  'block.tx': {
    scope: 'tx',
    writtenBy: 'block source',
    hop: 'client → (none)',
    meaning:
      'Content of a transaction in a block: creator (`sender`), endorsers, chaincode, function, keys read and written, validation code.',
  },
  'block.contents': {
    scope: 'contents',
    writtenBy: 'block source',
    hop: '(none)',
    meaning:
      'Arguments, written values, return value and event of a transaction (`contents`). Only written if asked for, and never part of a trace.',
  },
  'config.update': {
    scope: 'block',
    writtenBy: 'peer or orderer',
    hop: '(none)',
    meaning: 'A configuration block took effect.',
  },
  'node.identity': {
    scope: 'network',
    writtenBy: 'any',
    hop: '(none)',
    meaning:
      'Identifiers of one node in `sender`: ID, name, address, PKI-ID, fingerprint, MSP. It may also hold the node’s settings or release, or the `environment` of its `container`.',
  },
  'certificate.seen': {
    scope: 'network',
    writtenBy: 'block source',
    hop: '(none)',
    meaning:
      'A block contains this certificate of a client, node or CA, with its validity. Written once for each certificate.',
  },
  'channel.config': {
    scope: 'network',
    writtenBy: 'block source',
    hop: '(none)',
    meaning:
      "The channel's configuration from `block.number` on: organisations, orderers, consenters, anchor peers, policies.",
  },
  'chaincode.definition': {
    scope: 'network',
    writtenBy: 'block source',
    hop: '(none)',
    meaning: 'The committed chaincode definition from `block.number` on.',
  },
  'chaincode.approval': {
    scope: 'network',
    writtenBy: 'block source',
    hop: '(none)',
    meaning: 'An organisation approved a chaincode definition in block `block.number`.',
  },
  'leader.gossip': {
    scope: 'network',
    writtenBy: 'peer',
    hop: '(none)',
    meaning:
      'The peer became gossip leader of its organisation by election (`stage: elected`) or configuration (`stage: static`), or stepped down (`stage: resigned`).',
  },
  'member.change': {
    scope: 'network',
    writtenBy: "FTL's own peers",
    hop: 'peer → other peer',
    meaning:
      'For the peer (`sender`), another peer of the channel (`receiver`) came online (`stage: online`) or went offline (`stage: offline`).',
  },
  'leader.consensus': {
    scope: 'network',
    writtenBy: 'orderer',
    hop: '(none)',
    meaning:
      'The consensus leader changed. `consensus.node` is the number of this orderer, `consensus.leader` that of the leader, 0 for none, `consensus.term` the Raft term, if known. `stage: timeout`: the leader was silent for the election timeout, or for `duration_us`. With BFT, `consensus.view` is the view. `stage: view_change`: the view began after a change that took `duration_us`, which `consensus.complainers` had asked for. If leaders rotate (`consensus.rotation`), FTL’s own orderers record a turn (`stage: rotation`) only before a complaint, because each block names its proposer.',
  },
  'leader.complaint': {
    scope: 'network',
    writtenBy: "FTL's own orderers",
    hop: '(none)',
    meaning:
      'A BFT orderer asked to replace the leader and view in `consensus`. `stage`: `heartbeat` if the leader was silent for `duration_us`, `request` if a forwarded transaction did not reach a block, `proposal` if its proposal was refused, `joined` if enough others had complained, `view_change` if the next view did not begin in time.',
  },
  'node.start': {
    scope: 'network',
    writtenBy: 'any node',
    hop: '(none)',
    meaning:
      'The node (`sender`) started. `node_version` is its release, if known, and `role` that of a committer or endorser. FTL’s own nodes add their `settings`.',
  },
  'endorse.mismatch': {
    scope: 'tx',
    writtenBy: 'gateway peer',
    hop: '(none)',
    meaning: 'The results of two endorsers differ. `difference` shows where.',
  },
  'private_data.missing': {
    scope: 'tx',
    writtenBy: 'peer',
    hop: '(none)',
    meaning: 'The peer committed the block without private data that it is allowed to store. `collections` names them.',
  },
  'gateway.forward': {
    scope: 'network',
    writtenBy: 'gateway peer',
    hop: 'client → gateway peer',
    meaning:
      "The gateway answered a query that another peer ran within the last `duration_us`. A Go peer's log does not name the transaction. At most 30 per peer and hour.",
  },
  'node.event': {
    scope: 'network',
    writtenBy: 'any node',
    hop: '(none)',
    meaning:
      'The node reported a problem (`event`, `error`). `stage`: `began`, `lasts` or `ended`. `receiver` is the other node, if known. In a Go orderer’s complaint about a request, `duration_us` is the time since it forwarded it. For `consenter_unreachable`, it is the length of the silence. `duplicates` counts the earlier lines with the same words, and the `stage` `counted` marks lines that belong to no event. With `chaincode_last_words`, `error` is a line that the chaincode in `receiver` printed, and `sender` is its peer, if known. That line can be any text.',
  },
  'consensus.misbehaviour': {
    scope: 'network',
    writtenBy: "FTL's own orderers",
    hop: '(none)',
    meaning:
      'A BFT orderer (`sender`, `consensus.node`) reports another consenter (`misbehaviour`). `error` is the reason for refusing a proposal. The record is a claim: only commit signatures that FTL verifies are a proof.',
  },
  seal: {
    scope: 'stream',
    writtenBy: "FTL's own nodes",
    hop: '(none)',
    meaning: 'The node signed its records so far.',
  },
  'stream.check': {
    scope: 'network',
    writtenBy: 'collector',
    hop: '(none)',
    meaning:
      "Result of checking a node's record stream (`check`): records are `missing` or `altered`, or all were `read`.",
  },
  'container.event': {
    scope: 'network',
    writtenBy: 'collector',
    hop: '(none)',
    meaning:
      'The container of a node, or of its CouchDB or chaincode, started, was told to stop, exited, is paused, is short of a resource or is out of FTL’s sight (`container`). `duration_us` is how long it ran, and `error` the reason for an eviction.',
  },
  'probe.event': {
    scope: 'network',
    writtenBy: 'collector',
    hop: '(none)',
    meaning:
      'A node (`sender`) failed a question of `--probe` (`probe`). `stage`: `began`, `lasts` or `ended`. An end proves a recovery only if its outcome is `ok`.',
  },
  'probe.canary': {
    scope: 'tx',
    writtenBy: 'collector',
    hop: '(none)',
    meaning: 'FTL itself sends this proposal as a canary. `stage`: `query` or `transaction`.',
  },
  'client.call': {
    scope: 'tx',
    writtenBy: 'collector',
    hop: 'client → gateway peer',
    meaning: 'An application reported a call to its gateway in a span (`client_call`). The record is a claim.',
  },
  span: {
    scope: 'span',
    writtenBy: 'application or instrumented node',
    hop: '(none)',
    meaning: 'A span that was received over OTLP (`span`), with the ID of the transaction if the span names it.',
  },
} as const satisfies Record<string, PointInfo>;

export type Point = keyof typeof POINTS;
export const POINT_NAMES = Object.keys(POINTS) as [Point, ...Point[]];

/**
 * Whether a record about a block can change the summaries of its transactions. Duplicates are counted long after the commit, and updating
 * all transactions of the block again would be wasted work.
 */
export const changesSummaries = (point: Point): boolean => point !== 'gossip.duplicates';

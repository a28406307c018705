import { excerptOf } from '#base/excerpt.ts';
import { RETURNED } from '#trace/record/returnedErrors.ts';
import type { OverdueChaincode } from '#node/chaincode/overdueCalls.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import { commitRecord } from '#node/commit/commitRecord.ts';
import type { MissingPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import {
  type BlockRef,
  FROM_OBJECT_STORAGE,
  type GossipMethod,
  type PeerRole,
  traceIdOf,
} from '#trace/record/record.ts';
import { SETTINGS_RULES } from '#trace/record/recordedSettings.ts';
import { formatMillis } from '#base/duration.ts';
import type { RecordFields } from './recordLines.ts';
import type { RecordWriter } from './recordWriter.ts';
import { OBJECT_STORAGE, type Party } from './party.ts';
import { PartyRecords } from './partyRecords.ts';
import { blockRef, differenceOf, txRefs } from './recordParts.ts';
import type {
  ChaincodeResultStep,
  ConsensusFields,
  EndorsementDifference,
  GatewayAnswer,
  LateForward,
  NodeProblem,
  RaftTerm,
  StepResult,
  Tracer,
  TransactionStep,
} from './tracer.ts';

/** Limit of the record schema. */
const MAX_TX_ID = 256;
const MAX_ERROR = 4096;

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** The last known leader of a channel whose consenter this orderer is. */
interface ChannelLeader {
  readonly consensus: { readonly node: number; readonly leader: number; readonly term: number };
  readonly isCluster: boolean;
}

/** Converts a node's events to records (docs/reference/trace-points.md). */
export class NodeTracer implements Tracer {
  readonly #writer: Pick<RecordWriter, 'record' | 'self'>;
  readonly #self: PartialIdentity;
  readonly #parties = new PartyRecords();
  readonly #leaders = new Map<string, ChannelLeader>();
  #role: { readonly role?: PeerRole } = {};

  constructor(modules: { readonly writer: Pick<RecordWriter, 'record' | 'self'> }) {
    this.#writer = modules.writer;
    this.#self = modules.writer.self;
  }

  nodeStart(version: string, address?: string, role?: PeerRole, settings?: string[]): void {
    this.#role = role === undefined ? {} : { role };
    const sender = address === undefined ? this.#self : { ...this.#self, address };
    const stated = settings && { settings, settings_rules: SETTINGS_RULES };
    this.#record(() => ({ point: 'node.start', sender, node_version: version, ...this.#role, ...stated }));
  }

  nodeEvent(
    { event, channelId = '', other, silenceMs }: NodeProblem,
    stage: 'began' | 'lasts' | 'ended',
    error?: string,
  ): void {
    this.#record(() => ({
      point: 'node.event',
      event,
      stage,
      ...(channelId === '' ? {} : { channel: channelId }),
      sender: this.#self,
      ...(other === undefined ? {} : { receiver: this.#parties.of(other) }),
      ...(silenceMs === undefined || stage === 'ended' ? {} : { duration_us: Math.round(silenceMs * 1000) }),
      ...(error === undefined ? {} : { error: error.slice(0, MAX_ERROR) }),
    }));
  }

  endorseRequest(step: TransactionStep): void {
    this.#transaction(step, () => this.#received(this.#step('endorse.request', step)));
  }

  endorseResponse(step: StepResult): void {
    this.#transaction(step, () => {
      const fields = this.#result('endorse.response', step);
      if (step.readOnly === true) {
        fields.read_only = true;
      }
      return this.#received(fields);
    });
  }

  chaincodeInvoke(step: ChaincodeResultStep): void {
    this.#transaction(step, () => {
      const fields = this.#result('chaincode.invoke', step);
      fields.sender = this.#self;
      fields.receiver = this.#parties.chaincode(step.chaincode ?? '');
      fields.package_id = step.packageId;
      if (step.richQueries !== undefined) {
        fields.rich_queries = step.richQueries;
      }
      return fields;
    });
  }

  gatewayEndorse(step: TransactionStep, error?: string): void {
    const failed = error === undefined ? {} : { stage: 'failed', error: error.slice(0, MAX_ERROR) };
    this.#transaction(step, () => ({ ...this.#step('gateway.endorse', step), ...failed, receiver: this.#self }));
  }

  gatewayEvaluate(step: TransactionStep, endorser: Party, answer?: GatewayAnswer): void {
    const stage = answer === undefined ? 'request' : 'response';
    this.#transaction(step, () => ({ ...this.#call('gateway.evaluate', step, endorser, answer), stage }));
  }

  endorseCaller(step: TransactionStep, endorser: Party): void {
    this.#transaction(step, () => this.#call('endorse.caller', step, endorser));
  }

  endorseResult(step: TransactionStep, endorser: Party, answer: GatewayAnswer): void {
    this.#transaction(step, () => {
      const fields = this.#call('endorse.result', step, endorser, answer);
      return answer.isReturned === true ? { ...fields, stage: RETURNED } : fields;
    });
  }

  endorseMismatch(step: TransactionStep, endorsers: readonly Party[], difference: EndorsementDifference): void {
    this.#transaction(step, () => ({
      ...this.#call('endorse.mismatch', step, null),
      endorsers: endorsers.map((one) => this.#parties.of(one)),
      difference: differenceOf(difference),
    }));
  }

  gatewaySubmit(step: TransactionStep, orderer: Party | null, answer?: GatewayAnswer): void {
    const ended = orderer === null ? 'gave_up' : answer?.error === undefined ? 'response' : 'failed';
    const stage = answer === undefined ? {} : { stage: ended };
    this.#transaction(step, () => ({ ...this.#call('gateway.submit', step, orderer, answer), ...stage }));
  }

  gatewayRefusal(step: TransactionStep, error: string): void {
    const answer = { error, durationUs: 0 };
    this.#transaction(step, () => ({ ...this.#call('gateway.submit', step, null, answer), stage: 'refused' }));
  }

  gatewayCommitStatus(
    step: TransactionStep,
    { code, error }: { readonly code?: string; readonly error?: string },
  ): void {
    this.#transaction(step, () => ({
      ...this.#step('gateway.commit_status', step),
      receiver: this.#self,
      ...(code === undefined ? {} : { code }),
      ...(error === undefined ? {} : { error: error.slice(0, MAX_ERROR) }),
    }));
  }

  chaincodeOverdue({ channelId, chaincode, stage, txId, waitedMs }: OverdueChaincode): void {
    this.nodeEvent(
      { event: 'chaincode_overdue', channelId, other: { kind: 'chaincode', name: chaincode } },
      stage,
      stage === 'ended' ? undefined : `transaction ${txId.slice(0, 8)} has waited for it for ${formatMillis(waitedMs)}`,
    );
  }

  broadcastRequest(step: TransactionStep): void {
    this.#transaction(step, () => this.#received(this.#step('broadcast.request', step)));
  }

  broadcastResponse(step: StepResult): void {
    const consensus = this.#leaders.get(step.channelId)?.consensus;
    this.#transaction(step, () => {
      const fields = this.#received(this.#result('broadcast.response', step));
      if (consensus !== undefined) {
        fields.consensus = consensus;
      }
      if (step.orderById === true) {
        fields.order_by_id = true;
      }
      return fields;
    });
    const { type, error, channelId } = step;
    // Record a refused configuration update as an event. It has no transaction ID, so no trace would show why it was refused.
    if (type === 'CONFIG_UPDATE' && error?.includes('error authorizing update') === true) {
      this.#record(() => ({
        point: 'node.event',
        event: 'request_refused',
        stage: 'began',
        channel: channelId,
        sender: this.#self,
        error: error.slice(0, MAX_ERROR),
      }));
    }
  }

  orderForward(forward: LateForward): void {
    const { channelId, txId, reason, waitedUs } = forward;
    this.#held(channelId, txId, { stage: reason, duration_us: Math.round(waitedUs) });
  }

  orderDrop(channelId: string, txId: string, error: string): void {
    this.#held(channelId, txId, { stage: 'dropped', error: error.slice(0, MAX_ERROR) });
  }

  orderBlock(channelId: string, block: BlockView, stage: 'created' | 'written' | 'cut', durationUs: number): void {
    const { consensus, isCluster = false } = this.#leaders.get(channelId) ?? {};
    // A created block is not final in a cluster: the next leader may replace it, and stores would link transactions to the wrong block.
    const isFinal = !isCluster || stage === 'written';
    // With Raft, only one orderer's record lists the transactions. With Kafka, no orderer is the leader, and none proposes the block.
    const isListing = isCluster ? isFinal && consensus?.leader === consensus?.node : stage !== 'written';
    this.#record(() => ({
      point: 'order.block',
      channel: channelId,
      stage: stage === 'cut' ? 'written' : stage,
      sender: this.#self,
      block: isFinal ? blockRef(block) : { number: block.number },
      ...(isListing ? { txs: txRefs(block) } : {}),
      ...(stage === 'created' && consensus !== undefined ? { consensus } : {}),
      tx_count: block.envelopes.length,
      duration_us: durationUs,
    }));
  }

  deliverSend(channelId: string, block: BlockView, receiver: Party): void {
    this.#record(() => ({
      point: 'deliver.send',
      channel: channelId,
      sender: this.#self,
      receiver: this.#parties.of(receiver),
      block: blockRef(block),
    }));
  }

  deliverSubscribe(channelId: string, fromBlock: number, orderer: Party): void {
    this.#record(() => ({
      point: 'deliver.subscribe',
      channel: channelId,
      sender: this.#parties.of({ kind: 'orderer', ...orderer }),
      receiver: this.#self,
      block: { number: fromBlock },
    }));
  }

  deliverBlock(channelId: string, block: BlockView, orderer: Party): void {
    this.#record(() => ({
      point: 'deliver.block',
      channel: channelId,
      sender: this.#parties.of({ kind: 'orderer', ...orderer }),
      receiver: this.#self,
      block: blockRef(block),
    }));
  }

  commit(block: CommittedBlock): void {
    this.#record(() => {
      const isArchived = block.sender === OBJECT_STORAGE;
      const from = block.sender === null || isArchived ? {} : { sender: this.#parties.of(block.sender) };
      // The writer adds version and time.
      const { version: _, ...fields } = commitRecord(block, { at: '', self: this.#self, ...from }).ftl;
      // Omit the role for a genesis block, because no peer validates it, whatever its role.
      const role = block.number === 0 ? {} : this.#role;
      return { ...fields, ...role, ...(isArchived && { stage: FROM_OBJECT_STORAGE }) };
    });
  }

  privateDataMissing(channelId: string, block: BlockView, missing: readonly MissingPrivateData[]): void {
    for (const [tx, collections] of Map.groupBy(missing, (one) => one.tx)) {
      this.#record(() => ({
        point: 'private_data.missing',
        channel: channelId,
        tx_id: block.envelopes[tx]?.channelHeader.txId ?? '',
        block: { number: block.number },
        tx_index: tx,
        collections: collections.map(({ namespace, collection }) => ({ namespace, collection })),
        receiver: this.#self,
      }));
    }
  }

  configUpdate(channelId: string, block: BlockView, sequence: number): void {
    this.#record(() => ({
      point: 'config.update',
      channel: channelId,
      sender: this.#self,
      block: blockRef(block),
      config_sequence: sequence,
    }));
  }

  gossipSend(channelId: string, block: BlockView, receivers: readonly Party[], method?: GossipMethod): void {
    let ref: BlockRef | undefined;
    for (const receiver of receivers) {
      this.#record(() => ({
        point: 'gossip.send',
        channel: channelId,
        ...(method === undefined ? {} : { method }),
        sender: this.#self,
        receiver: this.#parties.of({ kind: 'peer', ...receiver }),
        block: (ref ??= blockRef(block)),
      }));
    }
  }

  gossipReceive(channelId: string, block: BlockView, sender: Party, method: GossipMethod): void {
    this.#record(() => ({
      point: 'gossip.receive',
      channel: channelId,
      method,
      sender: this.#parties.of({ kind: 'peer', ...sender }),
      receiver: this.#self,
      block: blockRef(block),
    }));
  }

  gossipDuplicates(channelId: string, blockNumber: number, count: number): void {
    if (count === 0) {
      return;
    }
    this.#record(() => ({
      point: 'gossip.duplicates',
      channel: channelId,
      receiver: this.#self,
      block: { number: blockNumber },
      duplicates: count,
    }));
  }

  leaderGossip(channelId: string, stage: 'elected' | 'static' | 'resigned'): void {
    this.#record(() => ({ point: 'leader.gossip', channel: channelId, stage, sender: this.#self }));
  }

  memberChange(channelId: string, stage: 'online' | 'offline', member: Party): void {
    this.#record(() => ({
      point: 'member.change',
      channel: channelId,
      stage,
      sender: this.#self,
      receiver: this.#parties.of({ kind: 'peer', ...member }),
    }));
  }

  leaderConsensus(channelId: string, node: number, leader: number, raft?: RaftTerm): void {
    if (raft !== undefined) {
      this.#leaders.set(channelId, { consensus: { node, leader, term: raft.term }, isCluster: raft.consenters > 1 });
    }
    const consensus = this.#leaders.get(channelId)?.consensus ?? { node, leader };
    this.#record(() => ({
      point: 'leader.consensus',
      channel: channelId,
      sender: this.#self,
      ...(raft?.silenceUs === undefined ? {} : { stage: 'timeout', duration_us: raft.silenceUs }),
      consensus,
    }));
  }

  bftRecord(channelId: string, { point, ...fields }: ConsensusFields): void {
    // Forget Raft's last leader and term, which do not apply to a channel that has migrated to BFT.
    this.#leaders.delete(channelId);
    const txId = fields.tx_id ?? '';
    this.#transaction({ channelId, txId }, () => ({ point, channel: channelId, sender: this.#self, ...fields }));
  }

  /** Records an event of a transaction that this orderer has accepted. A configuration update has no ID, and no trace before its block. */
  #held(channelId: string, txId: string, fields: Partial<RecordFields>): void {
    const consensus = this.#leaders.get(channelId)?.consensus;
    if (txId !== '') {
      this.#transaction({ channelId, txId }, () => ({
        point: 'order.forward',
        channel: channelId,
        tx_id: txId.slice(0, MAX_TX_ID),
        sender: this.#self,
        ...fields,
        ...(consensus === undefined ? {} : { consensus }),
      }));
    }
  }

  #record(make: () => RecordFields): void {
    this.#writer.record(() => ({ fields: make(), traceId: null }));
  }

  #transaction({ channelId, txId }: Pick<TransactionStep, 'channelId' | 'txId'>, make: () => RecordFields): void {
    this.#writer.record(() => ({
      fields: make(),
      traceId: channelId === '' || txId === '' ? null : traceIdOf(channelId, txId),
    }));
  }

  /** Lists each member explicitly for speed, because this runs for each record of a transaction. */
  #step(point: RecordFields['point'], step: TransactionStep): Writable<RecordFields> {
    const fields: Writable<RecordFields> = { point };
    if (step.channelId !== '') {
      fields.channel = step.channelId;
    }
    // A configuration update has no transaction ID.
    if (step.txId !== '') {
      fields.tx_id = step.txId.length > MAX_TX_ID ? step.txId.slice(0, MAX_TX_ID) : step.txId;
    }
    if (step.type !== undefined) {
      fields.tx_type = step.type;
    }
    fields.sender = this.#parties.of(step.caller);
    if (step.chaincode !== undefined) {
      fields.chaincode = step.chaincode;
    }
    if (step.function !== undefined) {
      fields.function = step.function;
    }
    if (step.traceparent != null) {
      fields.traceparent = step.traceparent;
    }
    return fields;
  }

  #received(fields: Writable<RecordFields>): Writable<RecordFields> {
    fields.receiver = this.#self;
    return fields;
  }

  /** A call that this peer makes for a client. */
  #call(
    point: RecordFields['point'],
    step: TransactionStep,
    receiver: Party | null,
    answer?: GatewayAnswer,
  ): Writable<RecordFields> {
    const fields = this.#step(point, step);
    if (step.caller.identity !== undefined) {
      fields.creator = fields.sender;
    }
    fields.sender = this.#self;
    if (receiver !== null) {
      fields.receiver = this.#parties.of(receiver);
    }
    if (answer !== undefined) {
      if (answer.status !== undefined) {
        fields.status = answer.status;
      }
      if (answer.error !== undefined) {
        fields.error = excerptOf(answer.error, MAX_ERROR);
      }
      fields.duration_us = answer.durationUs;
    }
    return fields;
  }

  #result(point: RecordFields['point'], step: StepResult): Writable<RecordFields> {
    const fields = this.#step(point, step);
    fields.status = step.status;
    if (step.error !== undefined) {
      fields.error = excerptOf(step.error, MAX_ERROR);
    }
    if (step.isReturned === true) {
      fields.stage = RETURNED;
    }
    fields.duration_us = step.durationUs;
    return fields;
  }
}

import type { BlockView } from '#fabric/protos/blockView.ts';
import { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import type { ConsenterAddress } from '#node/tracing/otherConsenters.ts';
import type { ConsensusFields, Tracer } from '#node/tracing/tracer.ts';
import type { Message } from '../core/messages.ts';
import type { BftEvent, BftOptions, Request } from '../core/nodeTypes.ts';
import { BlockRecords } from './blockRecords.ts';
import { LeaderRecords } from './leaderRecords.ts';
import { MisbehaviourRecords } from './misbehaviourRecords.ts';
import { RecordBudget } from './recordBudget.ts';
import { type EventOf, type RecordContext, toMicros } from './recordContext.ts';
import { SilentConsenters } from './silentConsenters.ts';

/** Limits the records of each stage of `order.forward`, because an inactive leader makes every request in the pool overdue. */
const LATE_REQUESTS_PER_MINUTE = 3000;
const MAX_ERROR = 1000;

type LateFields = Pick<ConsensusFields, 'error' | 'consensus' | 'duration_us'> & { readonly stage: string };

const DROP_ERRORS = {
  timeout: 'it was not ordered within RequestAutoRemoveTimeout',
  revoked: 'it is not valid under the new channel configuration',
} as const;

/**
 * Turns what the BFT consenter of one channel sees into records. Without faults, that is one record for each block, and one more from
 * its proposer.
 */
export class BftRecords {
  readonly #context: RecordContext;
  readonly #consenter: ConsenterEvents;
  readonly #others: SilentConsenters;
  readonly #blocks: BlockRecords;
  readonly #leaders: LeaderRecords;
  readonly #misbehaviour: MisbehaviourRecords;
  readonly #budget = new RecordBudget(LATE_REQUESTS_PER_MINUTE);
  readonly #firstNumber: number;
  /** The sequence of the block `#firstNumber`. */
  #firstSeq: number | null = null;
  #forwardTimeoutMs = 0;

  /** @param node this orderer's consenter ID @param height of the ledger that the state machine starts from */
  constructor(
    tracer: Pick<Tracer, 'nodeEvent' | 'leaderConsensus' | 'bftRecord'>,
    channelId: string,
    node: number,
    height: number,
  ) {
    this.#firstNumber = height;
    this.#consenter = new ConsenterEvents(tracer, channelId, node);
    this.#others = new SilentConsenters(tracer, channelId, node);
    this.#context = {
      channelId,
      node,
      write: (fields) => tracer.bftRecord(channelId, fields),
      numberOf: (seq) => Math.max(0, this.#firstNumber + seq - (this.#firstSeq ?? seq)),
    };
    this.#blocks = new BlockRecords(this.#context);
    this.#leaders = new LeaderRecords(this.#context, tracer);
    this.#misbehaviour = new MisbehaviourRecords(this.#context);
  }

  /** Call this before the first event, and after each configuration block. @param consenters all consenters, including this one */
  configure(
    consenters: readonly ConsenterAddress[],
    options: Pick<BftOptions, 'decisionsPerLeader' | 'requestForwardTimeout'>,
  ): void {
    this.#others.configure(consenters);
    this.#leaders.configure(options.decisionsPerLeader);
    this.#forwardTimeoutMs = options.requestForwardTimeout;
  }

  /** Receives each event of the state machine, in order. */
  event(event: BftEvent): void {
    switch (event.type) {
      case 'proposed':
        return this.#blocks.proposed(event);
      case 'prepared':
        return this.#blocks.prepared(event);
      case 'decided':
        this.#leaders.decided(event);
        return this.#blocks.decided(event);
      case 'requestForwarded':
        return this.#late(event.request, event, { stage: 'overdue', duration_us: toMicros(this.#forwardTimeoutMs) });
      case 'requestDropped':
        return event.request.isolated ? undefined : this.dropped(event.request.id, DROP_ERRORS[event.reason]);
      case 'complained':
        return this.#complained(event);
      case 'viewChangeBegun':
        return this.#leaders.viewChangeBegun(event);
      case 'viewChangeEnded':
        return this.#leaders.viewChangeEnded(event);
      case 'leaderChanged':
        this.#firstSeq ??= event.seq;
        return this.#leaders.leaderChanged(event);
      case 'blacklistChanged':
        return this.#leaders.blacklistChanged(event);
      case 'proposalRefused':
        return this.#misbehaviour.proposalRefused(event);
      case 'secondProposal':
        return this.#misbehaviour.secondProposal(event);
      case 'digestMismatch':
        return this.#misbehaviour.digestMismatch(event);
      case 'conflictingCommits':
        return this.#misbehaviour.conflictingCommits(event);
      case 'syncBegun':
        this.#firstSeq ??= event.seq;
        return event.reason === 'behind' ? this.#consenter.behind(null) : undefined;
      case 'syncEnded':
        return this.#consenter.caughtUp();
      // These events need no record: the block names its signers, the new view the complainers, and `configure` the consenters.
      case 'committed':
      case 'complaintReceived':
      case 'reconfigured':
    }
  }

  /** The ledger has a block, with its signatures. It may have been pulled from others. */
  written(block: BlockView, durationUs: number): void {
    this.#blocks.written(block, durationUs);
  }

  /** A message came from another consenter. */
  heard(id: number, type: Message['type']): void {
    const isOfState = type === 'stateTransferRequest' || type === 'stateTransferResponse';
    this.#others.heard(id, isOfState || type === 'heartBeat');
    // A leader that only answers state requests does not count as leading.
    if (!isOfState) {
      this.#leaders.heard(id);
    }
  }

  /** Starts to report consenters that are silent. @param ask sends a state request to a consenter */
  watchConsenters(ask: (id: number) => void): void {
    this.#others.watch(ask);
  }

  /** This orderer gives up a transaction that it has accepted. */
  dropped(txId: string, error: string): void {
    this.#forward(txId, { stage: 'dropped', error: error.slice(0, MAX_ERROR) });
  }

  stopped(error: string): void {
    this.#consenter.stopped(error);
    this.#others.stopped();
  }

  resumed(): void {
    this.#consenter.resumed();
    this.#others.resumed();
  }

  evicted(): void {
    this.#leaders.close();
    this.#others.close();
    this.#consenter.evicted();
  }

  close(): void {
    this.#leaders.close();
    this.#others.close();
    this.#consenter.close();
  }

  #complained(event: EventOf<'complained'>): void {
    const { request, leaderActive, overtaken, decisionsSince } = event;
    this.#leaders.complained(event);
    if (request === null || request.isolated) {
      return;
    }
    this.#late(request, event, { stage: 'complained' });
    // A leader is not a censor if it is silent, or if it is still working through older requests.
    if (leaderActive && (overtaken || decisionsSince === 0)) {
      this.#misbehaviour.requestNotOrdered(event, request.id);
    }
  }

  /** Records a late request. Configuration updates are skipped, because they have no trace before their block. */
  #late({ id, isolated }: Request, { leader, view }: { leader: number; view: number }, fields: LateFields): void {
    if (!isolated) {
      this.#forward(id, { ...fields, consensus: { node: this.#context.node, leader, view } });
    }
  }

  #forward(txId: string, fields: LateFields): void {
    if (txId !== '' && this.#budget.spend(fields.stage)) {
      this.#context.write({ point: 'order.forward', tx_id: txId, ...fields });
    }
  }
}

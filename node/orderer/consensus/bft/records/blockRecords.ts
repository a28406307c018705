import { readViewMetadata } from '#fabric/protos/bftProposer.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { blockRef, txRefs } from '#node/tracing/recordParts.ts';
import { NO_NODE } from '../core/messages.ts';
import { ascending, type EventOf, type RecordContext, toMicros } from './recordContext.ts';

/** A proposal that this orderer has accepted, with the times of its phases. */
interface Round {
  readonly view: number;
  readonly seq: number;
  readonly leader: number;
  readonly proposedAt: number;
  preparedAt: number | null;
}

interface Decided {
  readonly number: number;
  readonly at: number;
  readonly leader: number;
  /** Null if a view change brought the decision. */
  readonly round: Round | null;
}

/** The `order.block` records: one for each block in the ledger, and one for each own proposal. */
export class BlockRecords {
  readonly #context: RecordContext;
  #round: Round | null = null;
  #decided: Decided | null = null;

  constructor(context: RecordContext) {
    this.#context = context;
  }

  proposed({ view, seq, leader, proposal, requestIds }: EventOf<'proposed'>): void {
    // Skip a proposal that a view change carried over, because it still belongs to the former leader.
    if (readViewMetadata(proposal.metadata).view !== view) {
      return;
    }
    this.#round = { view, seq, leader, proposedAt: performance.now(), preparedAt: null };
    const { node, numberOf, write } = this.#context;
    if (leader === node) {
      write({
        point: 'order.block',
        stage: 'created',
        block: { number: numberOf(seq) },
        consensus: { node, leader, view },
        tx_count: requestIds.length,
      });
    }
  }

  prepared({ view, seq }: EventOf<'prepared'>): void {
    if (this.#round?.view === view && this.#round.seq === seq) {
      this.#round.preparedAt ??= performance.now();
    }
  }

  decided({ seq, leader, decision }: EventOf<'decided'>): void {
    const { view } = readViewMetadata(decision.proposal.metadata);
    const round = this.#round?.view === view && this.#round.seq === seq ? this.#round : null;
    this.#decided = {
      number: this.#context.numberOf(seq),
      at: performance.now(),
      leader: round?.leader ?? leader,
      round: leader === NO_NODE ? null : round,
    };
  }

  written(block: BlockView, durationUs: number): void {
    const { node, write } = this.#context;
    // For a block that was pulled from other orderers, this orderer has seen neither the proposer nor the phases.
    const decided = this.#decided?.number === block.number ? this.#decided : null;
    const leader = decided?.leader ?? NO_NODE;
    const signers = ascending(block.signatures.flatMap(({ consenterId }) => consenterId ?? []));
    const view = signers.length === 0 ? undefined : (block.viewMetadata?.view ?? 0);
    write({
      point: 'order.block',
      stage: 'written',
      block: blockRef(block),
      // One orderer's list of transactions is enough. If it is missing, the peers record the same list.
      ...(leader === node && { txs: txRefs(block) }),
      tx_count: block.envelopes.length,
      duration_us: durationUs,
      ...(view !== undefined && {
        signers: signers.map((consenter) => ({ kind: 'orderer', consenter })),
        consensus: { node, ...(leader !== NO_NODE && { leader }), view },
      }),
      ...phasesOf(decided),
    });
  }
}

function phasesOf(decided: Decided | null) {
  if (decided?.round?.preparedAt == null) {
    return null;
  }
  const { proposedAt, preparedAt } = decided.round;
  return {
    durations_us: {
      prepare: toMicros(preparedAt - proposedAt),
      commit: toMicros(decided.at - preparedAt),
      write: toMicros(performance.now() - decided.at),
    },
  };
}

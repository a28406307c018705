import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { type Misbehaviour, SignedCommit } from '#trace/record/misbehaviour.ts';
import { decodeSignatureMessage, proposalDigest, signedBytes } from '../core/digests.ts';
import type { Signature } from '../core/messages.ts';
import { RecordBudget } from './recordBudget.ts';
import { type EventOf, type RecordContext, toMicros } from './recordContext.ts';

/** Limits the records of each kind and cause, so that a flood of one kind does not crowd out the proof of another. */
const REPORTS_PER_MINUTE = 20;
const MAX_REASON = 1000;
const DIGEST = /^[0-9a-f]{64}$/;

type Slot = Pick<EventOf<'proposalRefused'>, 'view' | 'seq'>;
type Details = Omit<Misbehaviour, 'kind' | 'suspect' | 'view' | 'number'>;

/** The `consensus.misbehaviour` records. What they quote comes from the suspect, and is left out if it would make a record invalid. */
export class MisbehaviourRecords {
  readonly #context: RecordContext;
  readonly #budget = new RecordBudget(REPORTS_PER_MINUTE);
  /** The view and sequence of the last report, for each kind and the consenter that caused it. */
  readonly #reported = new Map<string, string>();

  constructor(context: RecordContext) {
    this.#context = context;
  }

  requestNotOrdered(event: EventOf<'complained'>, txId: string): void {
    const { leader, waitedMs, silentMs } = event;
    this.#report('request_not_ordered', leader, leader, event, () => ({
      tx_id: txId,
      overtaken: event.overtaken,
      waited_us: toMicros(waitedMs),
      silent_us: toMicros(silentMs),
    }));
  }

  proposalRefused(event: EventOf<'proposalRefused'>): void {
    const { leader, proposal, reason } = event;
    this.#report('invalid_proposal', leader, leader, event, () => ({ digests: [proposalDigest(proposal)] }), reason);
  }

  secondProposal(event: EventOf<'secondProposal'>): void {
    this.#report('second_proposal', event.leader, event.leader, event, () => ({ digests: [...event.digests] }));
  }

  digestMismatch(event: EventOf<'digestMismatch'>): void {
    const { leader, from, expected, received, signature } = event;
    // A commit may be half of an equivocation proof, so it is counted separately from the prepare that came before it.
    const cause = signature === null ? from : `${from} signed`;
    this.#report('differing_digest', leader, cause, event, () => ({
      voter: from,
      ...(signature !== null && { commits: commitOf(signature) }),
      digests: [expected, received].filter((digest) => DIGEST.test(digest)),
    }));
  }

  conflictingCommits(event: EventOf<'conflictingCommits'>): void {
    const { signer, signatures } = event;
    this.#report('conflicting_commits', signer, signer, event, () => ({ commits: signatures.flatMap(commitOf) }));
  }

  /** @param cause the consenter whose message led to the report, and whose budget it uses */
  #report(
    kind: Misbehaviour['kind'],
    suspect: number,
    cause: number | string,
    { view, seq }: Slot,
    details: () => Details,
    reason?: string,
  ): void {
    const [key, slot] = [`${kind} ${cause}`, `${view} ${seq}`];
    if (this.#reported.get(key) === slot || !this.#budget.spend(key)) {
      return;
    }
    this.#reported.set(key, slot);
    const { node, numberOf, write } = this.#context;
    write({
      point: 'consensus.misbehaviour',
      consensus: { node },
      ...(reason !== undefined && { error: reason.slice(0, MAX_REASON) }),
      misbehaviour: { kind, suspect, view, number: numberOf(seq), ...details() },
    });
  }
}

function commitOf({ msg, value }: Signature): SignedCommit[] {
  const message = decodedOrNull(() => signedBytes(decodeSignatureMessage(msg)));
  const commit = message && { message: base64(message), signature: base64(value) };
  return commit !== null && SignedCommit.safeParse(commit).success ? [commit] : [];
}

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

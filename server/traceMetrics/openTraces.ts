import { dropOldest } from '#base/boundedMap.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** `never_ordered`: endorsed, but no record shows that it was sent to an orderer. Many clients query peers like this. */
export type OpenKind = 'never_ordered' | 'sent_never_ordered' | 'partially_committed';

interface Channel {
  /** Number of peers that have left the channel. */
  readonly gone: number;
  /** Identity IDs. An orderer that participates in a transaction without a block has received it. */
  readonly orderers: ReadonlySet<string>;
}

/** Returns the step that a trace lacks; null if it lacks none, or if the step may still arrive. */
export function openKind(summary: TraceSummary, { gone, orderers }: Channel): OpenKind | null {
  const { block, findings, missing, participants, settlesAt } = summary;
  if (settlesAt !== null) {
    return null;
  }
  if (block !== null) {
    return missing > gone ? 'partially_committed' : null;
  }
  if (!findings.some(({ code, severity }) => code === 'never_ordered' && severity !== 'info')) {
    return null;
  }
  const wasSent =
    findings.some(({ code }) => code === 'rejected_by_orderer') || participants.some((id) => orderers.has(id));
  return wasSent ? 'sent_never_ordered' : 'never_ordered';
}

interface Open {
  readonly channel: string;
  readonly kind: OpenKind;
  readonly since: number;
}

/** Incomplete traces of the last day. Beyond `limit`, the oldest are dropped. */
export class OpenTraces {
  readonly #limit: number;
  readonly #open = new Map<string, Open>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** @param kind what is missing; null removes the trace */
  set(traceId: string, channel: string, kind: OpenKind | null, now: number): void {
    const known = this.#open.get(traceId);
    if (known?.kind === kind) {
      return;
    }
    this.#open.delete(traceId);
    if (kind === null) {
      return;
    }
    this.#open.set(traceId, { channel, kind, since: now });
    dropOldest(this.#open, this.#limit);
  }

  /**
   * The number of traces of this kind, by channel.
   * @param forMs minimum time in milliseconds for which they have been incomplete
   */
  count(kind: OpenKind, now: number, forMs = 0): Map<string, number> {
    const counts = new Map<string, number>();
    for (const [traceId, open] of this.#open) {
      if (open.since <= now - DAY_MS) {
        this.#open.delete(traceId);
      } else if (open.kind === kind && open.since <= now - forMs) {
        counts.set(open.channel, (counts.get(open.channel) ?? 0) + 1);
      }
    }
    return counts;
  }
}

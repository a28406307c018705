import type { TraceKey } from '#trace/search/traceQuery.ts';

/** An ID in a channel, as records contain it. The channel is '' if the record has none. */
export interface Row extends TraceKey {
  /** `placed`: a full ID without a channel that a shortened one places in this channel. */
  readonly kind: 'full' | 'shortened' | 'placed';
}

/** The IDs that records contain, in any order. A back end answers from its tables, or fills `LoadedIds`. */
export interface IdIndex {
  /** The channels in which this full ID appears, with '' for records without a channel. */
  channelsOf(txId: string): readonly string[];
  /** The distinct full IDs that begin with `prefix`, in any channel. */
  fullBeginningWith(prefix: string): readonly string[];
  /** The shortened IDs that `txId` begins with or is equal to, in any channel. */
  shortenedOf(txId: string): readonly TraceKey[];
}

/**
 * Determines which trace a record belongs to if its log line does not contain the channel or the full ID. The result depends only on the
 * IDs, never on the order in which they arrived:
 *
 * - A full ID without a channel belongs to the trace of that ID in any channel in which the ID appears. It is a trace with channel '' only
 *   while it appears in none.
 * - The candidates of a shortened ID are the full IDs in its channel that begin with it. If there are none, they are the full IDs without a
 *   known channel that begin with it. With exactly one candidate, the records belong to that candidate. Without a candidate, the shortened
 *   ID has a provisional trace. With two or more, it has no separate trace, and every candidate shows the records as ambiguous.
 * - A single candidate without a known channel is placed in the channel of the shortened ID.
 */
export class Resolution {
  readonly #ids: IdIndex;

  constructor(ids: IdIndex) {
    this.#ids = ids;
  }

  /** Returns the trace of this ID in this channel, or null if there is none. */
  row(channel: string, txId: string): Row | null {
    const channels = this.#ids.channelsOf(txId);
    if (channels.includes(channel)) {
      if (channel !== '' || (channels.length === 1 && this.#placements(txId).length === 0)) {
        return { channel, txId, kind: 'full' };
      }
    } else if (this.#placements(txId).includes(channel)) {
      return { channel, txId, kind: 'placed' };
    }
    const isShortened = this.#ids.shortenedOf(txId).some((one) => one.txId === txId && one.channel === channel);
    return isShortened && this.candidates({ channel, txId }).length === 0 ? { channel, txId, kind: 'shortened' } : null;
  }

  /** Returns all traces with exactly this ID. */
  rows(txId: string): Row[] {
    const shortened = this.#ids.shortenedOf(txId).map(({ channel }) => channel);
    return [...new Set([...this.#ids.channelsOf(txId), ...shortened])].flatMap((one) => this.row(one, txId) ?? []);
  }

  /** Returns the provisional traces that may be those of `txId`: in each channel the only shortened ID that it begins with. */
  provisional(txId: string): Row[] {
    const byChannel = Map.groupBy(this.#ids.shortenedOf(txId), ({ channel }) => channel);
    return [...byChannel].flatMap(([channel, [only, other]]) => {
      const row = only === undefined || other !== undefined ? null : this.row(channel, only.txId);
      return row?.kind === 'shortened' ? [row] : [];
    });
  }

  /** Returns the shortened IDs whose records are shown in a trace. `ambiguous` means that the records may belong to another trace. */
  shortenedFor({ channel, txId }: TraceKey): (TraceKey & { readonly ambiguous: boolean })[] {
    const shown = [];
    for (const shortened of this.#ids.shortenedOf(txId)) {
      const candidates = channel === '' || shortened.channel === channel ? this.candidates(shortened) : [];
      if (candidates.includes(txId)) {
        shown.push({ channel: shortened.channel, txId: shortened.txId, ambiguous: candidates.length > 1 });
      }
    }
    return shown;
  }

  /** Returns the other IDs whose traces can change when records of this full or shortened ID are added or deleted. */
  related(txId: string): string[] {
    const prefixes = this.#ids.shortenedOf(txId).map((shortened) => shortened.txId);
    // The IDs that begin with the shortest prefix include those that begin with any other.
    const shortest = prefixes.reduce((a, b) => (b.length < a.length ? b : a), txId);
    return [...new Set(prefixes.concat(this.#ids.fullBeginningWith(shortest)))].filter((other) => other !== txId);
  }

  /** The channels in which shortened IDs place a full ID. */
  #placements(txId: string): string[] {
    if (!this.hasNoChannel(txId)) {
      return [];
    }
    return this.#ids.shortenedOf(txId).flatMap((shortened) => {
      const candidates = shortened.channel === '' ? [] : this.candidates(shortened);
      return candidates.length === 1 && candidates[0] === txId ? [shortened.channel] : [];
    });
  }

  /** The full IDs that a shortened ID may stand for. */
  candidates({ channel, txId: prefix }: TraceKey): readonly string[] {
    const alike = this.#ids.fullBeginningWith(prefix);
    const isOwn = (txId: string) => this.#ids.channelsOf(txId).includes(channel);
    if (alike.every(isOwn)) {
      return alike;
    }
    const own = alike.filter(isOwn);
    return own.length > 0 ? own : alike.filter((txId) => this.hasNoChannel(txId));
  }

  /** Whether a full ID appears only in records without a channel. */
  hasNoChannel(txId: string): boolean {
    const channels = this.#ids.channelsOf(txId);
    return channels.length === 1 && channels[0] === '';
  }
}

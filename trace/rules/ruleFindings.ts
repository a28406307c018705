import { hash } from 'node:crypto';
import { approximateTime } from '#base/timestamps.ts';
import { starterOf } from '../organizationOf.ts';
import { parseDuration } from '../search/writtenValues.ts';
import type { TraceSummary } from '../trace.ts';
import type { Rule, Threshold } from './rule.ts';

/** The record of a written amount. A record is a key from its creation to its deletion. */
export interface SummedRecord {
  /** A hash of the key and the field. */
  readonly id: string;
  /** The `id` that it had before, if the transaction moved it to a new key. */
  readonly formerId?: string;
  /** Whether the transaction created it. */
  isNew: boolean;
  /** Its amount in the last earlier write that the rule's search selects, if that was looked up; null if FTL cannot tell. */
  before?: string | null;
}

export interface RuleAmount {
  readonly scope: string;
  readonly amount: string;
  readonly record?: SummedRecord;
}

/** A transaction that a rule's search selects. */
export interface RuleMatch
  extends Pick<TraceSummary, 'channel' | 'txId' | 'chaincode' | 'function' | 'state' | 'code' | 'block'> {
  readonly startedAt: string;
  /** The start time in microseconds. */
  readonly time: number;
  /** Null if it is unknown or hidden. */
  readonly client: string | null;
  readonly organization: string | null;
  /** For a rule on changes: the first record whose change matches. */
  readonly key?: string;
  /** For a rule with a sum: the decimal amounts that the transaction adds. Amounts of different scopes are never added. */
  readonly summed?: {
    readonly amounts: readonly RuleAmount[];
    readonly isComplete: boolean;
  };
}

/** A row or group that the answer to a rule's question has gained. */
export interface GainedRow {
  /** Whether the latest answer has it. */
  readonly state: 'present' | 'left' | 'unknown';
  /** It was in the rule's first answer, so it raises no alert. */
  readonly isEarlier: boolean;
  /** The last blocks of the answer that gained it. */
  readonly blocks: readonly { readonly channel: string; readonly block: number }[];
  /** The cells that name it, while it is present. */
  readonly cells?: readonly (string | null)[];
  readonly txId?: string | undefined;
}

export interface RuleFinding {
  /** Begins with the ID of the rule. It stays the same while further transactions join the finding. */
  readonly id: string;
  /** The client or organisation; null if it is unknown, or if the rule counts all together. */
  readonly subject: string | null;
  /** Start of the transaction that raised it, or when FTL noticed its row, in microseconds. */
  readonly raised: number;
  /** The oldest first. Empty only if it has a `row`. */
  readonly matches: readonly RuleMatch[];
  readonly row?: GainedRow;
  readonly sum?: string;
  /** Present if `sum` has several versions of a record. It counts only the highest of them. */
  readonly sumOnce?: string;
}

/** The matches of one subject that exceed a threshold within one window. */
export interface Burst extends Pick<RuleFinding, 'raised' | 'matches' | 'sum' | 'sumOnce'> {
  readonly scope?: string;
}

type BurstFinder = (matches: readonly RuleMatch[], moreThan: Threshold['moreThan'], window: number) => Iterable<Burst>;

/** Null for a transaction without a time, or that only an application reported. */
export function matchOf(trace: TraceSummary): RuleMatch | null {
  const { channel, txId, chaincode, function: called, state, code, block, startedAt, creator: client } = trace;
  const organization = starterOf(trace);
  return startedAt === null || state === 'reported'
    ? null
    : {
        channel,
        txId,
        chaincode,
        function: called,
        state,
        code,
        block,
        startedAt,
        time: approximateTime(startedAt),
        client,
        organization,
      };
}

export const ruleIdOf = (findingId: string): string => findingId.slice(0, findingId.lastIndexOf('-'));

/** Returns a threshold's window in microseconds; 0 for a rule without a threshold. */
export const windowOf = (threshold: Threshold | undefined): number => parseDuration(threshold?.within ?? '') ?? 0;

/**
 * Returns the findings of a rule, the latest first. `unattributed` is the number of matches that count for nobody, because their client or
 * organisation is unknown.
 * @param matches the oldest first
 */
export function findingsOf(
  { id, threshold, from }: Pick<Rule, 'id' | 'threshold' | 'from'>,
  matches: readonly RuleMatch[],
  burstsOf: BurstFinder = countBursts,
): { readonly findings: RuleFinding[]; readonly unattributed: number } {
  const idOf = (...parts: readonly unknown[]) => `${id}-${hash('sha256', JSON.stringify(parts)).slice(0, 16)}`;
  const findings: RuleFinding[] = [];
  let unattributed = 0;
  if (threshold === undefined) {
    for (const match of matches) {
      findings.push({
        id: idOf(match.channel, match.txId),
        subject: match.client,
        raised: match.time,
        matches: [match],
      });
    }
  } else {
    const { per, moreThan } = threshold;
    const window = windowOf(threshold);
    for (const [subject, own] of Map.groupBy(matches, (match) => (per === 'all' ? null : match[per]))) {
      if (subject === null && per !== 'all') {
        unattributed = own.length;
        continue;
      }
      for (const { scope, ...burst } of burstsOf(own, moreThan, window)) {
        // The bursts of a subject begin at least a window apart, and a burst that a late transaction extends usually keeps its ID.
        const period = Math.floor((burst.matches[0] as RuleMatch).time / window);
        findings.push({ id: idOf(subject, period, ...(scope === undefined ? [] : [scope])), subject, ...burst });
      }
    }
  }
  const earliest = from === null ? 0 : approximateTime(from);
  return {
    findings: findings.filter((one) => endOf(one) >= earliest).toSorted((a, b) => b.raised - a.raised),
    unattributed,
  };
}

/** When a finding last grew, in microseconds. */
export const endOf = ({ matches, raised }: RuleFinding): number => matches.at(-1)?.time ?? raised;

/** Yields each window that begins with a match and has too many matches. Each match is in at most one window. */
function* countBursts(matches: readonly RuleMatch[], limit: Threshold['moreThan'], window: number): Generator<Burst> {
  const moreThan = Number(limit);
  for (let [first, end] = [0, 0]; first < matches.length; ) {
    const until = (matches[first] as RuleMatch).time + window;
    while ((matches[end]?.time ?? Infinity) < until) {
      end++;
    }
    if (end - first > moreThan) {
      yield { raised: (matches[first + moreThan] as RuleMatch).time, matches: matches.slice(first, end) };
      first = end;
    } else {
      first++;
    }
  }
}

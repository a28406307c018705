import { inBatches } from '#base/inBatches.ts';
import { inTurns } from '#base/inTurns.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { allTraces } from '#store/allTraces.ts';
import { actOf, hasKnownClient, isAct, numbersOf, ownContents } from '#trace/behaviour/acts.ts';
import { type Act, hoursOf, joinedHours } from '#trace/behaviour/hours.ts';
import { type BehaviourReader, type BehaviourSums, entriesOf, type SummedPeriod } from '#trace/behaviour/sums.ts';
import type { Contents } from '#trace/record/contents.ts';
import { MAX_KEY_SETS } from '#trace/keys/keySet.ts';
import type { TraceReader } from '#trace/reader.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';

export interface Source {
  readonly store: Pick<TraceReader, 'traces' | 'keySets' | 'changes' | 'revision'> & BehaviourReader;
  /** Null if values are not compared. */
  readonly contents: ((keys: readonly TraceKey[]) => Promise<readonly Contents[]>) | null;
}

/** The sums of the transactions that started in [from, to), in milliseconds since 1970. */
export interface Slice extends BehaviourSums {
  readonly from: number;
  readonly to: number;
  /** The stamp of the slice's period, if the sums come from the store. */
  readonly stamp?: number;
  readonly entries: number;
  /** Adding or deleting contents does not change the revision. These sample transactions and their last counts reveal such changes. */
  readonly probes: readonly Probe[];
}

interface Probe {
  readonly key: TraceKey;
  readonly identity: string;
  /** Channel and chaincode. */
  readonly group: string;
  /** As JSON. */
  readonly numbers: string;
}

const startOf = ({ startedAt }: TraceSummary): number => Date.parse(startedAt!);
const keyOf = ({ channel, txId }: TraceKey): TraceKey => ({ channel, txId });

/** Reads about `size` of the newest transactions in [from, to). The slice begins at `from` only if no older ones are left. */
export async function readSlice(source: Source, from: number, to: number, size: number): Promise<Slice> {
  const range = { from: new Date(from).toISOString(), ...(to < Infinity && { to: new Date(to).toISOString() }) };
  let summaries: TraceSummary[] = [];
  let begin = from;
  for await (const page of allTraces(source.store, { ...range, sort: 'startedAt', order: 'desc' })) {
    summaries.push(...page);
    // Transactions of the same millisecond stay together.
    const cut = summaries.length < size ? null : startOf(summaries[size - 1]!);
    if (cut !== null && startOf(summaries.at(-1)!) < cut) {
      summaries = summaries.filter((summary) => startOf(summary) >= cut);
      begin = cut;
      break;
    }
  }
  const acts: Act[] = [];
  const counted = summaries.filter(isAct);
  for await (const some of inBatches(counted, MAX_KEY_SETS)) {
    acts.push(...(await readActs(source, some)));
  }
  const hours = hoursOf(acts);
  const named = summaries.filter(hasKnownClient);
  return {
    from: begin,
    to,
    oldestAt: summaries.length === 0 ? Infinity : startOf(summaries.at(-1)!),
    transactions: summaries.length,
    hours,
    entries: entriesOf(hours),
    days: [...new Set(named.map((summary) => Math.floor(startOf(summary) / DAY_MS)))],
    probes: source.contents === null ? [] : probesOf(counted, acts),
  };
}

/** Null if the period has changed since it was listed. */
export async function storedSlice({ store, contents }: Source, period: SummedPeriod): Promise<Slice | null> {
  const sums = await store.behaviourSums?.(period, contents !== null);
  return sums ? { ...period, ...sums, entries: entriesOf(sums.hours), probes: [] } : null;
}

/** @param older ends where `newer` begins */
export function joinSlices(newer: Slice, older: Slice): Slice {
  const hours = joinedHours([...newer.hours, ...older.hours]);
  return {
    from: older.from,
    to: newer.to,
    oldestAt: Math.min(newer.oldestAt, older.oldestAt),
    transactions: newer.transactions + older.transactions,
    hours,
    entries: entriesOf(hours),
    days: [...new Set([...newer.days, ...older.days])],
    probes: outermost([...newer.probes, ...older.probes]),
  };
}

async function readActs({ store, contents }: Source, summaries: readonly TraceSummary[]): Promise<Act[]> {
  const [keySets, found] = await Promise.all([
    store.keySets(summaries.filter(({ state }) => state === 'valid').map(keyOf)),
    contents?.(summaries.filter(({ block }) => block !== null).map(keyOf)) ?? [],
  ]);
  const [keys, values] = [byName(keySets), byName(found)];
  const acts: Act[] = [];
  for (const summary of summaries) {
    acts.push(await inTurns(actOf(summary, keys.get(nameOfTrace(summary))?.[0], values.get(nameOfTrace(summary)))));
  }
  return acts;
}

const byName = <T extends TraceKey>(items: readonly T[]) => Map.groupBy(items, nameOfTrace);

function probesOf(summaries: readonly TraceSummary[], acts: readonly Act[]): Probe[] {
  return outermost(
    summaries.flatMap(({ channel, txId, chaincode, block }, n) =>
      block === null
        ? []
        : {
            key: { channel, txId },
            identity: acts[n]!.identity,
            group: `${channel} ${chaincode}`,
            numbers: JSON.stringify(acts[n]!.numbers),
          },
    ),
  );
}

/** Picks each chaincode's newest and oldest probes, because retention and rereading blocks change the ends of a slice. */
function outermost(newestFirst: readonly Probe[]): Probe[] {
  const chosen = new Set(
    [...Map.groupBy(newestFirst, ({ group }) => group).values()].flatMap((same) => {
      const withNumbers = same.filter(({ numbers }) => numbers !== '[]');
      return [same[0], same.at(-1), withNumbers[0], withNumbers.at(-1)];
    }),
  );
  return newestFirst.filter((probe) => chosen.has(probe));
}

/** The slices whose contents have changed since they were read. */
export async function withOtherContents({ contents }: Source, slices: readonly Slice[]): Promise<Slice[]> {
  if (contents === null) {
    return [];
  }
  const probes = slices.flatMap((slice) => slice.probes.map((probe) => ({ slice, ...probe })));
  const changed: Slice[] = [];
  for await (const some of inBatches(probes, MAX_KEY_SETS)) {
    const found = byName(await contents(some.map(({ key }) => key)));
    for (const { slice, key, identity, numbers } of some) {
      const now = ownContents(identity, found.get(nameOfTrace(key)));
      if (JSON.stringify(await inTurns(numbersOf(now))) !== numbers) {
        changed.push(slice);
      }
    }
  }
  return changed;
}

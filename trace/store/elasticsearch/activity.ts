import { formatTime } from '../time.ts';
import type { Activity, ActivityFigures } from '../traceStore.ts';
import { shownClient, type View } from '../visible/view.ts';
import { askAbout, selectionOf } from './askAbout.ts';
import type { Clause } from './clause.ts';
import { type Combination, combinations, termsOf, termsOrNone } from './combinations.ts';
import { STARTED } from './extent.ts';
import { runtimeFields } from './namedClauses.ts';
import type { Parts } from './parts.ts';
import { not, wholeClause } from './viewClauses.ts';

type Key = Record<string, string | null>;

interface Timed {
  readonly timed: Readonly<Record<'first' | 'last', { readonly value: number | null }>>;
}

type Bucket = Combination<Key, Timed>;

export async function readActivity(parts: Parts, view?: View): Promise<Activity> {
  await parts.cluster.show(parts.cluster.names.traces);
  const whole = wholeClause(view);
  if (view === undefined || whole === null) {
    return activityIn(parts, { view });
  }
  const [own, others, creators] = [
    await activityIn(parts, { view, clauses: [whole] }),
    await activityIn(parts, { view, clauses: [not(whole)] }),
    await bucketsOf(parts, { view, clauses: [not(whole)] }, { id: termsOf('creator') }),
  ];
  const clients = new Set(creators.map(({ key }) => key['id']).filter((id) => !view.orderers.includes(id ?? '')));
  return {
    participants: added(
      [
        ...own.participants,
        ...others.participants.flatMap((one) =>
          clients.has(one.id) ? shownClient(one.id).map((id) => Object.assign({}, one, { id })) : [one],
        ),
      ],
      ({ id }) => [id],
    ),
    functions: added(
      [...own.functions, ...others.functions.map((one) => Object.assign({}, one, { function: null }))],
      ({ chaincode, function: name }) => [chaincode, name ?? ''],
    ),
  };
}

/** Adds up the figures with the same key. Sorted by key. */
function added<T extends ActivityFigures>(figures: readonly T[], keyOf: (one: T) => readonly string[]): T[] {
  const groups = Map.groupBy(figures, (one) => keyOf(one).join('\0'));
  return [...groups]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, own]) =>
      Object.assign({}, own[0] as T, {
        count: own.reduce((sum, { count }) => sum + count, 0),
        firstAt: own.flatMap(({ firstAt }) => firstAt ?? []).toSorted()[0] ?? null,
        lastAt:
          own
            .flatMap(({ lastAt }) => lastAt ?? [])
            .toSorted()
            .at(-1) ?? null,
      }),
    );
}

/** The transactions to count. */
interface Selection {
  readonly view: View | undefined;
  readonly clauses?: readonly Clause[];
}

async function activityIn(parts: Parts, selection: Selection): Promise<Activity> {
  const participants = await bucketsOf(parts, selection, { id: termsOf('participants') });
  const functions = await bucketsOf(parts, selection, {
    chaincode: termsOf('chaincode'),
    function: termsOrNone('function'),
  });
  return {
    participants: participants.map((bucket) => Object.assign({ id: bucket.key['id'] as string }, figuresOf(bucket))),
    functions: functions.map((bucket) =>
      Object.assign(
        { chaincode: bucket.key['chaincode'] as string, function: bucket.key['function'] ?? null },
        figuresOf(bucket),
      ),
    ),
  };
}

/** Sorted by key, unknown values first. */
async function bucketsOf(
  parts: Parts,
  { view, clauses = [] }: Selection,
  sources: Readonly<Record<string, object>>,
): Promise<readonly Bucket[]> {
  const seen = view === undefined ? {} : { view };
  const ask = askAbout(parts.cluster, [...selectionOf(seen, parts.now()), ...clauses], { fields: runtimeFields(seen) });
  const ends = { first: { min: { field: 'started' } }, last: { max: { field: 'started' } } };
  return combinations<Key, Timed>(ask, { sources, aggs: { timed: { filter: STARTED, aggs: ends } } });
}

function figuresOf({ doc_count: count, timed: { first, last } }: Bucket): ActivityFigures {
  return { count, firstAt: timeOf(first), lastAt: timeOf(last) };
}

const timeOf = ({ value }: { readonly value: number | null }) => (value === null ? null : formatTime(value));

import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import { CHANNEL, hex, networkFacts, P01, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Incident } from '../basics/incident.ts';
import { isoOf } from '../signals/time.ts';
import type { VerdictEvidence } from './evidence.ts';
import { readSilences } from './silentApplications.ts';

const [HOUR_S, DAY_S] = [3600, 86_400];
/** Seconds are counted from the last transaction of the member. */
const usOf = (second: number) => T0 + (8 * DAY_S + second) * 1e6;
const at = (second: number) => isoOf(usOf(second) / 1000);
const every = (step: number, from: number, to: number) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, n) => from + n * step);
const around = (second: number) => every(30, second - 150, second + 30);

interface Traffic {
  /** When the member's applications send a transaction. */
  readonly own?: readonly number[];
  readonly others?: readonly number[];
  readonly now?: number;
  readonly incidents?: readonly Incident[];
  readonly lag?: VerdictEvidence['lag'];
  /** Whether FTL has the block of this time. The peer's log shows the commit of each block. */
  readonly hasBlock?: (second: number) => boolean;
  /** By how many seconds the clock of the member's clients is behind. */
  readonly skew?: number;
  readonly isLimited?: boolean;
}

const STEADY = every(4, -240, 0);
const OTHERS = every(5, -241, 60);

/** Each transaction has its own block. */
function recordsOf({ own = STEADY, others = OTHERS, hasBlock = () => true, skew = 0 }: Traffic): StoredRecord[] {
  const calls = [
    ...own.map((second) => ({ second, msp: P01.msp })),
    ...others.map((second) => ({ second, msp: 'Org2MSP' })),
  ];
  return calls
    .toSorted((a, b) => a.second - b.second)
    .flatMap(({ second, msp }, number) => {
      const [id, type, code] = [hex(`${number}`), 'ENDORSER_TRANSACTION', 'VALID'];
      const [place, us] = [{ channel: CHANNEL, block: { number } }, usOf(second - (msp === P01.msp ? skew : 0))];
      const sender = { id: `${msp}/app`, kind: 'client', msp, name: 'app' } as const;
      const tx = { tx_id: id, tx_index: 0, tx_type: type, code, chaincode: 'basic', sender, endorsers: [P01.full] };
      const block = [
        stored(us, null, { ...place, point: 'block.header', txs: [{ id, type, code }] }),
        stored(us, null, { ...place, ...tx, point: 'block.tx', client_time: isoOf(us / 1000) }),
      ];
      const commit = stored(usOf(second), P01, { ...place, point: 'gossip.commit', source: 'log', receiver: P01.full });
      return hasBlock(second) ? block.concat(commit) : commit;
    });
}

async function silencesIn(traffic: Traffic) {
  const { now = 60, incidents = [], lag = null, isLimited = false } = traffic;
  const whole = await openStore('sqlite::memory:');
  onTestFinished(() => whole.close());
  await whole.append([...networkFacts(), ...recordsOf(traffic)]);
  await settle(whole);
  const store = isLimited
    ? new VisibleStore(
        whole,
        { organizations: [P01.msp], channels: null },
        { shown: async () => [], check: async () => {} },
      )
    : whole;
  return readSilences(store, { nodes: await store.nodes(), report: { at: at(now), isLive: true, incidents }, lag });
}

const incident = (from: number, to: number | null, fields: Partial<Incident> = {}) => ({
  incidents: [exampleIncident('a', { from: at(from), to: to === null ? null : at(to), ...fields })],
});
const withPause = (from: number, to: number, all = every(4, -400, 0)) => all.filter((one) => one < from || one > to);
const LONGER = every(5, -401, 60);
const SAME_TIME = [600, HOUR_S].flatMap(around);
const ago = (seconds: number) => SAME_TIME.map((second) => second - seconds);

test.for<[string, Traffic]>([
  ['steady traffic', {}],
  ['steady traffic, for an account of the member', { isLimited: true }],
  ['dense traffic', { own: every(0.125, -200, 0), others: every(5, -201, 60) }],
  ['traffic that an incident had interrupted', { own: withPause(-200, -100), others: LONGER, ...incident(-200, -100) }],
  [
    'traffic that had paused with all other traffic',
    { own: withPause(-200, -100), others: withPause(-205, -95, LONGER) },
  ],
  ['traffic during an incident of another channel', incident(0, null, { channel: 'other' })],
  ['traffic that went on at this time yesterday', { own: [-2 * DAY_S, ...ago(DAY_S), ...STEADY] }],
  [
    'traffic that went on at this time a week ago, but not yesterday',
    { own: [-7.5 * DAY_S, ...ago(7 * DAY_S), ...STEADY] },
  ],
])('reports the end of %s', async ([, traffic]) => {
  expect(await silencesIn(traffic)).toEqual([{ organization: P01.msp, channel: CHANNEL, since: at(0) }]);
});

test.for<[string, Traffic]>([
  ['a pause of less than 30 s', { others: every(1, -241, 29), now: 29 }],
  ['applications that send again', { own: [...STEADY, 58] }],
  ['sparse traffic', { own: every(70, -3500, 0), others: every(10, -3501, 400), now: 400 }],
  ['too few transactions', { own: every(6, -240, 0) }],
  ['bursts with pauses of similar length', { own: withPause(-200, -175), others: LONGER }],
  ['a batch that began while others were at work', { others: LONGER }],
  ['a batch in a network that had been idle for hours', { others: [-20 * HOUR_S, ...OTHERS] }],
  ['traffic that also stopped at this time yesterday', { own: [-2 * DAY_S, ...around(-DAY_S), ...STEADY] }],
  ['traffic that stops at this time on this day of the week', { own: [-7.5 * DAY_S, ...ago(DAY_S), ...STEADY] }],
  ['a channel on which nobody sends', { others: every(5, -241, 0) }],
  ['a channel on which the others have stopped too', { now: 600 }],
  ['blocks that no longer arrive', { hasBlock: (second) => second < 20 }],
  ['a gap in the blocks', { own: every(4, -240, 28), hasBlock: (second) => second <= 0 || second > 30, now: 61 }],
  ['a client whose clock is behind', { own: every(4, -240, 58), others: every(2, -361, 60), skew: 120 }],
  ['a collector that is behind', { lag: { summarising: { transactions: 900, seconds: 40 }, reading: null } }],
  ['an open incident', incident(5, null)],
  ['an incident that has just ended', incident(5, 40)],
])('reports no silence for %s', async ([, traffic]) => {
  expect(await silencesIn(traffic)).toEqual([]);
});

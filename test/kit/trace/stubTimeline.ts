// A timeline that is written down directly, for testing one rule at its boundaries. Times are milliseconds. The only channel is `c`, and the
// names of orderers begin with `o`.
import { readMessage } from '#diagnosis/signals/readMessage.ts';
import type { Report } from '#diagnosis/signals/reports.ts';
import { byTime, isoOf } from '#diagnosis/signals/time.ts';
import { Timeline } from '#diagnosis/signals/timeline.ts';
import { callOf, stub, summaryOf } from './exampleHarm.ts';

type TimesByNode = Readonly<Record<string, readonly number[]>>;

export interface Sketch {
  readonly at?: number;
  readonly starts?: TimesByNode;
  /** Records other than starts and blocks. */
  readonly life?: TimesByNode;
  readonly contacts?: TimesByNode;
  readonly contactSource?: Report['source'];
  /** Numbered from 0, each with the time of its ordering and the times at which nodes had it. */
  readonly blocks?: readonly (readonly [at: number, times?: Record<string, number>, fields?: object])[];
  readonly reports?: readonly Report[];
  readonly views?: readonly object[];
  readonly containers?: readonly object[];
  readonly consenters?: readonly string[];
  readonly consensus?: string;
  readonly network?: object;
  readonly followedSince?: number;
  readonly evidence?: object;
}

const kindOf = (id: string) => (id.startsWith('o') ? 'orderer' : 'peer');
const momentsOf = (times: readonly number[] = []) => times.map((at) => ({ at }));

export const reportOf = (
  at: number,
  node: string,
  kind: Report['kind'],
  fields: object = {},
  ...says: string[]
): Report =>
  stub({
    ...readMessage(''),
    at,
    node,
    kind,
    channel: 'c',
    other: null,
    isEnd: false,
    source: 'log',
    record: `${at}`,
    says: new Set(says),
    ...fields,
  });

export const viewOf = (at: number, orderer: string, leader: string | null, fields: object = {}) => ({
  at,
  orderer,
  leader,
  channel: 'c',
  bftView: null,
  ...fields,
});

/** An event of a container that has run for a second. */
export const containerOf = (at: number, node: string, event: string, fields: object = {}, ftl: object = {}) => ({
  id: `${at}`,
  record: {
    '@timestamp': isoOf(at),
    ftl: {
      point: 'container.event',
      duration_us: 1e6,
      container: { node, event, role: kindOf(node), workload: node, ...fields },
      ...ftl,
    },
  },
});

function networkOf({ containers = [], consenters, consensus, network }: Sketch) {
  const value = { organizations: [], consensus, consenters: consenters?.map((name) => ({ name })) };
  return {
    nodes: [],
    facts: containers,
    factsAt: (point: string) => (point === 'container.event' ? containers : []),
    resolve: ({ name }: { name: string }) => ({ id: name }),
    configs: () => [{ block: -1, at: isoOf(0), value }],
    leaders: () => [],
    ...network,
  };
}

export function stubTimeline(sketch: Sketch = {}): Timeline {
  const { starts, life, contacts, contactSource: source = 'log', followedSince = null } = sketch;
  const blocks = (sketch.blocks ?? []).map(([at, times = {}, fields], number) =>
    Object.assign({ at, number, channel: 'c', times: new Map(Object.entries(times)), signers: [], work: {} }, fields),
  );
  const historyOf = (id: string) => {
    const work = blocks.filter(({ times }) => times.has(id)).map((block) => ({ at: block.times.get(id)!, block }));
    return {
      id,
      work,
      starts: momentsOf(starts?.[id]),
      life: [...momentsOf(starts?.[id]), ...momentsOf(life?.[id]), ...work].toSorted(byTime),
      contacts: (contacts?.[id] ?? []).map((at) => ({ at, by: null, source })),
      channels: new Set(['c']),
    };
  };
  const ids = [
    ...Object.keys({ ...starts, ...life, ...contacts }),
    ...blocks.flatMap(({ times }) => [...times.keys()]),
  ];
  const nodes = [...new Set(ids)].map(historyOf);
  const timeline = stub<Timeline>({
    at: sketch.at ?? 1_000_000,
    evidence: {
      network: networkOf(sketch),
      nodes: [],
      blocks: new Map(),
      certificates: [],
      ledgerChanges: [],
      traffic: { calls: () => [], count: () => 0 },
      transactions: [],
      followedSince,
      firstSuccess: () => null,
      ...sketch.evidence,
    },
    names: { kindOf, of: ({ name }: { name: string }) => name, ofSeat: (_: string, seat: number) => `o${seat}` },
    reports: sketch.reports ?? [],
    views: sketch.views ?? [],
    complaints: [],
    clockOffsets: [],
    channels: ['c'],
    nodes,
    node: (id: string) => nodes.find((one) => one.id === id) ?? historyOf(id),
    blocks: () => blocks,
  });
  return Object.setPrototypeOf(timeline, Timeline.prototype) as Timeline;
}

/** The last parts of the IDs of all texts in a value, so that a test does not depend on their wording. */
export const textNames = (value: unknown): string =>
  Array.from(JSON.stringify(value ?? null).matchAll(/"id":"[\w.]*\.(\w+)"/g), ([, name]) => name)
    .filter((name) => name !== 'sentences')
    .join(' ');

/** An error in the log of the peer `A/p`. */
export const logLine = (at: number, message: string, fields: object = {}): Report =>
  reportOf(at, 'A/p', 'unrecognised', { ...readMessage(message), ...fields });

/** A call that the gateway `A/p` rejected with an error. */
export const failedCall = (at: number, message: string, summary: object = {}, called: string | null = null) =>
  callOf(at, summaryOf(1, { channel: 'c', state: 'rejected', ...summary }), {
    errors: [stub({ ...readMessage(message), at, by: 'A/p', called })],
  });

import { pino } from 'pino';
import { expect, test } from 'vitest';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import type { NodeRef } from '../metricsSource.ts';
import { ProbeRecords } from './probeRecords.ts';

const START = Date.parse('2026-11-21T00:00:00Z');
const [O1, O2] = ['o1', 'o2'].map((name) => targetAt(new URL('http://h:1'), name, 'orderer')) as [NodeRef, NodeRef];
const REFUSED = 'connection refused';

/** Probes of two orderers with a virtual clock, on a store that several processes of FTL use in turn. */
class Rig {
  readonly records: StoredRecord[] = [];
  seconds = 0;
  isRunning = true;
  isReadOnly = false;
  /** FTL's own route to the first orderer. */
  readonly route = { problem: undefined, brokenAt: -Infinity, intactUntil: Infinity };
  readonly #starts = new Map<string, string[]>();
  #probes = this.#start();

  restart(): void {
    this.#probes = this.#start();
  }

  /** Probes every two seconds. */
  async probe(seconds: number, ...errors: readonly [string | null, string | null]): Promise<void> {
    for (const end = this.seconds + seconds; this.seconds < end; this.seconds += 2) {
      const at = START + this.seconds * 1000;
      await this.#probes.add({ node: { ...O1, route: this.route }, event: 'not_answering', at, error: errors[0] });
      await this.#probes.add({ node: O2, event: 'not_answering', at, error: errors[1] });
    }
  }

  reportStart({ id }: NodeRef): void {
    this.#starts.set(id, [new Date(START + this.seconds * 1000).toISOString()]);
  }

  reportStop({ id }: NodeRef): void {
    const at = new Date(START + this.seconds * 1000).toISOString().replace('Z', '000Z');
    const ftl = {
      version: 1,
      point: 'node.event',
      event: 'stopped',
      stage: 'began',
      sender: { id, kind: 'orderer' },
    } as const;
    this.records.push({ id: `${id}${at}`, record: { '@timestamp': at, 'service.type': 'fabric-orderer', ftl } });
  }

  get written(): string[] {
    return this.records
      .filter(({ record }) => record.ftl.event === 'not_answering')
      .map(({ record: { '@timestamp': at, ftl } }) =>
        [(Date.parse(at) - START) / 1000, ftl.sender?.id?.split('/').at(-1), ftl.stage, ftl.error].join(' ').trim(),
      );
  }

  #start(): ProbeRecords {
    const store = {
      append: (more: readonly StoredRecord[]) =>
        this.isReadOnly
          ? Promise.reject(new Error('read-only'))
          : Promise.resolve({ added: this.records.push(...more), known: 0 }),
      nodes: () => {
        const { events } = buildNetwork(this.records);
        const nodes = [O1, O2].map(({ id }) => ({
          id,
          starts: this.#starts.get(id) ?? [],
          events: events.filter(({ node }) => node === id),
        }));
        return Promise.resolve(nodes as unknown as NodeSummary[]);
      },
    };
    return new ProbeRecords({
      store,
      logger: pino({ level: 'silent' }),
      nodes: () => [O1, O2],
      isRunning: () => this.isRunning,
      now: () => START + this.seconds * 1000,
    });
  }
}

async function healthyFor10Seconds(): Promise<Rig> {
  const rig = new Rig();
  await rig.probe(10, null, null);
  return rig;
}

test('records an unreachable node at the first failed probe, every minute, when the reason changes, and on recovery', async () => {
  const rig = await healthyFor10Seconds();
  await rig.probe(70, 'timed out', null);
  await rig.probe(10, REFUSED, null);
  await rig.probe(10, null, null);
  expect(rig.written).toEqual([
    '10 o1 began timed out',
    '72 o1 lasts timed out',
    `80 o1 lasts ${REFUSED}`,
    '90 o1 ended',
  ]);
});

test('ignores a single failed probe', async () => {
  const rig = await healthyFor10Seconds();
  await rig.probe(2, 'timed out', null);
  await rig.probe(10, null, null);
  expect(rig.written).toEqual([]);
});

test('ends an outage that was open when FTL restarted', async () => {
  const rig = await healthyFor10Seconds();
  await rig.probe(10, REFUSED, null);
  rig.restart();
  await rig.probe(10, null, null);
  expect(rig.written).toEqual([`10 o1 began ${REFUSED}`, '20 o1 ended']);
});

test('gives nodes a limited grace period at startup before it records them as unreachable', async () => {
  const rig = new Rig();
  await rig.probe(12, REFUSED, REFUSED);
  await rig.probe(14, null, REFUSED);
  expect(rig.written).toEqual([]);
  await rig.probe(4, null, REFUSED);
  expect(rig.written).toEqual([`0 o2 began ${REFUSED}`]);
});

test('records nothing while FTL starts or stops its demonstration', async () => {
  const rig = new Rig();
  rig.isRunning = false;
  await rig.probe(120, REFUSED, REFUSED);
  rig.isRunning = true;
  await rig.probe(10, null, null);
  rig.isRunning = false;
  await rig.probe(30, REFUSED, REFUSED);
  expect(rig.written).toEqual([]);
});

test('ignores a graceful restart of the whole network, but records a later failure', async () => {
  const rig = await healthyFor10Seconds();
  rig.reportStop(O1);
  rig.reportStop(O2);
  await rig.probe(120, REFUSED, REFUSED);
  rig.reportStart(O1);
  await rig.probe(10, null, REFUSED);
  rig.reportStart(O2);
  await rig.probe(10, null, null);
  expect(rig.written).toEqual([]);
  await rig.probe(4, REFUSED, null);
  expect(rig.written).toEqual([`150 o1 began ${REFUSED}`]);
});

test('records a node that stops gracefully while the others run', async () => {
  const rig = await healthyFor10Seconds();
  rig.reportStop(O1);
  await rig.probe(4, REFUSED, null);
  expect(rig.written).toEqual([`10 o1 began ${REFUSED}`]);
});

test('writes the record as soon as the store accepts it', async () => {
  const rig = await healthyFor10Seconds();
  rig.isReadOnly = true;
  await rig.probe(10, REFUSED, null);
  rig.isReadOnly = false;
  await rig.probe(2, REFUSED, null);
  expect(rig.written).toEqual([`10 o1 began ${REFUSED}`]);
});

test("records failed probes only for times at which the collector confirms that FTL's own route worked", async () => {
  const rig = new Rig();
  await rig.probe(4, null, null);
  rig.route.intactUntil = START;
  await rig.probe(10, 'timeout', null);
  Object.assign(rig.route, { brokenAt: START + 19_000, intactUntil: START + 15_000 });
  await rig.probe(10, 'timeout', null);
  expect(rig.written).toEqual([]);
  rig.route.intactUntil = START + 21_000;
  await rig.probe(2, 'timeout', null);
  expect(rig.written).toEqual(['20 o1 began timeout']);
});

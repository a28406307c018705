import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BeatsRig, events as shipped } from '#test/kit/collector/beatsRig.ts';
import { chainedLines, eventsOf } from '#test/kit/collector/chainedLines.ts';
import { range } from '#test/kit/collector/collectorRig.ts';
import { StoreError } from '#store/errors.ts';
import type { Inbox, InboxPage, InboxProgress } from '#store/inbox.ts';
import { sourceCompliance } from '../source.compliance.ts';

/** The real inbox is tested in test/elasticsearch/inbox.test.ts. */
class MemoryInbox implements Inbox {
  readonly events: object[] = [];
  isContinued = false;
  /** Larger pages fail. */
  maxPage = Infinity;
  /** Called before events are removed. */
  onRemove = (): void => {};

  async prepare(): Promise<void> {}

  async release(): Promise<void> {}

  async take(limit: number, consume: (page: InboxPage) => Promise<boolean>): Promise<InboxProgress> {
    const events = this.events.slice(0, limit).map((event) => JSON.stringify(event));
    if (events.length > this.maxPage) {
      throw new StoreError('io', 'the response is too large');
    }
    if (events.length === 0 || !(await consume({ events, isContinued: this.isContinued }))) {
      return { taken: 0, waiting: this.events.length };
    }
    this.isContinued = true;
    this.onRemove();
    this.events.splice(0, events.length);
    return { taken: events.length, waiting: this.events.length };
  }
}

let rig: BeatsRig;
let inbox: MemoryInbox;
beforeEach(async () => {
  rig = new BeatsRig();
  inbox = new MemoryInbox();
  rig.modules = { inbox };
  await rig.listen({}, { pollMs: 1 });
});
afterEach(() => rig.remove());

async function deliver(events: readonly object[]): Promise<void> {
  inbox.events.push(...events);
  await rig.until(() => inbox.events.length === 0);
}

const records = () => [...rig.store.records.values()].map(({ record }) => record.ftl);
const checks = () => records().filter(({ point }) => point === 'stream.check');

sourceCompliance('the inbox', (own) => {
  const filled = new MemoryInbox();
  own.modules = { inbox: filled };
  return { offer: (_from, to) => void filled.events.push(...shipped(0, to)) };
});

describe('a collector that reads the inbox', () => {
  it('finds removed and altered records', async () => {
    const lines = chainedLines(40);
    lines[30] = lines[30]!.replace('tx30', 'txX');
    await deliver(eventsOf(lines.toSpliced(10, 10)));
    expect(checks()).toMatchObject([
      { stage: 'missing', check: { from: 10, to: 19 } },
      { stage: 'altered', check: { from: 30, to: 30, fault: 'hash' } },
    ]);
  });

  it('removes events only after their records are stored', async () => {
    const stored: number[] = [];
    inbox.onRemove = () => void stored.push(rig.store.records.size);
    await deliver(eventsOf(chainedLines(40)));
    expect(stored).toEqual([40]);
    await expect.poll(() => rig.metric('ftl_collector_inbox_events_total')).toBe(40);
  });

  it('reports no fault when a page is read again after a restart', async () => {
    const events = eventsOf(chainedLines(60));
    await deliver(events.slice(0, 40));
    await rig.stop();
    await rig.listen();
    await deliver(events.slice(20));
    expect(rig.store.sequence).toEqual(range(0, 60));
    expect(checks()).toEqual([]);
  });

  it('reports no gap when Filebeat changes between Logstash and the Beats input', async () => {
    const events = eventsOf(chainedLines(60));
    await deliver(events.slice(0, 20));
    await (await rig.connect()).send(events.slice(20, 40));
    await deliver(events.slice(40));
    expect(rig.store.sequence).toEqual(range(0, 60));
    expect(checks()).toEqual([]);
  });

  it('writes an event without a line to the dead letters, and continues', async () => {
    await deliver([{ tags: ['no line'] }, ...eventsOf(chainedLines(2))]);
    expect(rig.letters()).toMatchObject([{ file: 'inbox', code: 'bad_event', line: '{"tags":["no line"]}' }]);
    expect(rig.store.sequence).toEqual([0, 1]);
  });

  it('asks for smaller pages after a failure', async () => {
    inbox.maxPage = 300;
    await deliver(eventsOf(chainedLines(400)));
    expect(rig.store.sequence).toEqual(range(0, 400));
    expect(await rig.metric('ftl_collector_source_errors_total')).toBe(2);
  });
});

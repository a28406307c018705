import { appendFileSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Round } from '#base/round.ts';
import { ROUND_MS } from '#base/ticks.ts';
import { StoreError } from '#store/errors.ts';
import { CollectorRig, ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { createContext } from '../context.ts';

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
  writeFileSync(rig.path('peer0.log'), ownLines(0, 1000));
});
afterEach(() => rig.remove());

describe('a store that fails', () => {
  it('retries a failed batch until it is stored, without loss or reordering', async () => {
    let failures = 7;
    rig.store.before = (records) => {
      if (records.length > 0 && failures-- > 0) {
        throw new StoreError('busy', 'not now');
      }
    };
    await rig.start({ batchRecords: 100, retryMs: 1 });
    expect(await rig.untilSequence(1000)).toEqual(range(0, 1000));
    expect(await rig.metric('ftl_collector_write_retries_total')).toBe(7);
    expect(await rig.metric('ftl_collector_dropped_records_total')).toBe(0);
  });

  it('stops reading files while the queue is full', async () => {
    writeFileSync(rig.path('peer1.log'), ownLines(1000, 20_000));
    rig.store.before = () => {
      throw new StoreError('disk_full', 'no room');
    };
    await rig.start({ batchRecords: 100, queueBatches: 2, readBytes: 16 * 1024, retryMs: 1 });
    const tries = async () => rig.metric('ftl_collector_write_retries_total');
    // Wait for eight retries. The pause uses a real timer, because a loop of promises would starve the retry timers.
    for (const before = await tries(); (await tries()) < before + 8; ) {
      await setTimeout(5);
    }
    const queued = rig.collector.status().queued;
    // The queue holds two sealed batches, the open batch, and the rest of one chunk of each file.
    expect(queued).toBeGreaterThan(200);
    expect(queued).toBeLessThan(100 * 3 + 2 * 100);
    expect(await rig.metric('ftl_collector_queue_records')).toBe(rig.collector.status().queued);
    rig.store.before = () => undefined;
    await rig.until(() => rig.store.records.size === 20_000);
  });

  it('aborts a stop while the store fails, and writes the remaining records in the next run', async () => {
    let appended = 0;
    rig.store.before = (records) => {
      if (records.length > 0 && ++appended > 3) {
        throw new StoreError('io', 'gone');
      }
    };
    await rig.start({ batchRecords: 100, retryMs: 1 });
    await rig.until(() => appended > 5);
    const abort = new AbortController();
    const stopped = rig.collector.stop({ signal: abort.signal });
    abort.abort();
    await expect(stopped).rejects.toMatchObject({ code: 'aborted' });
    expect(rig.store.sequence).toEqual(range(0, 300));
    rig.store.before = () => undefined;
    await rig.start();
    expect(await rig.untilSequence(1000)).toEqual(range(0, 1000));
    expect(await rig.metric('ftl_collector_records_known_total')).toBe(0);
  });

  it('writes a record that the store rejects to the dead letters, and stores the others', async () => {
    rig.store.before = (records) => {
      if (records.some(({ record }) => record.ftl.seq === 567)) {
        throw new StoreError('invalid_record', 'cannot be held');
      }
    };
    await rig.start({ deadLetters: { path: rig.path('dead.ndjson') } });
    expect(await rig.untilSequence(999)).toEqual(range(0, 1000).filter((seq) => seq !== 567));
    expect(rig.collector.status().deadLetters).toBe(1);
    await rig.stop();
    expect((await rig.store.checkpoints('tail:')).size).toBe(1);
  });
});

describe('summaries', () => {
  it('refreshes summaries when they are due, even without new records', async () => {
    let refreshes = 0;
    rig.store.refresh = () =>
      Promise.resolve({ refreshed: 0, remaining: 0, ...(++refreshes < 4 && { dueInMs: refreshes }) });
    await rig.start();
    await rig.untilSequence(1000);
    await rig.until(() => refreshes >= 4);
    expect(rig.collector.status()).toMatchObject({ added: 1000, known: 0 });
  });

  it('refreshes at startup the summaries that an earlier run left pending', async () => {
    await rig.start();
    await rig.untilSequence(1000);
    await rig.stop();
    let refreshes = 0;
    rig.store.refresh = () => Promise.resolve({ refreshed: 0, remaining: refreshes++ === 0 ? 1 : 0 });
    await rig.start();
    await rig.until(() => refreshes >= 2);
    expect(rig.collector.status().queued).toBe(0);
  });
});

describe('a round', () => {
  it.for([
    ['an endorsement', { point: 'endorse.response', status: 200 }],
    ['a submission', { point: 'broadcast.response', status: 200 }],
    ['the next block', { block: { number: 2 } }],
    ['a failure', { error: 'refused' }],
    ['an event of a node', { point: 'node.event' }],
  ] as const)('writes %s in the first round after a block, so that a lookup finds it', async ([, fields]) => {
    // The clock stands still, so that neither another round nor the periodic write of positions stores the record.
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { store, registry } = rig;
    const round = new Round(ROUND_MS);
    const summaries = { wake: () => {}, idle: true };
    const { pipeline } = createContext(
      {},
      { store, registry, round, summaries, logger: pino({ level: 'silent' }) },
      () => [],
    );
    for (const [seq, more] of [{ block: { number: 1 } }, fields].entries()) {
      const ftl = { version: 1, point: 'tx.seen', seq, ...more } as const;
      pipeline.addRecords([{ id: String(seq), record: { '@timestamp': '2026-01-01T00:00:00Z', ftl } }]);
      round.begin();
      await round.request();
      expect(store.sequence).toEqual(range(0, seq + 1));
    }
    await pipeline.drain();
  });
});

describe('stopping', () => {
  it('flushes queued records and their checkpoint on stop', async () => {
    const round = new Round(5);
    const join = round.join.bind(round);
    let roundsWrite = true;
    round.join = (phase, step, everyMs) =>
      join(phase, (isAsked) => (phase !== 'write' || roundsWrite ? step(isAsked) : undefined), everyMs);
    rig.modules = { round };
    await rig.start();
    await rig.untilSequence(1000);
    roundsWrite = false;
    appendFileSync(rig.path('peer0.log'), ownLines(1000, 2000));
    await rig.until(() => rig.collector.status().queued === 1000);
    expect(rig.store.records.size).toBe(1000);
    await rig.collector.stop();
    expect(rig.store.sequence).toEqual(range(0, 2000));
    roundsWrite = true;
    await rig.start();
    await rig.collector.untilCaughtUp();
    expect(await rig.metric('ftl_collector_lines_total')).toBe(0);
  });
});

describe('several streams', () => {
  it('keeps the order of records within each stream', async () => {
    for (const stream of range(1, 5)) {
      writeFileSync(rig.path(`peer${stream}.log`), ownLines(stream * 1000, stream * 1000 + 1000));
    }
    await rig.start({ readBytes: 4096, batchRecords: 64 });
    const sequence = await rig.untilSequence(5000);
    for (const stream of range(0, 5)) {
      const own = sequence.filter((seq) => Math.floor(seq / 1000) === stream);
      expect(own).toEqual(range(stream * 1000, stream * 1000 + 1000));
    }
  });
});

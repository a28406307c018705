import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { StreamCheck } from '#trace/record/record.ts';
import { lumberjack } from '#test/kit/collector/lumberjackClient.ts';
import { chainedLines, eventsOf } from '#test/kit/collector/chainedLines.ts';
import { BeatsRig } from '#test/kit/collector/beatsRig.ts';
import { range } from '#test/kit/collector/collectorRig.ts';

/** Converts events as Filebeat's JSON parser does: the record's fields move to the top level, in a varying order. */
function takenApart(events: readonly object[]): object[] {
  return events.map((event) => {
    const { message, ...rest } = event as { message: string };
    const record = JSON.parse(message) as { ftl: object };
    const ftl = Object.fromEntries(Object.entries(record.ftl).toReversed());
    return { ...rest, ...record, ftl };
  });
}

let rig: BeatsRig;
beforeEach(() => {
  rig = new BeatsRig();
});
afterEach(() => rig.remove());

function checks(): { stage: string | undefined; check: StreamCheck | undefined }[] {
  return [...rig.store.records.values()]
    .filter(({ record }) => record.ftl.point === 'stream.check')
    .map(({ record }) => ({ stage: record.ftl.stage, check: record.ftl.check }));
}

describe('shipped record chains', () => {
  it('verifies chains whose parts arrive over several connections and are sent again', async () => {
    await rig.listen({ orderMs: 1e6 });
    const events = eventsOf(chainedLines(600));
    const clients = [await rig.connect(), await rig.connect(), await rig.connect()];
    const parts = range(0, 12).map((part) => events.slice(part * 50, part * 50 + 50));
    // Later parts first, on every connection.
    const order = [2, 1, 0, 5, 4, 3, 8, 7, 6, 11, 10, 9];
    for (const [index, part] of order.entries()) {
      clients[index % 3]!.write(lumberjack.batch(parts[part]!));
    }
    await Promise.all(clients.map((client) => client.until((acks) => acks.filter((ack) => ack === 50).length === 4)));
    await clients[1]!.send(events.slice(300));
    expect(rig.store.sequence).toEqual(range(0, 600));
    expect(checks()).toEqual([]);
  });

  it('detects a missing or altered line, as in a followed file', async () => {
    const client = await rig.connected();
    const lines = chainedLines(40);
    lines[30] = lines[30]!.replace('tx30', 'txX');
    lines.splice(10, 2);
    await client.send(eventsOf(lines));
    expect(checks()).toMatchObject([
      { stage: 'missing', check: { from: 10, to: 11 } },
      { stage: 'altered', check: { from: 30, to: 30, fault: 'hash' } },
    ]);
  });

  it.each([
    ['does not mark records that were checked', undefined, true, (events: object[]) => events],
    ['marks records as unchecked if the sender has parsed them', 'rewritten', true, takenApart],
    [
      'marks records as unchecked if their numbers and hashes were removed',
      'unchained',
      true,
      () => eventsOf(chainedLines(2).map((line) => line.replace(/,"stream":.*\}\}$/, '}}'))),
    ],
    ['marks records as unchecked if the check is off', 'disabled', false, (events: object[]) => events],
  ])('%s', async (_, reason, checkRecords, change) => {
    await rig.listen({}, { checkRecords });
    await (await rig.connect()).send(change(eventsOf(chainedLines(2))));
    expect([...rig.store.records.values()].map(({ record }) => record.ftl.unchecked)).toEqual([reason, reason]);
  });

  it('checks only the sequence numbers of records that the sender has parsed', async () => {
    const client = await rig.connected();
    const events = takenApart(eventsOf(chainedLines(40)));
    await client.send(events);
    await client.send(takenApart(eventsOf(chainedLines(40))).slice(20));
    expect(rig.store.sequence).toEqual(range(0, 40));
    expect(await rig.metric('ftl_collector_beats_events_repeated_total')).toBe(20);
    expect(checks()).toEqual([]);
    const lines = chainedLines(60).slice(40);
    const offset = Buffer.byteLength(`${chainedLines(40).join('\n')}\n`);
    const more = takenApart(eventsOf(lines.toSpliced(5, 3))) as { log: { offset: number } }[];
    for (const event of more) {
      event.log.offset += offset;
    }
    await client.send(more);
    expect(checks()).toMatchObject([{ stage: 'missing', check: { from: 45, to: 47 } }]);
  });
});

import { expect, it } from 'vitest';
import type { TraceSummary } from '#trace/trace.ts';
import { SUMMARY_EXAMPLE } from '../traces/examples.ts';
import { Audience, type Known, type Subject } from './audience.ts';
import { BatchEvents } from './events.ts';

const store = {
  traces: () => {
    throw new Error('asked the store');
  },
};
const soon = new Date(Date.now() + 60_000).toISOString();
const before = '2020-01-01T00:00:00.000000Z';

const trace = (traceId: string, fields: Partial<TraceSummary> = {}): TraceSummary => ({
  ...SUMMARY_EXAMPLE,
  traceId,
  startedAt: soon,
  ...fields,
});

/** Subscribes, and returns a function that lists the events, each with its trace or block. */
function listening(subject: Partial<Subject>) {
  const audience = new Audience({ traces: true, blocks: true, conditions: {}, ...subject }, store);
  let revision = 0;
  return async (traces: readonly TraceSummary[], known: Known = 'told') => {
    revision += 1;
    const blocks = [{ channel: 'mychannel', number: revision }];
    const text = (await audience.write({ revision, traces, blocks }, new BatchEvents(revision), known)).toString();
    expect(text.endsWith(`id: ${revision}\n\n`)).toBe(true);
    return Array.from(text.matchAll(/event: (.*)\ndata: (.*)/g), ([, name, data]) => {
      const { traceId, number } = JSON.parse(data ?? '') as { traceId?: string; number?: number };
      return `${name} ${traceId ?? number}`;
    });
  };
}

it('sends all traces and blocks when there is no filter', async () => {
  expect(await listening({})([trace('a'), trace('b')])).toEqual(['block 1', 'trace a', 'trace b']);
});

it('sends one unmatched event when a transaction stops matching the filter', async () => {
  const hear = listening({ blocks: false, conditions: { state: ['in_progress'] } });
  expect(await hear([trace('a', { state: 'in_progress' }), trace('b')])).toEqual(['trace a']);
  expect(await hear([trace('a'), trace('b')])).toEqual(['unmatched a']);
  expect(await hear([trace('a'), trace('b')])).toEqual([]);
});

it('sends unmatched events for transactions that started before the subscription', async () => {
  const hear = listening({ blocks: false, conditions: { state: ['in_progress'] } });
  expect(await hear([trace('a', { startedAt: before }), trace('b', { startedAt: null })])).toEqual([
    'unmatched a',
    'unmatched b',
  ]);
});

it('sends unmatched events to a resuming client, but not to one without prior state', async () => {
  const hear = listening({ blocks: false, conditions: { state: ['in_progress'] } });
  expect(await hear([trace('a')], 'anything')).toEqual(['unmatched a']);
  expect(await hear([trace('b', { startedAt: before })], 'nothing')).toEqual([]);
});

it('sends block events only for the requested channel', async () => {
  expect(await listening({ conditions: { channel: 'mychannel' } })([])).toEqual(['block 1']);
  expect(await listening({ conditions: { channel: 'other' } })([])).toEqual([]);
  expect(await listening({ traces: false })([trace('a')])).toEqual(['block 1']);
});

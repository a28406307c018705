import { expect, it } from 'vitest';
import type { FtlFields, TraceRecord } from './record.ts';
import { redactEarlierQuote, redactQuote } from './redactQuote.ts';
import { redactRecord } from './redactRecord.ts';

const recordWith = (fields: Partial<FtlFields>, more: object = {}): TraceRecord => ({
  '@timestamp': '2026-01-01T00:00:00.000000Z',
  ...more,
  ftl: { version: 1, point: 'validate.tx', ...fields },
});
const warning = (query: string) => `The query [${query}] caused the following warning: [No matching index found]`;

it('redacts messages, nested and unknown fields and attributes, and leaves the original unchanged', () => {
  const span = { trace_id: 'a', span_id: 'b', name: 'GET', kind: 'client', status: 'ok' } as const;
  const withSecret = (secret: string) =>
    recordWith(
      {
        error: `got password=${secret}`,
        txs: [{ id: 'a', reason: `got password=${secret}` }],
        span: { ...span, attributes: { 'session.token': secret, status: 200 } },
      },
      { message: `got password=${secret}`, 'error.stack_trace': [`at https://ann:${secret}@host`] },
    );
  const original = withSecret('hunter');
  expect(redactRecord(original)).toEqual(withSecret('(removed)'));
  expect(original).toEqual(withSecret('hunter'));
});

it('returns the same record if only its keys and names look like secrets', () => {
  const writes = [{ key: 'secret:7' }];
  const record = recordWith({ function: 'pin:set', rw_sets: [{ namespace: 'token', reads: [], writes }] });
  expect(redactRecord(record)).toBe(record);
});

it.each([
  [warning('{"selector":{"owner":"Zoe Smith"}}'), warning('{"selector":{"owner":"?"}}')],
  [warning('{"selector":{"secret":{"$gt":"a]"}}}'), warning('{"selector":{"secret":{"$gt":"?"}}}')],
  [warning('{"selector":{"owner":"Zoe…Smith"'), warning('?')],
  ['The query [{"selector":{"owner":"Zoe', 'The query [?'],
])("keeps only the shape of the query in CouchDB's warning %s", (text, redacted) => {
  expect([redactQuote(text), redactQuote(redacted), redactEarlierQuote(text)]).toEqual([redacted, redacted, redacted]);
});

it('removes the word after the cut in a long error, because the name of a secret may have been omitted', () => {
  const head = 'failed '.repeat(100);
  expect(redactQuote(`${head}…hunter was refused`)).toBe(`${head}…(removed) was refused`);
});

it('neither fails nor shows a secret if a field is nested very deeply', () => {
  const deep: unknown = JSON.parse(`${'['.repeat(20_000)}"password=hunter"${']'.repeat(20_000)}`);
  expect(JSON.stringify(redactRecord(recordWith({}, { deep })))).not.toContain('hunter');
});

it('keeps a very deeply nested field that has no secret', () => {
  const record = recordWith({}, { deep: JSON.parse(`${'['.repeat(20_000)}"plain"${']'.repeat(20_000)}`) });
  expect(redactRecord(record) === record).toBe(true);
});

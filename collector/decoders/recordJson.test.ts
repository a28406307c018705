import { describe, expect, it } from 'vitest';
import { parseRecordJson } from './recordJson.ts';

const listOf = (lastCode: string) =>
  JSON.stringify(
    Array.from({ length: 10 }, (_, at) => ({ id: `${at}`.repeat(64), code: at < 9 ? 'VALID' : lastCode })),
  );
const LIST = listOf('VALID');
const txsOf = (line: string) => (parseRecordJson(line) as { ftl: { txs: unknown } }).ftl.txs;

describe('the JSON of a record', () => {
  it('shares the list of transactions between the records of two peers', () => {
    expect(txsOf(`{"node":"a","ftl":{"txs":${LIST}}}`)).toBe(txsOf(`{"node":"b","ftl":{"txs":${LIST},"seq":1}}`));
  });

  it('keeps lists apart that differ only in the last code', () => {
    for (const list of [LIST, listOf('MVCC_READ_CONFLICT'), LIST]) {
      expect(txsOf(`{"ftl":{"txs":${list}}}`)).toEqual(JSON.parse(list));
    }
  });

  it.each([
    ['between other members', `{"ftl":{"a":1,"txs":${LIST},"b":[2]}}`],
    ['outside `ftl`', `{"txs":${LIST},"ftl":{"txs":[]}}`],
    ['in a record without `ftl`', `{"txs":${LIST}}`],
    ['replaced by a later member', `{"ftl":{"txs":${LIST},"txs":[]}}`],
    ['under a key with the same ending', `{"ftl":{"a\\"txs":${LIST}}}`],
    ['made of entries with a bracket in a string', `{"ftl":{"txs":${listOf(']')}}}`],
  ])('gives the same result as JSON.parse if the transaction list is %s', (_where, line) => {
    expect(JSON.stringify(parseRecordJson(line))).toBe(JSON.stringify(JSON.parse(line)));
  });

  it.each([
    ['is cut after the list', `{"ftl":{"txs":${LIST}`],
    ['has a fraction after the list', `{"ftl":{"txs":${LIST}.0}}`],
    ['has an invalid list', `{"ftl":{"txs":${LIST.replace('},{', '}{')}}}`],
  ])('throws if the line %s', (_fault, line) => {
    expect(() => parseRecordJson(line)).toThrow(SyntaxError);
  });
});

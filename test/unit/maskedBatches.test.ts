import { describe, expect, it } from 'vitest';
import { atOnce } from '#base/steps.ts';
import { contentValue, cutValue } from '#collector/contents/contentValue.ts';
import { Masking } from '#collector/contents/masking.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import { maskEarlierContents } from '#trace/contents/masks/earlierContents.ts';

const LIMIT = 8192;
const texts = (count: number) => Array.from({ length: count }, (_, n) => `x${n.toString(36).padStart(2, '0')}`);

/** What is shown of a written total, if 0.4.0 stored it beside this argument. */
function totalBeside(argument: object): string | undefined {
  const values = [{ total: 5137 }, argument].map((one) => contentValue(Buffer.from(JSON.stringify(one)), Infinity));
  const masking = atOnce(Masking.of(['salary'], values, []));
  const [value, ...given] = values.map((one) => cutValue(atOnce(masking.apply(one)), LIMIT));
  const contents = { writes: [{ namespace: 'hr', key: 'batch', value: value! }], arguments: given };
  const record: TraceRecord = {
    '@timestamp': '2026-11-02T09:00:00.000000Z',
    ftl: { version: 1, point: CONTENTS_POINT, chaincode: 'hr', contents },
  };
  return maskEarlierContents(record, ['salary']).ftl.contents?.writes[0]?.value?.text;
}

describe('contents that 0.4.0 stored under a mask', () => {
  it.each([
    ['one list', { salary: texts(257) }],
    ['one object', { salary: Object.fromEntries(texts(257).entries()) }],
    ['two lists', [{ salary: texts(257).slice(0, 100) }, { salary: texts(257).slice(100) }]],
    ['the end that was cut off', { pad: 'x'.repeat(LIMIT), staff: texts(257).map((salary) => ({ salary })) }],
  ])('hide the fields of a batch whose masked values are in %s', (_, argument) => {
    expect(totalBeside(argument)).toBe('{"total":"***"}');
  });

  it('show the fields if too few bytes are missing for a batch', () => {
    expect(totalBeside({ salary: texts(250) })).toBe('{"total":5137}');
    expect(totalBeside({ pad: 'x'.repeat(2 * LIMIT) })).toBe('{"total":5137}');
  });
});

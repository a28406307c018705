import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Question } from '#ledger/questions/question.ts';
import { type FactWrite, REPLACED } from '#ledger/tables/ledgerFacts.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import { startOf } from '../ledgerIndex/indexDatabase.ts';
import { sourceId } from './sourceExtent.ts';
import { TableEngine } from './tableEngine.ts';

const PLACE = { channel: 'mychannel', chaincode: 'basic' };
const SOURCE = { ...PLACE, type: 'writes' } as const;
const RECORDS = { ...PLACE, of: 'records', name: 'order' } as const;
const VERSIONS = { ...RECORDS, of: 'versions' } as const;
const SUM = { as: 'all', total: 'sum', column: 'price' } as const;
const QUESTIONS: readonly Question[] = [
  { from: RECORDS, where: [{ column: 'price', is: 'above', value: 1 }] },
  { from: RECORDS, totals: [SUM, { as: 'n', total: 'count' }] },
  { from: RECORDS, totals: [{ ...SUM, total: 'max' }] },
  { from: RECORDS, groupBy: [{ column: 'price' }] },
  { from: VERSIONS, totals: [SUM] },
  { from: VERSIONS, totals: [{ as: 'replaced', total: 'count', column: 'version.until' }] },
];

const priced = (price: unknown) => contentValue({ price, item: 'tea' });
const VALUE = fc.oneof(
  { weight: 12, arbitrary: fc.constantFrom(0, 1, 2.5, -2.5, 70).map(priced) },
  { weight: 3, arbitrary: fc.constant(null) },
  fc.constantFrom(priced('n/a'), { ...priced('***'), masked: ['price'] }, contentValue({ price: 3, note: 'x' })),
);
const STEP = fc.record({
  key: fc.integer({ min: 1, max: 4 }),
  value: VALUE,
  lag: fc.constantFrom(0, 0, 0, 2),
  omissions: fc.constantFrom<Omission[]>([], [], [{ kind: 'blocks', count: 1 }]),
});

it('equals the whole answer after each block, whatever was kept before', () => {
  const property = fc.property(fc.array(STEP, { minLength: 12, maxLength: 12 }), (steps) => {
    const engine = new TableEngine();
    const first = [1, 2, 3].map((key) => ({ key, value: priced(key), lag: 0, omissions: [] }));
    for (const [n, { key, value, lag, omissions }] of [...first, ...steps].entries()) {
      const place = startOf(n + 1) + 1;
      const json = value && JSON.stringify(value);
      const write: FactWrite = [place, String.raw`\u0000order\u0000${key}\u0000`, json, REPLACED.previous, key];
      engine.add(sourceId(SOURCE), {
        transactions: [[place, `tx${n}`, '2024-01-01T00:00:00Z', 'Org1MSP/ann', 'Put', 0, null]],
        writes: [write],
        end: place,
      });
      const extents = [{ ...SOURCE, block: n + 1 - lag, omissions }];
      for (const question of QUESTIONS) {
        const whole = engine.db.limited(() => engine.answer(extents, question, { limit: 1, offset: 0 }));
        const { columns: _columns, other: _other, ...expected } = whole;
        expect(engine.db.limited(() => engine.summarise(extents, question))).toEqual({
          ...expected,
          rows: question === QUESTIONS[0] ? [] : whole.rows,
        });
      }
    }
  });
  fc.assert(property, { numRuns: 15 });
});

import * as fc from 'fast-check';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { readCase } from '#server/cases/readCase.ts';
import { MVCC } from '#store/conformance/keyBlocks.ts';
import type { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { UserStore } from '#store/traceStore.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { MadeLedger, type MadeTx, madeValue } from './madeLedger.ts';

/** Each is a part of another, or differs only in its case. */
export const CASE_IDS = ['trade-1', 'trade-12', 'Trade-1', 'subtrade-1', 'trade-1-a', '贸易 1'] as const;

type Use = (id: string) => MadeTx;

/** The ways in which a transaction contains a value exactly. */
const EXACT: Readonly<Record<string, Use>> = {
  key: (id) => ({ writes: { [id]: 'x' } }),
  deletion: (id) => ({ writes: { [id]: null } }),
  read: (id) => ({ writes: { other: 'x' }, reads: [id] }),
  attribute: (id) => ({ writes: { [compositeKey('bill', ['x', id])]: 'x' } }),
  prefix: (id) => ({ writes: { [`LC_${id}`]: 'x', [`v2:${id}`]: 'x' } }),
  value: (id) => ({ writes: { other: id } }),
  field: (id) => ({ writes: { other: { terms: { id } } } }),
  element: (id) => ({ writes: { other: { ids: ['x', id] } } }),
  member: (id) => ({ writes: { other: { [id]: true } } }),
  keyInValue: (id) => ({ writes: { other: { owner: `\0bill\0${id}\0` } } }),
  nestedJson: (id) => ({ writes: { other: { json: JSON.stringify({ id }) } } }),
  event: (id) => ({ writes: {}, event: ['Done', { id }] }),
};
const INEXACT: Readonly<Record<string, Use>> = {
  sentence: (id) => ({ writes: { other: { note: `about ${id}` } } }),
  longerKey: (id) => ({ writes: { [`${id}0`]: 'x' } }),
  masked: () => ({ writes: { other: { ...madeValue({ id: MASK }), masked: ['id'] } } }),
};
const USES = { ...EXACT, ...INEXACT };

const drawn = fc.record({
  id: fc.constantFrom(...CASE_IDS),
  use: fc.constantFrom(...Object.keys(USES)),
  code: fc.constantFrom('VALID', 'VALID', MVCC),
  msp: fc.constantFrom('Org1MSP', 'Org2MSP'),
});
/** Blocks of transactions that each use one value in one way. */
export const CASE_LEDGER = fc.array(fc.array(drawn, { minLength: 1, maxLength: 6 }), { minLength: 4, maxLength: 10 });
export type CaseLedger = typeof CASE_LEDGER extends fc.Arbitrary<infer T> ? T : never;

export function caseRecords(blocks: CaseLedger) {
  const made = new MadeLedger();
  return blocks.flatMap((own) =>
    made.next(...own.map(({ id, use, code, msp }) => Object.assign(USES[use]!(id), { code, msp }))),
  );
}

/** The steps of a value or an organisation, by a scan of what was drawn. It shares no rule with the product. */
export const scannedSteps = (blocks: CaseLedger, value: string, onlyMsp?: string) =>
  blocks.flatMap((own, before) =>
    own.flatMap(({ id, use, code, msp }, txIndex) =>
      ((id === value && use in EXACT) || msp === value) && msp === (onlyMsp ?? msp)
        ? { block: before + 1, txIndex, code }
        : [],
    ),
  );

export const caseSource = (store: UserStore, indexes: LedgerIndexes) => ({
  store,
  contents: new ContentsAccess({ name: 'Ann', contents: true }, null, () => indexes),
});

/** Reads a whole file in small pages. */
export async function foundSteps(store: UserStore, indexes: LedgerIndexes, value: string) {
  const read = (cursor?: string) => readCase(caseSource(store, indexes), { value, limit: 4, cursor });
  let page = await read();
  const { total, omissions } = page;
  const items = [...page.items];
  while (page.next !== null) {
    page = await read(page.next);
    items.push(...page.items);
  }
  return { total, omissions, steps: items.map(({ block, txIndex, code }) => ({ block, txIndex, code })) };
}

import { expect, it } from 'vitest';
import { compositeKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { StateEntry } from '../tables/ledgerReader.ts';
import { findRelated, type SearchedChaincode } from './findRelated.ts';

/** Null is a deleted record, and a text is a plain value. */
type Records = Record<string, object | string | null>;

function chaincodeOf(chaincode: string, records: Records, marks: Partial<ContentValue> = {}): SearchedChaincode {
  const entryOf = (key: string): StateEntry | null | undefined => {
    const given = Object.hasOwn(records, key) ? records[key] : undefined;
    if (given === null || given === undefined) {
      return given;
    }
    const [form, text] =
      typeof given === 'string' ? (['text', given] as const) : (['json', JSON.stringify(given)] as const);
    return { key, value: { form, text, size: text.length, ...marks }, txId: '', block: 1, time: '', creator: null };
  };
  async function* state() {
    yield await Promise.resolve(Object.keys(records).flatMap((key) => entryOf(key) ?? []));
  }
  return {
    channel: 'one',
    chaincode,
    ledger: { state, entry: (_, key) => entryOf(key), lastEntry: (_, key) => entryOf(key) ?? undefined },
  };
}

const find = (key: string, chaincodes: SearchedChaincode[], each = Infinity) =>
  findRelated(chaincodes, { key, block: Infinity, rows: 5, limits: { each, all: Infinity } });

async function linesOf(key: string, records: Records): Promise<string[]> {
  const { groups } = await find(key, [chaincodeOf('app', records)]);
  return groups.map(
    ({ relation, own, other, rows, mayBeChance }) =>
      `${relation} ${own}=${other} ${rows.map((row) => row.key + (row.isDeleted ? ' (deleted)' : '')).join(' ')}${mayBeChance ? ' ?' : ''}`,
  );
}

it('finds names in fields, lists and the names of members, but not within longer texts', async () => {
  const records = {
    'lot-1': { id: 'lot-1', farm: 'F7', from: 'lot-0' },
    'lot-0': null,
    'lot-12': { id: 'lot-12', farm: 'F8', note: 'like lot-1' },
    'farm:F7': { town: 'Bern' },
    'box-a': { items: [{ lot: 'lot-1' }, { lot: 'lot-1' }] },
    'mix-a': { shares: { 'lot-1': 5 } },
  };
  expect(await linesOf('lot-1', records)).toEqual([
    'names farm=key farm:F7',
    'names from=key lot-0 (deleted)',
    'namedBy key=items.lot box-a',
    'namedBy key=shares.* mix-a',
  ]);
});

it('marks or leaves out numbers and status words that equal a key', async () => {
  const records = {
    'order-1': { quantity: 2, size: 7, status: 'OPEN', farm_id: 3 },
    'order-2': { quantity: 1 },
    Farmer_3: { name: 'Ann' },
    'bill-1': { orderNo: 1 },
    '7': { colour: 'red' },
    OPEN: { description: 'not paid yet' },
  };
  expect((await linesOf('order-1', records)).toSorted()).toEqual([
    'namedBy key=orderNo bill-1',
    'names farm_id=key Farmer_3',
    'names size=key 7 ?',
    'names status=key OPEN ?',
  ]);
});

it.each([
  ['orderId', 'certain'],
  ['orderid', 'certain'],
  ['parent_order_no', 'certain'],
  ['orderIDs', 'certain'],
  ['ORDER_REF', 'certain'],
  ['orders', 'certain'],
  ['orderSize', 'chance'],
  ['ordersSent', 'chance'],
  ['gpsCoordinates', 'none'],
  ['recordCount', 'none'],
])('takes a small number in the field %s for a link to ORD-5: %s', async (field, link) => {
  const line = `namedBy key=${field} note-a`;
  expect(await linesOf('ORD-5', { 'ORD-5': { buyer: 'Ann' }, 'note-a': { [field]: 5 } })).toEqual(
    { certain: [line], chance: [`${line} ?`], none: [] }[link],
  );
});

it('spells the ID of a record like a key if it is a whole composite key', async () => {
  const key = compositeKey('pack', ['Aspirin', 'S1']);
  const records = { [key]: {}, box: { pack: '\0pack\0Aspirin\0S1\0' } };
  expect(await find(key, [chaincodeOf('app', records)])).toMatchObject({ id: key });
});

it('connects by a part of a key only if the part singles out a record', async () => {
  const [first, second] = ['S1', 'S2'].map((serial) => compositeKey('pack', ['Aspirin', serial]));
  const records = { [first!]: {}, [second!]: {}, ad: { product: 'Aspirin' }, test: { serial: 'S1' } };
  expect(await linesOf(first!, records)).toEqual(['shares key.2=serial test']);
});

it('says where it stopped, and still finds the whole keys that the record has', async () => {
  const records = { a1: { next: 'z9' }, b2: { of: 'a1' }, c3: { of: 'a1' }, z9: { size: 'L' } };
  const { groups, stopped } = await find('a1', [chaincodeOf('app', records)], 2);
  expect(groups.flatMap(({ rows }) => rows.map(({ key }) => key))).toEqual(['z9', 'b2']);
  expect(stopped).toMatchObject([{ chaincode: 'app' }]);
});

it('takes a mask for no value, and counts the records that it may hide', async () => {
  const masked = chaincodeOf('bills', { b1: { order: 'a1', sum: '***' }, b2: { sum: '***' } }, { masked: ['sum'] });
  const { groups, omissions } = await find('a1', [chaincodeOf('app', { a1: {} }), masked]);
  expect(groups).toMatchObject([{ chaincode: 'bills', columns: ['sum'], rows: [{ cells: [{ isUnknown: true }] }] }]);
  expect(omissions).toEqual([{ kind: 'masked', count: 2 }]);
});

it('takes the last part of a key, or a part that the record declares, for its ID', async () => {
  const records = {
    USER_farmer_F4: { name: 'Ann' },
    H2_DOCTOR_D3_2027: { doctorId: 'D3', hospitalId: 'H2' },
    'lot-1': { collector: 'F4', checkedBy: 'D3', hospital: 'H2' },
  };
  expect(await linesOf('USER_farmer_F4', records)).toEqual(['namedBy key=collector lot-1']);
  expect(await linesOf('H2_DOCTOR_D3_2027', records)).toEqual(['namedBy key=checkedBy lot-1']);
  expect(await linesOf('lot-1', records)).toEqual([
    'names collector=key USER_farmer_F4',
    'names checkedBy=key H2_DOCTOR_D3_2027',
  ]);
  expect(await find('USER_farmer_F4', [chaincodeOf('app', records)])).toMatchObject({ id: 'F4' });
});

it('does not say that a record is named by the ID of another one', async () => {
  const records = { 'patient:P1': { name: 'Ann' }, 'reward:P1': { points: 5 }, 'policy-7': { patientId: 'P1' } };
  expect(await linesOf('policy-7', records)).toEqual([
    'names patientId=key patient:P1',
    'shares patientId=key reward:P1',
  ]);
  expect(await linesOf('reward:P1', records)).toContain('shares key=patientId policy-7');
  expect(await linesOf('patient:P1', records)).toContain('namedBy key=patientId policy-7');
});

it('lists a record once, with its name and all its connections', async () => {
  const user = { a: 1, b: 2, c: 3, d: 4, name: 'Ann' };
  const records = {
    'lot-1': { maker: 'user-1', owner: 'user-2', payer: 'user-2', steps: ['step-1'] },
    'user-1': user,
    'user-2': user,
    'step-1': { lot: 'lot-1' },
  };
  expect((await find('lot-1', [chaincodeOf('app', records)])).groups).toMatchObject([
    {
      count: 2,
      columns: expect.arrayContaining(['name']),
      rows: [{ connections: [{ own: 'maker' }] }, { connections: [{ own: 'owner' }, { own: 'payer' }] }],
    },
    { count: 1, rows: [{ key: 'step-1', connections: [{ relation: 'namedBy' }, { relation: 'names' }] }] },
  ]);
});

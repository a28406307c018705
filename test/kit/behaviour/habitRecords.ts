import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { at, P1, peer, record, stored, txIdOf } from '#store/conformance/exampleRecords.ts';
import { contentsRecord } from '#trace/contents/contentsRecord.ts';
import type { StoredRecord } from '#trace/record/record.ts';

export const ADMIN = 'Org1MSP/Admin@org1.example.com';
export const TRADER = 'Org2MSP/Trader@org2.example.com';

export interface Done {
  readonly by: string;
  /** Milliseconds after the start of the examples, which is at noon. */
  readonly ms: number;
  readonly name: string;
  readonly key: string;
  /** The block that wrote the version of the key that the transaction read. */
  readonly read?: number;
  /** Null deletes the key. */
  readonly value: number | null;
  readonly code?: string;
}

export const idOfBlock = (number: number): string => txIdOf(number.toString(16).padStart(8, '0'));

/** A block with one transaction, and its contents. */
export function doneRecords(number: number, { by, ms, name, key, read, value, code = 'VALID' }: Done): StoredRecord[] {
  const [channel, txId, chaincode, [msp = '', commonName = '']] = ['trade', idOfBlock(number), 'basic', by.split('/')];
  const block = { channel, ms, source: 'block', block: { number } } as const;
  const text = JSON.stringify({ Price: value });
  const written = {
    namespace: chaincode,
    key,
    value: value === null ? null : { form: 'json' as const, text, size: text.length },
  };
  return [
    record({ ...block, point: 'block.header', txs: [{ id: txId, type: 'ENDORSER_TRANSACTION', code }] }),
    record({
      ...block,
      point: 'block.tx',
      tx_id: txId,
      tx_index: 0,
      tx_type: 'ENDORSER_TRANSACTION',
      client_time: at(ms),
      chaincode,
      function: name,
      code,
      sender: { kind: 'client', id: by, msp, name: commonName },
      endorsers: [peer(P1)],
      rw_sets: [
        {
          namespace: chaincode,
          reads: read === undefined ? [] : [{ key, version: `${read}:0` }],
          writes: [{ key, ...(value === null && { is_delete: true }) }],
        },
      ],
    }),
    stored(
      contentsRecord({ channel, txId, block: number, txIndex: 0, chaincode, msp, time: at(ms), writes: [written] }),
    ),
  ];
}

/** On each of 18 days the administrator creates two assets, and the trader updates them. */
export const HABITS: readonly Done[] = Array.from({ length: 36 }, (_, n): Done[] => {
  const [ms, key] = [Math.floor(n / 2) * DAY_MS + (n % 2) * HOUR_MS, `asset${n}`];
  return [
    { by: ADMIN, ms, name: 'CreateAsset', key, value: 100 + n },
    { by: TRADER, ms: ms + 10 * MINUTE_MS, name: 'UpdateAsset', key, read: 2 * n, value: 200 + n },
  ];
}).flat();

/** Then the administrator transfers an asset and deletes it at night, and the trader asks for a fortune and fails. */
export const SURPRISES: readonly Done[] = [
  { by: ADMIN, ms: 18 * DAY_MS, name: 'TransferAsset', key: 'asset0', read: 1, value: 200 },
  { by: TRADER, ms: 18 * DAY_MS + MINUTE_MS, name: 'UpdateAsset', key: 'asset1', read: 3, value: 987_654 },
  {
    by: TRADER,
    ms: 18 * DAY_MS + HOUR_MS,
    name: 'UpdateAsset',
    key: 'asset1',
    read: 3,
    value: 201,
    code: 'MVCC_READ_CONFLICT',
  },
  { by: ADMIN, ms: 18 * DAY_MS + 15 * HOUR_MS, name: 'DeleteAsset', key: 'asset0', read: 72, value: null },
];

export const recordsOfAll = (all: readonly Done[], firstBlock = 0): StoredRecord[] =>
  all.flatMap((done, n) => doneRecords(firstBlock + n, done));

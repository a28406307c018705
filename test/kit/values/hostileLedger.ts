import { peer } from '@hyperledger/fabric-protos';
import { MAX_KEY_LENGTH } from '#trace/search/fields.ts';
import { BATCH_CHAINCODE, BATCH_CHANNEL, type BatchCall } from '../blocks/batchBlocks.ts';
import { LOTS, lotKey, partKey, type Value } from './hostileValues.ts';

const lot = (amount: number): string => JSON.stringify({ owner: 'ann', status: 'NEW', amount, lots: [] });

const lots = (amount: number) => Array.from({ length: LOTS }, (_, n) => ({ key: lotKey(n), value: lot(amount) }));

function eventOf(name: string, payload: Value): Uint8Array {
  const event = new peer.ChaincodeEvent();
  event.setEventName(name);
  event.setPayload(Buffer.from(payload));
  return event.serializeBinary();
}

/**
 * Creates lots and makes one of two others. Then it creates a record, with its value as an argument and an event too, rewrites the record
 * while it reduces the lots, and deletes a key beside it as a move would.
 */
export function hostileCalls(key: string, [first, second]: readonly Value[]): BatchCall[] {
  const parts = Array.from({ length: LOTS }, (_, n) => ({ key: partKey(n), value: lot(1) }));
  const blend = { key: 'blend-1', value: JSON.stringify({ owner: 'ann', amount: 2, lots: [lotKey(0), lotKey(1)] }) };
  const [event, balance] = [
    String(first).includes('"ids"') ? 'TransferBatch' : 'Transfer',
    ['', 'account~tokenId~sender', 'bob', '1', 'ann', ''].join('\0'),
  ];
  return [
    { writes: [...lots(100), ...parts] },
    { writes: [...lots(99).slice(0, 2), blend] },
    {
      writes: [
        { key, value: first! },
        { key: balance, value: '1' },
      ],
      args: ['put', first!],
      event: eventOf(event, first!),
    },
    { writes: [{ key, value: second! }, ...lots(93), { key: partKey(0), value: null }] },
  ].map((call, n) => Object.assign(call, { time: new Date(Date.UTC(2026, 0, 1, n)) }));
}

const MAPPINGS = [
  { holdings: { account: 'value.owner', amount: 'value.amount' } },
  { transfers: [{ function: 'put', from: 'arg1.from', to: 'event.to', asset: 'arg1.currency', amount: 'arg1.value' }] },
];

const ofChaincode = (path: string, query: Record<string, string> = {}) =>
  `${path}?${new URLSearchParams({ channel: BATCH_CHANNEL, chaincode: BATCH_CHAINCODE, ...query }).toString()}`;

/** A request for each way in which the API reads values. */
export function valueRequests(key: string, txId: string): string[] {
  return [
    ofChaincode('lineage', { key: 'blend-1' }),
    ofChaincode('lineage', { key }),
    ofChaincode('lineage/recall.csv', { key: lotKey(3) }),
    ofChaincode('state', { kind: 'auto', q: 'ann OR AMOUNT>0', sort: 'owner' }),
    ofChaincode('state', { groupBy: 'owner', sum: 'amount', q: 'amount>0' }),
    ofChaincode('state', { groupBy: 'owner,lots.status', sum: 'lots.amount' }),
    ofChaincode('state.csv'),
    ofChaincode('state/changes', { q: 'amount>5 OR absent:1 OR elapsed>1 OR field:lots', fold: 'true' }),
    ofChaincode('state/changes', { groupBy: 'owner,field', sum: 'amount' }),
    ofChaincode('state/changes', { groupBy: 'f2.f1', sum: 'difference' }),
    ofChaincode('state/changes/summary'),
    ofChaincode('state/life-cycle', { field: 'status' }),
    // The API refuses a longer key at once, which is a stated limit and not a failure.
    ...(key.length > MAX_KEY_LENGTH ? [] : [ofChaincode('keys/history.csv', { key })]),
    ofChaincode('sums', { groupBy: 'owner', sum: 'amount', q: 'amount>0' }),
    ofChaincode('sums.csv', { groupBy: 'owner,lots.status', sum: 'lots.amount' }),
    ofChaincode('traces.csv', { column: 'lots', q: 'owner:ann OR "lot"' }),
    ofChaincode('events.csv'),
    ofChaincode('mappings'),
    ...MAPPINGS.map((rules) => ofChaincode('mappings/preview', { rules: JSON.stringify(rules) })),
    'assets',
    `traces/${txId}/contents`,
    `hash-uses?hash=${'1'.repeat(64)}`,
    'case?value=1',
    'traces?q=1&matches=true',
    'unusual?organization=Org1MSP&from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z',
    'rules/preview?search=amount>0&sum=amount&moreThan=1&within=1h',
    `rules/preview?changes=${BATCH_CHAINCODE}&search=difference<0 amount>0`,
  ].map((path) => `/api/v1/${path}`);
}

import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import {
  CHANNEL,
  CLIENT,
  type ExampleNode,
  hex,
  networkFacts,
  P01,
  P11,
  stored,
  T0,
} from '#test/kit/trace/exampleNetwork.ts';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Incident } from '../basics/incident.ts';
import { isoOf } from '../signals/time.ts';
import { readMissingChaincodes } from './missingChaincodes.ts';

const MISSING = "chaincode definition for 'catalog' exists, but chaincode is not installed";
const at = (second: number) => isoOf(T0 / 1000 + second * 1000);

/** A valid transaction. With an error, `P11` refused it first. */
function call(second: number, called: string, endorser: ExampleNode, error?: string): StoredRecord[] {
  const [chaincode, name] = called.split('.') as [string, string];
  const [us, type, code] = [T0 + second * 1e6, 'ENDORSER_TRANSACTION', 'VALID'];
  const [tx, block] = [{ channel: CHANNEL, tx_id: hex(`${second}`), chaincode }, { number: second }];
  const content = {
    function: name,
    tx_index: 0,
    tx_type: type,
    code,
    client_time: at(second),
    sender: CLIENT,
    endorsers: [endorser.full],
  };
  const refusal = { point: 'endorse.response', source: 'log', receiver: P11.full, status: 500 } as const;
  return [
    stored(us, null, { point: 'block.header', channel: CHANNEL, block, txs: [{ id: tx.tx_id, type, code }] }),
    stored(us, null, { ...tx, ...content, point: 'block.tx', block }),
    ...(error === undefined ? [] : [stored(us, P11, { ...tx, ...refusal, error })]),
  ];
}

const REFUSED = call(10, 'lots.Add', P01, MISSING);

async function missingIn(records: readonly StoredRecord[], now = 60, incidents: readonly Incident[] = []) {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await store.append([...networkFacts(), ...records]);
  await settle(store);
  const report = { at: at(now), isLive: true, incidents };
  return readMissingChaincodes(store, { nodes: await store.nodes(), report });
}

test.for<[string, StoredRecord[]]>([
  ['nothing follows', []],
  ['it had run the chaincode before', call(5, 'catalog.Get', P11)],
  ['another peer runs the chaincode', call(20, 'catalog.Get', P01)],
  ['it runs another function of the calling chaincode', call(20, 'lots.Move', P11)],
  ['it later refuses a call for another reason', call(20, 'lots.Move', P01, 'no such lot')],
])('names the peer and the called chaincode if %s', async ([, more]) => {
  expect(await missingIn([...REFUSED, ...more])).toMatchObject([{ peer: P11.id, chaincode: 'catalog', at: at(10) }]);
});

test.for<[string, Parameters<typeof missingIn>]>([
  ['the peer has endorsed the function since', [[...REFUSED, ...call(20, 'lots.Add', P11)]]],
  ['the peer has run the chaincode since', [[...REFUSED, ...call(20, 'catalog.Get', P11)]]],
  ['the refusal is over five minutes old', [REFUSED, 311]],
  [
    'only a chaincode claims it',
    [call(10, 'lots.Add', P01, `chaincode response 500, INVOKE_CHAINCODE failed: transaction ID: 1: ${MISSING}`)],
  ],
  [
    'an incident covers it',
    [REFUSED, 60, [exampleIncident('a', { kind: 'chaincode_unavailable', from: at(5), to: at(30) })]],
  ],
])('names no missing chaincode if %s', async ([, input]) => {
  expect(await missingIn(...input)).toEqual([]);
});

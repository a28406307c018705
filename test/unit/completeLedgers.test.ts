import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { common, peer } from '@hyperledger/fabric-protos';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { importAll } from '#collector/importAll.ts';
import { lsccCall } from '#test/kit/blocks/lsccTransactions.ts';
import {
  BlockMaker,
  definitionWrites,
  type NamespaceWrites,
  readWriteSet,
  signedTransaction,
  type TransactionParts,
} from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

// A ledger that was imported completely gives exact answers, whatever else it contains besides the calls of an application.

const [ORG, ORDERERS] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('OrdererMSP', 'orderer')];
const CODES = peer.TxValidationCode;
const JUNK = Uint8Array.of(0xff, 0xff, 0xff);
const START = Date.now();

type Entry = readonly [envelope: Uint8Array, code: number];

const call = (parts: Partial<TransactionParts>, code: number = CODES.VALID): Entry => [
  signedTransaction({
    channelId: 'grain',
    creator: ORG.node,
    endorsers: [ORG.node],
    chaincode: 'sacks',
    results: readWriteSet([]),
    time: new Date(START),
    ...parts,
  }),
  code,
];
const sack = (key: string, namespace = 'sacks'): NamespaceWrites => ({
  namespace,
  writes: [{ key, value: JSON.stringify({ ID: key, Owner: 'Ann', Weight: 5 }) }],
});
const put = (key: string, code?: number) => call({ results: readWriteSet([sack(key)]) }, code);
const legacy = (action: string, init: NamespaceWrites[], code?: number) =>
  call(lsccCall(action, { name: 'sacks', init }), code);
const twice = put('twice');

const ODDITIES: Readonly<Record<string, readonly Entry[]>> = {
  'a legacy deployment and upgrade whose Init writes': [
    legacy('deploy', [sack('first')]),
    legacy('upgrade', [sack('second')]),
  ],
  'a legacy deployment without writes, and an invalid one': [
    legacy('deploy', []),
    legacy('deploy', [sack('first')], CODES.MVCC_READ_CONFLICT),
  ],
  'a definition, and the mark of its initialisation': [
    call({
      chaincode: '_lifecycle',
      results: readWriteSet([definitionWrites({ name: 'sacks', policy: new Uint8Array() })]),
    }),
    call({
      results: readWriteSet([{ namespace: 'sacks', writes: [{ key: '\0\u{10ffff}initialized', value: '1.0' }] }]),
    }),
  ],
  'calls that write no public value': [
    call({}),
    call({ results: readWriteSet([{ namespace: 'sacks', collections: [{ name: 'prices', keys: ['one'] }] }]) }),
    call({ chaincode: 'qscc' }),
  ],
  'a call through another chaincode': [call({ chaincode: 'mill', results: readWriteSet([sack('milled')]) })],
  'invalid transactions and a duplicate': [
    put('late', CODES.MVCC_READ_CONFLICT),
    twice,
    [twice[0], CODES.DUPLICATE_TXID],
  ],
  'transactions that cannot be decoded': [
    [JUNK, CODES.INVALID_OTHER_REASON],
    call({ instead: { transaction: JUNK } }, CODES.BAD_PAYLOAD),
    call({ results: JUNK }, CODES.BAD_RWSET),
    call({ type: common.HeaderType.MESSAGE }, CODES.UNKNOWN_TX_TYPE),
  ],
};

const SACKS = 'channel=grain&chaincode=sacks';
const QUESTIONS = [
  'events',
  'events?q=since:1d',
  'events?q=event:Filled',
  'sums?sum=Weight',
  'sums?groupBy=arg1',
  'sums?groupBy=version',
  'sums?groupBy=code,event',
  'sums?groupBy=day&sum=write.Weight',
  'sums?groupBy=function&q=Owner:Ann',
  `hash-uses?hash=${'ab'.repeat(32)}`,
  ...['state', 'state/changes', 'state/changes/summary', 'state/life-cycle'].map((path) => `${path}?${SACKS}`),
  ...['overview', 'transfers', 'holders'].map((path) => `assets/${path}?${SACKS}`),
  'state/chaincodes',
  'assets',
  `lineage?${SACKS}&key=one`,
  `keys/history?${SACKS}&key=one`,
  'report?quotes=true',
];

/** The report also says in sentences what its list "Worth a look" leaves out. These reasons are true, and do not doubt the ledger. */
const OTHER_REASONS = [
  'No rule is defined',
  'The register of expected participants is empty',
  'FTL recognises no payments in it',
  'is not compared with its own history',
];

function doubtOf(gap: string | { kind: string }): string[] {
  if (typeof gap !== 'string') {
    return [gap.kind];
  }
  return OTHER_REASONS.some((reason) => gap.includes(reason)) ? [] : [gap];
}

function blockOf(maker: BlockMaker, entries: readonly Entry[]): Uint8Array {
  const block = common.Block.deserializeBinary(maker.next(entries.map(([envelope]) => envelope)));
  const metadata = block.getMetadata()!;
  const codes = Uint8Array.from(entries, ([, code]) => code);
  metadata.setMetadataList(metadata.getMetadataList_asU8().with(common.BlockMetadataIndex.TRANSACTIONS_FILTER, codes));
  return block.serializeBinary();
}

/** The kinds of omissions and gaps anywhere in each answer that has some. */
async function doubtsAbout(folder: string, chaincodes: readonly string[], questions = QUESTIONS) {
  const server = await testServer({ authorize: () => ({ name: 'Ann', contents: true }) }, []);
  onTestFinished(() => server.stop());
  const { store } = server;
  await importAll(
    { paths: [folder], contents: { chaincodes } },
    { store, logger: pino({ level: 'silent' }), registry: new Registry() },
  );
  await server.add([]);
  const doubts: Record<string, string[]> = {};
  for (const question of questions) {
    const response = await server.get(`/api/v1/${question}`);
    const text = await response.text();
    expect(response.status, `${question}: ${text}`).toBe(200);
    JSON.parse(text, (name, value: unknown) => {
      const found = (name === 'omissions' || name === 'gaps') && Array.isArray(value) ? value.flatMap(doubtOf) : [];
      if (found.length > 0) {
        (doubts[question] ??= []).push(...found);
      }
      return value;
    });
  }
  return doubts;
}

function ledgerWith(entries: readonly Entry[]): string {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const maker = new BlockMaker(ORDERERS.node);
  const genesis: Entry = [genesisEnvelope('grain', channelConfig([ORG], ORDERERS)), CODES.VALID];
  for (const [number, own] of [[genesis], [put('one')], entries, [put('two')]].entries()) {
    writeFileSync(join(folder.path, `${number}.block`), blockOf(maker, own));
  }
  return folder.path;
}

test.each(Object.entries(ODDITIES))('has no doubts about a whole ledger with %s', async (_, entries) => {
  expect(await doubtsAbout(ledgerWith(entries), ['*'])).toEqual({});
});

test('has no doubts about the events of the reported ledger', async () => {
  const folder = vectorPath('tracker-reports', 'events-after-legacy-deployment', 'blocks');
  expect(await doubtsAbout(folder, ['*'], ['events', 'sums?groupBy=arg1'])).toEqual({});
});

test('still misses the call of an application whose contents were not collected', async () => {
  const folder = ledgerWith(ODDITIES['a call through another chaincode']!);
  const questions = ['events', 'sums?groupBy=arg1', `hash-uses?hash=${'ab'.repeat(32)}`];
  expect(await doubtsAbout(folder, ['sacks'], questions)).toEqual(
    Object.fromEntries(questions.map((one) => [one, ['contents']])),
  );
});

test('has no doubts about the file of a party if transactions cannot be decoded', async () => {
  const ledger = ledgerWith(ODDITIES['transactions that cannot be decoded']!);
  expect(await doubtsAbout(ledger, ['*'], ['case?value=Org1MSP'])).toEqual({});
});

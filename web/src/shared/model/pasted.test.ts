import { expect, test } from 'vitest';
import { parseQuery } from './parseQuery.ts';
import { shortTxId } from './names.ts';
import { onlyShortId, type Pasted, readPasted, shortIdText } from './pasted.ts';

const ID = 'be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7';
const OTHER = '7558df0d56b8ebd1a809753ece0982bb1f4f656fe7b02d3a04c5e21e0c535251';

/** Returns only the meanings that the text has. */
const meanings = (text: string): Partial<Pasted> =>
  Object.fromEntries(Object.entries(readPasted(text)).filter(([, found]) => found !== null && found.length > 0));

test.each([ID, ` ${ID}\n`, `"${ID}"`, `“${ID}”`, `'${ID}',`, `0x${ID}`, ID.toUpperCase(), `[${ID}]`, `(${ID}).`])(
  'reads %s as a transaction ID or a block hash',
  (text) => {
    expect(meanings(text)).toEqual({ txIds: [ID], blockHash: ID });
  },
);

test.each([
  `${ID.slice(0, 32)}\n${ID.slice(32)}`,
  `${ID.slice(0, 20)} ${ID.slice(20)}`,
  `${ID.slice(0, 8)}\u200b${ID.slice(8)}`,
  ID.replaceAll(/[0-9a-f]/g, (sign) => String.fromCodePoint((sign.codePointAt(0) ?? 0) + 0xfee0)),
])('recognises a wrapped or full-width ID: %s', (text) => {
  expect(meanings(text)).toEqual({ txIds: [ID], blockHash: ID });
});

test('does not treat a value labelled as an ID as a hash', () => {
  expect(meanings(`tx:${ID.toUpperCase()}`)).toEqual({ txIds: [ID] });
  expect(meanings(`tx:${ID} channel:a`)).toEqual({});
});

test('finds a transaction by the shortened ID that pages show', () => {
  for (const text of [shortTxId(ID), 'be8ab01d...4ff7', '0xBE8AB01D…4FF7']) {
    const [short] = readPasted(text).shortIds;
    expect(short).toEqual({ start: 'be8ab01d', end: '4ff7' });
    expect(parseQuery(shortIdText(short ?? { start: '', end: '' })).filter).toEqual({
      txId: ['be8ab01d'],
      text: '4ff7',
    });
  }
  expect(parseQuery(shortIdText({ start: 'be8a', end: '4ff7' })).filter).toEqual({ txId: ['be8a'], text: '4ff7' });
});

test.each(['[be8ab01d]', 'be8ab01d...', 'be8ab01d…', '"BE8AB01D"', '[mychannel][be8ab01d]', 'txID=be8ab01d'])(
  '%s finds the transactions whose IDs have that prefix',
  (text) => {
    const short = { start: 'be8ab01d', end: '' };
    expect(meanings(text)).toEqual({ shortIds: [short] });
    expect(onlyShortId(text, readPasted(text))).toEqual(short);
    expect(onlyShortId(`${text} basic`, readPasted(`${text} basic`))).toBeNull();
  },
);

test('finds IDs within a single word', () => {
  expect(meanings(`txID=${ID}`)).toEqual({ txIds: [ID] });
  expect(meanings(`${ID},${OTHER}`)).toEqual({ txIds: [ID, OTHER] });
});

test.each([
  ['12', 12],
  ['block 12', 12],
  ['Block #12', 12],
  ['#12', 12],
  ['区块 12', 12],
  ['第１２个区块', 12],
  ['1,234', 1234],
  ['block 1 234 567', 1_234_567],
])('reads %s as a block', (text, number) => {
  expect(meanings(text)).toEqual({ blocks: [{ channel: null, number }] });
});

test.each(['mychannel 12', 'mychannel/12', 'mychannel:12', 'mychannel block 12'])(
  'reads %s as a block of a channel',
  (text) => {
    expect(meanings(text)).toEqual({ blocks: [{ channel: 'mychannel', number: 12 }] });
  },
);

test('reads a hash in Base64 as a block hash', () => {
  const hash = Buffer.from(ID, 'hex').toString('base64');
  expect(meanings(hash)).toEqual({ blockHash: ID });
  expect(meanings(hash.replace('=', ''))).toEqual({ blockHash: ID });
  expect(meanings(ID.slice(0, 43))).toEqual({ idStart: ID.slice(0, 43) });
});

test.each<readonly [string, Partial<Pasted>]>([
  [
    `2026-11-21 00:20:43.026 UTC 0042 INFO [endorser] callChaincode -> finished chaincode: basic duration: 2ms channel=mychannel txID=${ID.slice(0, 8)}`,
    { shortIds: [{ start: 'be8ab01d', end: '' }] },
  ],
  [
    `2026-11-21 00:20:43.026 UTC 0042 DEBU [endorser] ProcessProposal -> [mychannel][be8ab01d] Entry`,
    { shortIds: [{ start: 'be8ab01d', end: '' }] },
  ],
  [
    `[mychannel] Committed block [12] with 1 transaction(s) in 20ms commitHash=[${OTHER}]`,
    { blocks: [{ channel: 'mychannel', number: 12 }] },
  ],
  [
    'Writing block [4] (Raft index: 6) to ledger channel=mychannel node=1',
    { blocks: [{ channel: 'mychannel', number: 4 }] },
  ],
  [
    `Error: transaction ${ID} failed to commit with status code 11 (MVCC_READ_CONFLICT)`,
    { txIds: [ID], codes: ['MVCC_READ_CONFLICT'] },
  ],
  [`{"txID": "${ID}", "next": "${OTHER}"}`, { txIds: [ID, OTHER] }],
  [
    `Error: endorsement failure during invoke, response: status:500 message:"asset7 does not exist" txid:"${ID}"`,
    { txIds: [ID] },
  ],
  ['[mychannel] Could not read block 1,234 of the ledger', { blocks: [{ channel: 'mychannel', number: 1234 }] }],
  ['read block 1,2', {}],
])('extracts the IDs, blocks and codes from the log line %s', (line, expected) => {
  expect(meanings(line)).toEqual(expected);
});

test.each([
  '',
  '   ',
  'channel:mychannel be8ab01d',
  'CreateAsset',
  'peer0.org1.example.com',
  'asset1',
  'some words',
  `${ID}0`,
  '"" "',
  '…',
])('recognises nothing in the pasted text %j', (text) => {
  expect(meanings(text)).toEqual({});
});

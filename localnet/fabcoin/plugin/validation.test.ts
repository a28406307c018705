import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Height } from '#fabric/state/height.ts';
import { BANKS, type CoinLedger, coinLedger, type Draft, draftOf, envelopeOf } from '#test/kit/fabcoin/coinLedger.ts';
import { signaturePolicyBytes } from '#test/kit/channel/signedChannel.ts';
import { codesOf, org1, org2, stranger } from '#test/unit/commitNetwork.ts';
import { type Coin, coinKey, encodeCoin } from '../chaincode/rules.ts';
import { mintRequest, signRequest, spendRequest, type UnsignedRequest } from '../wallet/requests.ts';
import { Wallet } from '../wallet/wallet.ts';

const [alice, bob] = [Wallet.generate(), Wallet.generate()];
const MAX = Number.MAX_SAFE_INTEGER;
const coin = (amount: number, { owner }: Pick<Wallet, 'owner'> = bob, label = 'USD'): Coin => ({
  amount,
  owner,
  label,
});

let ledger: CoinLedger;
const versions = new Map<string, Height>();
const draft = (request: UnsignedRequest, by?: Parameters<typeof draftOf>[2]) =>
  draftOf(request, (key) => versions.get(key) ?? null, by);
const mintOf = (...outputs: Coin[]) => mintRequest(BANKS.slice(0, 2), outputs);
const commit = (...drafts: Draft[]) => ledger.block(...drafts.map(envelopeOf));
const resigned = (one: Draft, request: UnsignedRequest, scope: object): Partial<Draft> => ({
  parts: { ...one.parts, args: signRequest(request, { ...one.scope, ...scope }) },
});

async function minted(...outputs: Coin[]): Promise<string[]> {
  const mint = draft(mintOf(...outputs));
  const block = await commit(mint);
  expect(codesOf(block)).toEqual(['VALID']);
  const keys = outputs.map((_, index) => coinKey(mint.scope.txId, index));
  keys.forEach((key) => versions.set(key, { block: block.number, tx: 0 }));
  return keys;
}

async function refusalOf(one: Draft): Promise<string | null | undefined> {
  const block = await commit(one);
  expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE']);
  return block.transactions[0]?.reason;
}

beforeAll(async () => {
  ledger = await coinLedger();
});
afterAll(() => ledger[Symbol.asyncDispose]());

describe('a mint of Fabcoin', () => {
  it('accepts a mint signed by two of three banks, but not by one bank, by one bank twice, or by a non-bank', async () => {
    const [first, second, third] = BANKS;
    const sets = [[first, third], [second, third], [first], [first, first], [first, stranger.client]];
    const block = await commit(...sets.map((banks) => draft(mintRequest(banks, [coin(1)]))));
    expect(block.transactions.map(({ reason }) => reason?.split(':')[0])).toEqual([
      undefined,
      undefined,
      'the central banks have not signed the mint',
      'an input is listed twice',
      'the central banks have not signed the mint',
    ]);
  });

  it('refuses a mint that another client replays with the same nonce and signatures', async () => {
    const original = draft(mintOf(coin(5)));
    const copy = draft(mintOf(coin(5)), { creator: org2.client, nonce: original.parts.nonce! });
    copy.parts = { ...copy.parts, args: original.parts.args! };
    expect(await refusalOf(copy)).toMatch(/^the central banks have not signed/);
    expect(codesOf(await commit(original, original))).toEqual(['VALID', 'DUPLICATE_TXID']);
  });

  it('refuses a mint on a channel without the policy for banks', async () => {
    await using without = await coinLedger(null);
    const block = await without.block(envelopeOf(draft(mintOf(coin(1)))));
    expect(block.transactions[0]?.reason).toContain('lacks the policy /Channel/Application/FabcoinBanks');
  });

  it('refuses a mint with a bank identity that cannot be decoded', async () => {
    const request = { ...mintOf(coin(1)), inputs: ['AAAA', 'Cg=='] };
    expect(await refusalOf(draft(request))).toMatch(/^the central banks have not signed/);
  });
});

describe('a spend of Fabcoin', () => {
  it('merges the coins of two owners if both sign', async () => {
    const inputs = await minted(coin(MAX, alice), coin(MAX, bob));
    const request = spendRequest(alice, inputs, [coin(MAX), coin(MAX - 1), coin(1)]);
    expect(await refusalOf(draft(request))).toBe(`the owner of coin ${inputs[1]} has not signed this transaction`);
    const both = draft({ ...request, signers: [alice, bob] });
    expect(codesOf(await commit(both))).toEqual(['VALID']);
    const coins = await ledger.coins();
    expect(inputs.filter((key) => coins.has(key))).toEqual([]);
    expect(coins.get(coinKey(both.scope.txId, 1))).toEqual(coin(MAX - 1));
  });

  it('gives MVCC_READ_CONFLICT if the same block or an earlier one has spent the coin', async () => {
    const inputs = await minted(coin(5, alice));
    const spend = () => draft(spendRequest(alice, inputs, [coin(5)]));
    expect(codesOf(await commit(spend(), spend()))).toEqual(['VALID', 'MVCC_READ_CONFLICT']);
    expect(codesOf(await commit(spend()))).toEqual(['MVCC_READ_CONFLICT']);
  });

  it('gives MVCC_READ_CONFLICT for a coin of the same block, even if the endorser guessed its version', async () => {
    const mint = draft(mintOf(coin(5, alice)));
    const key = coinKey(mint.scope.txId, 0);
    versions.set(key, { block: ledger.maker.number, tx: 0 });
    const theft = draft(spendRequest(bob, [key], [coin(500)]));
    expect(codesOf(await commit(mint, theft))).toEqual(['VALID', 'MVCC_READ_CONFLICT']);
  });

  it('refuses to spend a coin that never existed and was read as absent', async () => {
    const request = spendRequest(alice, [coinKey('0'.repeat(64), 0)], [coin(5)]);
    expect(await refusalOf(draft(request))).toMatch(/^the read set lacks a version/);
  });

  it('refuses to spend a coin whose owner is not a point on the curve', async () => {
    const inputs = await minted(coin(5, { owner: `02${'f'.repeat(64)}` }));
    expect(await refusalOf(draft(spendRequest(alice, inputs, [coin(5)])))).toMatch(/has not signed/);
  });

  it('refuses a spend whose sums differ by less than floating-point precision', async () => {
    const inputs = await minted(coin(MAX, alice), coin(1, alice));
    expect(MAX + 1).toBe(MAX + 2);
    expect(await refusalOf(draft(spendRequest(alice, inputs, [coin(MAX), coin(2)])))).toMatch(/^the inputs add up/);
  });

  it.each([
    ['more than the input', [coin(6)], /inputs add up to 5, but the outputs to 6/],
    ['less than the input', [coin(4)], /inputs add up to 5, but the outputs to 4/],
    ['a negative output', [coin(6), coin(-1)], /amount must be/],
    ['a fraction', [coin(4.5), coin(0.5)], /amount must be/],
    ['another label', [coin(5, bob, 'EUR')], /different labels: USD, EUR/],
    ['no output', [], /1 to 50 outputs/],
  ])('refuses a spend with %s', async (_, outputs, reason) => {
    expect(await refusalOf(draft(spendRequest(alice, await minted(coin(5, alice)), outputs)))).toMatch(reason);
  });

  const policy = signaturePolicyBytes("OR('Org1MSP.peer')");
  const forgeries: [string, (one: Draft, request: UnsignedRequest) => Partial<Draft>, RegExp][] = [
    ['keeps the input', ({ writes }) => ({ writes: writes.slice(1) }), /write set lacks/],
    ['omits the output', ({ writes }) => ({ writes: writes.slice(0, 1) }), /write set lacks/],
    ['omits the read', () => ({ reads: [] }), /read set lacks/],
    ['writes a key twice', ({ writes }) => ({ writes: [...writes, writes[0]!] }), /does not follow/],
    [
      'adds a coin',
      ({ writes }) => ({ writes: [...writes, { key: 'x', value: encodeCoin(coin(1)) }] }),
      /does not follow/,
    ],
    [
      'changes the owner',
      ({ writes }) => ({ writes: [writes[0]!, { ...writes[1]!, value: encodeCoin(coin(5, alice)) }] }),
      /does not follow/,
    ],
    ['sets a policy of a key', ({ writes }) => ({ more: { policies: [{ key: writes[1]!.key, policy }] } }), /metadata/],
    ['writes private data', () => ({ more: { collections: [{ name: 'c', keys: ['k'] }] } }), /private data/],
    ['calls another chaincode', ({ parts }) => ({ parts: { ...parts, chaincode: 'other' } }), /another chaincode/],
    ['has no endorsement of a peer', ({ parts }) => ({ parts: { ...parts, endorsers: [org1.client] } }), /Org1MSP/],
    [
      'has a damaged proposal',
      ({ parts }) => ({ parts: { ...parts, instead: { proposal: Uint8Array.of(10, 99) } } }),
      /cannot be decoded/,
    ],
    ['has no arguments', ({ parts }) => ({ parts: { ...parts, args: [] } }), /only the functions/],
    [
      'has a request that is not JSON',
      ({ parts }) => ({ parts: { ...parts, args: ['spend', '{'] } }),
      /not valid JSON/,
    ],
    ['was signed for another channel', (one, request) => resigned(one, request, { channel: 'c' }), /has not signed/],
    [
      'was signed for another chaincode',
      (one, request) => resigned(one, request, { chaincode: 'c' }),
      /has not signed/,
    ],
  ];
  it.each(forgeries)('refuses a transaction that %s', async (_, forge, reason) => {
    const request = spendRequest(alice, await minted(coin(5, alice)), [coin(5)]);
    const honest = draft(request);
    expect(await refusalOf({ ...honest, ...forge(honest, request) })).toMatch(reason);
  });
});

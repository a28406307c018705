import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Height } from '#fabric/state/height.ts';
import { BANKS, coinLedger, type Draft, draftOf, envelopeOf, FABCOIN } from '#test/kit/fabcoin/coinLedger.ts';
import { org2, stranger } from '#test/unit/commitNetwork.ts';
import { type Coin, coinKey, decodeRequest, encodeCoin, Refusal } from '../chaincode/rules.ts';
import { mintRequest, type UnsignedRequest } from '../wallet/requests.ts';
import { Wallet } from '../wallet/wallet.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';

const RUNS = simulationRuns(40);
const WALLETS = [Wallet.generate(), Wallet.generate()] as const;
const THIEF = Wallet.generate();
const LABELS = ['USD', 'EUR'] as const;
const MAX = Number.MAX_SAFE_INTEGER;
const LOOT: Coin = { amount: 7, owner: THIEF.owner, label: 'USD' };

/** A coin that some transaction has tried to create, and that may be spent by now. */
interface Seen extends Coin {
  readonly key: string;
  readonly version: Height;
}

const changed = (request: UnsignedRequest, change: (first: Coin) => Partial<Coin>[]): UnsignedRequest => {
  const [first = LOOT, ...others] = request.outputs;
  return { ...request, outputs: [...change(first).map((part) => Object.assign({}, first, part)), ...others] };
};

/** The ways in which a client can corrupt a request before it is signed. */
const REQUEST_FAULTS = {
  inflate: (one) => changed(one, ({ amount }) => [{ amount: amount + 1 }]),
  burn: (one) => changed(one, ({ amount }) => [{ amount: amount - 1 }]),
  negative: (one) => changed(one, () => [{}, { amount: 5 }, { amount: -5 }]),
  // These amounts add up to 2^64.
  overflow: (one) => changed(one, () => [{}, { amount: 2 ** 63 }, { amount: 2 ** 63 }]),
  // A small amount that floating-point addition loses in a large sum.
  crumb: (one) => ({ ...one, outputs: [...one.outputs, { ...(one.outputs[0] ?? LOOT), amount: 1 }] }),
  mixLabels: (one) => changed(one, ({ label }) => [{ label: label === 'USD' ? 'EUR' : 'USD' }]),
  relabel: (one) => ({ ...one, outputs: one.outputs.map((coin) => Object.assign({}, coin, { label: 'GOLD' })) }),
  repeatInputs: ({ kind, inputs, outputs, signers }) => ({
    kind,
    inputs: [...inputs, ...inputs],
    outputs: [...outputs, ...outputs],
    signers: [...signers, ...signers],
  }),
  oneInput: (one) => ({ ...one, inputs: one.inputs.slice(0, 1), signers: one.signers.slice(0, 1) }),
  wrongSigner: (one) => ({ ...one, signers: one.signers.map(() => THIEF) }),
  falseBanks: (one) => mintRequest([stranger.client, stranger.other], one.outputs),
  otherKind: (one) => ({ ...one, kind: one.kind === 'mint' ? 'spend' : 'mint' }),
} satisfies Record<string, (request: UnsignedRequest) => UnsignedRequest>;

/** The ways in which an endorser can corrupt the result. `victim` is the key of any coin. */
const RESULT_FAULTS = {
  addCoin: ({ writes, scope }) => ({ writes: [...writes, { key: coinKey(scope.txId, 9), value: encodeCoin(LOOT) }] }),
  overwrite: ({ writes }, victim) => ({ writes: [...writes, { key: victim, value: encodeCoin(LOOT) }] }),
  destroy: ({ writes }, victim) => ({ writes: [...writes, { key: victim, value: null }] }),
  keepInputs: ({ writes }) => ({ writes: writes.filter(({ value }) => value !== null) }),
  dropOutput: ({ writes }) => ({ writes: writes.slice(0, -1) }),
  forgeValues: ({ writes }) => ({
    writes: writes.map(({ key, value }) => ({ key, value: value && encodeCoin(LOOT) })),
  }),
  moveOutputs: ({ writes }, victim) => ({
    writes: writes.map(({ key, value }) => ({ key: value ? victim : key, value })),
  }),
  writeTwice: ({ writes }) => ({ writes: [...writes, ...writes] }),
  dropReads: () => ({ reads: [] }),
  readAbsent: ({ reads }) => ({ reads: reads.map(({ key }) => ({ key, version: null })) }),
  otherChaincode: ({ parts }) => ({ parts: { ...parts, chaincode: 'other' } }),
  onlyOtherChaincode: ({ parts }, victim) => ({
    parts: { ...parts, chaincode: 'other', args: ['put'] },
    writes: [{ key: victim, value: encodeCoin(LOOT) }],
  }),
} satisfies Record<string, (draft: Draft, victim: string) => Partial<Draft>>;

const rarely = <Name extends string>(faults: Record<Name, unknown>) =>
  fc.oneof(
    { arbitrary: fc.constant<Name[]>([]), weight: 5 },
    { arbitrary: fc.subarray(Object.keys(faults) as Name[], { minLength: 1, maxLength: 2 }), weight: 2 },
  );

const STEP = fc.record({
  kind: fc.constantFrom('mint', 'mint', 'spend', 'spend', 'spend', 'replay', 'resubmit'),
  amounts: fc.array(fc.constantFrom(1, 2, 100, MAX - 1, MAX), { minLength: 1, maxLength: 3 }),
  label: fc.constantFrom(...LABELS),
  owner: fc.constantFrom(...WALLETS.map(({ owner }) => owner)),
  picks: fc.array(fc.nat(20), { minLength: 1, maxLength: 2 }),
  requestFaults: rarely(REQUEST_FAULTS),
  resultFaults: rarely(RESULT_FAULTS),
});
type Step = typeof STEP extends fc.Arbitrary<infer T> ? T : never;

interface Attempt {
  readonly request: UnsignedRequest;
  readonly draft: Draft;
  /** Whether the request's signatures were made for this transaction. */
  readonly isSigned: boolean;
  readonly isHonest: boolean;
}

function attemptOf(step: Step, seen: readonly Seen[], earlier: readonly Attempt[]): Attempt {
  const { kind, amounts, label, owner, picks, requestFaults, resultFaults } = step;
  const versionOf = (key: string) => seen.find((coin) => coin.key === key)?.version ?? null;
  const original = earlier[picks[0]! % earlier.length];
  if (kind === 'resubmit' && original !== undefined) {
    return { ...original, isHonest: false };
  }
  if (kind === 'replay' && original?.isSigned === true) {
    const draft = draftOf(original.request, versionOf, { creator: org2.client, nonce: original.draft.parts.nonce! });
    draft.parts = { ...draft.parts, args: original.draft.parts.args! };
    return { request: original.request, draft, isSigned: false, isHonest: false };
  }
  const inputs = [...new Set(picks.flatMap((pick) => seen[pick % seen.length] ?? []))];
  const honest: UnsignedRequest =
    kind === 'spend' && inputs.length > 0
      ? {
          kind,
          inputs: inputs.map(({ key }) => key),
          outputs: inputs.map(({ amount }) => ({ amount, owner, label: inputs[0]!.label })),
          signers: inputs.map((coin) => WALLETS.find((wallet) => wallet.owner === coin.owner) ?? THIEF),
        }
      : mintRequest(
          BANKS.slice(0, 2),
          amounts.map((amount) => ({ amount, owner, label })),
        );
  const request = requestFaults.reduce((one, fault) => REQUEST_FAULTS[fault](one), honest);
  const draft = draftOf(request, versionOf);
  resultFaults.forEach((fault) => Object.assign(draft, RESULT_FAULTS[fault](draft, seen.at(-1)?.key ?? 'none')));
  return { request, draft, isSigned: true, isHonest: requestFaults.length + resultFaults.length === 0 };
}

function sumsOf(coins: Iterable<Coin>): Record<string, bigint> {
  const sums: Record<string, bigint> = {};
  for (const { label, amount } of coins) {
    sums[label] = (sums[label] ?? 0n) + BigInt(amount);
  }
  return sums;
}

const isMintOfBanks = ({ request, isSigned }: Attempt): boolean =>
  isSigned && request.kind === 'mint' && BANKS.filter((bank) => request.signers.includes(bank)).length >= 2;

it("lets no sequence of requests, honest or not, change the supply of a currency except through the banks' mints", async () => {
  await using ledger = await coinLedger();
  const outcomes = new Set<string>();
  const blocks = fc.array(fc.array(STEP, { minLength: 2, maxLength: 6 }), { minLength: 3, maxLength: 5 });
  const property = fc.asyncProperty(blocks, async (sequence) => {
    const seen: Seen[] = [];
    const attempts: Attempt[] = [];
    let before = await ledger.coins();
    for (const steps of sequence) {
      for (const [tx, step] of steps.entries()) {
        const attempt = attemptOf(step, seen, attempts);
        attempts.push(attempt);
        // An endorser can guess the version of a coin that the same block creates.
        const version = { block: ledger.maker.number, tx };
        const keyOf = (index: number) => coinKey(attempt.draft.scope.txId, index);
        seen.push(
          ...attempt.request.outputs.slice(0, 2).map((coin, n) => Object.assign({ key: keyOf(n), version }, coin)),
        );
      }
      const own = attempts.slice(-steps.length);
      const { transactions } = await ledger.block(...own.map(({ draft }) => envelopeOf(draft)));
      // Count only Fabcoin's transactions. A transaction of the other chaincode is valid if it writes no coin, but is not a request.
      const valid = own.filter(
        ({ draft }, tx) => transactions[tx]?.codeName === 'VALID' && draft.parts.chaincode === FABCOIN,
      );
      const after = await ledger.coins();
      const minted = valid.filter(isMintOfBanks).flatMap(({ request }) => request.outputs);
      expect(sumsOf(after.values())).toEqual(sumsOf([...before.values(), ...minted]));

      const signedAway = (key: string, { owner }: Coin) =>
        valid.some(({ request: { inputs, signers }, isSigned }) => {
          return isSigned && (signers[inputs.indexOf(key)] as Wallet | undefined)?.owner === owner;
        });
      const taken = [...before].filter(([key, coin]) => after.get(key)?.owner !== coin.owner && !signedAway(key, coin));
      expect(taken).toEqual([]);
      expect(own.filter((one) => one.isHonest && isMintOfBanks(one) && !valid.includes(one))).toEqual([]);
      own.forEach(({ request }, tx) => outcomes.add(`${request.kind} ${transactions[tx]?.codeName}`));
      before = after;
    }
  });
  await fc.assert(property, { numRuns: RUNS });
  // Check that there are also valid outcomes, because a plugin that refused everything would keep the supply constant too.
  expect([...outcomes]).toEqual(
    expect.arrayContaining([
      'mint VALID',
      'mint DUPLICATE_TXID',
      'mint ENDORSEMENT_POLICY_FAILURE',
      'spend VALID',
      'spend MVCC_READ_CONFLICT',
      'spend ENDORSEMENT_POLICY_FAILURE',
    ]),
  );
});

it('refuses a request with any JSON in its fields, instead of failing and stopping the channel', () => {
  const field = fc.oneof(fc.jsonValue(), fc.array(fc.jsonValue()), fc.constant(['AAAA']));
  const text = fc.oneof(
    fc.string(),
    fc.json(),
    fc.record({ inputs: field, outputs: field, signatures: field }).map((request) => JSON.stringify(request)),
  );
  fc.assert(
    fc.property(fc.constantFrom('mint', 'spend'), text, (kind, request) => {
      expect(() => decodeRequest(kind, request)).toThrow(Refusal);
    }),
  );
});

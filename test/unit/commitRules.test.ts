import { common, peer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { policyReference } from '#fabric/policy/applicationPolicy.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { readWriteSet, signedEnvelope, signedTransaction } from '../kit/blocks/signedBlocks.ts';
import { channelConfig, signaturePolicyBytes } from '../kit/channel/signedChannel.ts';
import {
  BOTH,
  CHANNEL,
  codesOf,
  define,
  EITHER,
  MAJORITY,
  org1,
  org2,
  orderers,
  ownChannel,
  policyText as policyOf,
  put,
  stranger,
  transaction,
} from './commitNetwork.ts';

const duplicateNamespace = (): Uint8Array => {
  const one = readWriteSet([put('a')]);
  return Buffer.concat([one, readWriteSet([put('b')])]);
};

const view = (bytes: Uint8Array): BlockView => BlockView.fromBytes(bytes);

function event(chaincode: string): Uint8Array {
  const message = new peer.ChaincodeEvent();
  message.setChaincodeId(chaincode);
  message.setEventName('made');
  return message.serializeBinary();
}

function ofType(
  type: number,
  data = new Uint8Array(8),
  header = headerOf(org1.client.identity, Uint8Array.of(1)),
): Uint8Array {
  const channelHeader = new common.ChannelHeader();
  channelHeader.setType(type);
  channelHeader.setChannelId(CHANNEL);
  return signedEnvelope(channelHeader.serializeBinary(), header, data, org1.client);
}

function headerOf(creator: Uint8Array, nonce: Uint8Array): Uint8Array {
  const header = new common.SignatureHeader();
  header.setCreator(creator);
  header.setNonce(nonce);
  return header.serializeBinary();
}

function altered(envelope: Uint8Array, change: (message: common.Envelope) => void): Uint8Array {
  const message = common.Envelope.deserializeBinary(envelope);
  change(message);
  return message.serializeBinary();
}

/** A chaincode action without the chaincode's name. */
function nameless(): Uint8Array {
  const action = new peer.ChaincodeAction();
  action.setResults(readWriteSet([put('a')]));
  return action.serializeBinary();
}

const NOTHING = new Uint8Array(0);
const UNREADABLE = Uint8Array.of(255);

/** One case for each rule, with the expected validation code and the text that the reason must contain. */
const cases: readonly (readonly [what: string, code: string, reason: RegExp | null, make: () => Uint8Array])[] = [
  ['nothing wrong', 'VALID', null, () => transaction([put('a')])],
  [
    'endorsed by one of two',
    'ENDORSEMENT_POLICY_FAILURE',
    /MAJORITY/,
    () => transaction([put('a')], { endorsers: [org1.node] }),
  ],
  [
    'one endorser twice',
    'ENDORSEMENT_POLICY_FAILURE',
    /more than once/,
    () => transaction([put('a')], { endorsers: [org1.node, org1.node] }),
  ],
  [
    'two endorsers of one organisation',
    'ENDORSEMENT_POLICY_FAILURE',
    /MAJORITY/,
    () => transaction([put('a')], { endorsers: [org1.node, org1.other] }),
  ],
  [
    'endorsed by clients',
    'ENDORSEMENT_POLICY_FAILURE',
    /MAJORITY/,
    () => transaction([put('a')], { endorsers: [org1.client, org2.client] }),
  ],
  [
    'endorsed by a stranger',
    'ENDORSEMENT_POLICY_FAILURE',
    /rejected endorsements/,
    () => transaction([put('a')], { endorsers: [org1.node, stranger.node] }),
  ],
  ['endorsed by nobody', 'ENDORSEMENT_POLICY_FAILURE', /MAJORITY/, () => transaction([put('a')], { endorsers: [] })],
  [
    'writes nothing, endorsed by one',
    'ENDORSEMENT_POLICY_FAILURE',
    /MAJORITY/,
    () => transaction([], { endorsers: [org1.node] }),
  ],
  [
    'chaincode that is not defined',
    'INVALID_CHAINCODE',
    /not defined/,
    () => transaction([put('a', 'v', 'other')], { chaincode: 'other' }),
  ],
  [
    'writes to a namespace that is not defined',
    'INVALID_CHAINCODE',
    /nowhere is not defined/,
    () => transaction([put('a'), put('a', 'v', 'nowhere')]),
  ],
  [
    'writes to a system namespace',
    'INVALID_CHAINCODE',
    /lscc is not defined/,
    () => transaction([put('a'), put('basic', 'v', 'lscc')]),
  ],
  [
    'another chaincode ran than was asked for',
    'INVALID_CHAINCODE',
    /from other/,
    () => transaction([put('a')], { ranChaincode: 'other' }),
  ],
  ['no chaincode version', 'INVALID_CHAINCODE', /version/, () => transaction([put('a')], { version: '' })],
  ['no chaincode name', 'INVALID_CHAINCODE', /empty chaincode name/, () => transaction([put('a')], { chaincode: '' })],
  [
    'an event of another chaincode',
    'INVALID_OTHER_REASON',
    /event/,
    () => transaction([put('a')], { event: event('other') }),
  ],
  [
    'an event that is none',
    'INVALID_OTHER_REASON',
    /ChaincodeEvent/,
    () => transaction([put('a')], { event: Uint8Array.of(255) }),
  ],
  ['its own event', 'VALID', null, () => transaction([put('a')], { event: event('basic') })],
  [
    'a namespace twice',
    'ILLEGAL_WRITESET',
    /duplicate namespace/,
    () => transaction([], { results: duplicateNamespace() }),
  ],
  [
    'a read-write set that is none',
    'BAD_RWSET',
    /rwset/,
    () => transaction([], { results: Uint8Array.of(0x12, 0x40, 1) }),
  ],
  // Fabric, txvalidator/v20/plugindispatcher/dispatcher.go, `Dispatch`, and protoutil `GetActionFromEnvelope`.
  [
    'a header extension that is none',
    'BAD_HEADER_EXTENSION',
    /ChaincodeHeaderExtension/,
    () => transaction([put('a')], { instead: { headerExtension: UNREADABLE } }),
  ],
  [
    'no chaincode in the header extension',
    'INVALID_OTHER_REASON',
    /header extension/,
    () => transaction([put('a')], { instead: { headerExtension: NOTHING } }),
  ],
  [
    'an answer without results',
    'BAD_RESPONSE_PAYLOAD',
    /no chaincode action/,
    () => transaction([put('a')], { instead: { chaincodeAction: NOTHING } }),
  ],
  [
    'results that are none',
    'BAD_RESPONSE_PAYLOAD',
    /ChaincodeAction/,
    () => transaction([put('a')], { instead: { chaincodeAction: UNREADABLE } }),
  ],
  [
    'results of no chaincode',
    'INVALID_OTHER_REASON',
    /no chaincode ID in the chaincode action/,
    () => transaction([put('a')], { instead: { chaincodeAction: nameless() } }),
  ],
  // Fabric, core/common/validation/msgvalidation.go.
  [
    'no proposal, which the answer fits',
    'INVALID_ENDORSER_TRANSACTION',
    /no chaincode proposal payload/,
    () => transaction([put('a')], { instead: { proposal: NOTHING } }),
  ],
  [
    'a transaction that is none',
    'INVALID_ENDORSER_TRANSACTION',
    /Transaction/,
    () => transaction([put('a')], { instead: { transaction: UNREADABLE } }),
  ],
  [
    'no creator',
    'BAD_COMMON_HEADER',
    /no creator in the signature header/,
    () => ofType(common.HeaderType.ENDORSER_TRANSACTION, NOTHING, headerOf(NOTHING, Uint8Array.of(1))),
  ],
  ['made for no channel', 'BAD_CREATOR_SIGNATURE', /without name/, () => transaction([put('a')], { channelId: '' })],
  ['two actions', 'INVALID_ENDORSER_TRANSACTION', /2 actions/, () => transaction([put('a')], { actions: 2 })],
  ['no action', 'INVALID_ENDORSER_TRANSACTION', /0 actions/, () => transaction([put('a')], { actions: 0 })],
  [
    'an answer to another proposal',
    'INVALID_ENDORSER_TRANSACTION',
    /proposal hash does not match/,
    () => transaction([put('a')], { proposalHash: new Uint8Array(32) }),
  ],
  [
    'no nonce in the header of the action',
    'INVALID_ENDORSER_TRANSACTION',
    /no nonce in the action/,
    () => transaction([put('a')], { actionHeader: headerOf(org1.client.identity, new Uint8Array(0)) }),
  ],
  [
    'no creator in the header of the action',
    'INVALID_ENDORSER_TRANSACTION',
    /no creator in the action/,
    () => transaction([put('a')], { actionHeader: headerOf(new Uint8Array(0), Uint8Array.of(1)) }),
  ],
  [
    'an ID of its own choice',
    'BAD_PROPOSAL_TXID',
    /nonce and creator/,
    () => transaction([put('a')], { txId: 'ff'.repeat(32) }),
  ],
  ['an epoch', 'BAD_COMMON_HEADER', /epoch 7/, () => transaction([put('a')], { epoch: 7 })],
  ['no nonce', 'BAD_COMMON_HEADER', /nonce/, () => transaction([put('a')], { nonce: new Uint8Array(0) })],
  ['a header type that no block holds', 'BAD_COMMON_HEADER', /type/, () => ofType(common.HeaderType.MESSAGE)],
  [
    'an update of the configuration',
    'UNSUPPORTED_TX_PAYLOAD',
    /CONFIG_UPDATE/,
    () => ofType(common.HeaderType.CONFIG_UPDATE),
  ],
  [
    'a creator whom nobody knows',
    'BAD_CREATOR_SIGNATURE',
    /StrangerMSP/,
    () => transaction([put('a')], { creator: stranger.client }),
  ],
  [
    'a creator whose certificate was revoked',
    'BAD_CREATOR_SIGNATURE',
    /revoked/,
    () => transaction([put('a')], { creator: org1.revoked }),
  ],
  [
    'a creator of no kind that the organisation has',
    'BAD_CREATOR_SIGNATURE',
    /invalid creator/,
    () => transaction([put('a')], { creator: org1.member('guest@Org1MSP', 'guest') }),
  ],
  [
    'endorsed by a peer whose certificate was revoked',
    'ENDORSEMENT_POLICY_FAILURE',
    /missing Org1MSP.peer/,
    () => transaction([put('a')], { endorsers: [org1.revokedNode, org2.node] }),
  ],
  [
    'made for another channel',
    'BAD_CREATOR_SIGNATURE',
    /elsewhere/,
    () => transaction([put('a')], { channelId: 'elsewhere' }),
  ],
  [
    'a signature over something else',
    'BAD_CREATOR_SIGNATURE',
    /signature of creator .* is invalid/,
    () => altered(transaction([put('a')]), (one) => one.setSignature(org1.client.signSync(Uint8Array.of(1)))),
  ],
  [
    'a payload that is none',
    'BAD_PAYLOAD',
    /Payload/,
    () => altered(transaction([put('a')]), (one) => one.setPayload(Uint8Array.of(0x0a, 0x7f))),
  ],
  [
    'a payload without header',
    'BAD_COMMON_HEADER',
    /header/,
    () => altered(transaction([put('a')]), (one) => one.setPayload(Uint8Array.of(0x12, 0))),
  ],
  [
    'an endorsement by an orderer of the lifecycle',
    'ENDORSEMENT_POLICY_FAILURE',
    /_lifecycle/,
    () =>
      transaction([{ namespace: '_lifecycle', writes: [{ key: 'x', value: 'y' }] }], {
        chaincode: '_lifecycle',
        endorsers: [orderers.node],
      }),
  ],
];

describe('every check of a transaction', () => {
  let channel: Awaited<ReturnType<typeof ownChannel>>;
  beforeAll(async () => {
    channel = await ownChannel();
  });
  afterAll(() => channel[Symbol.asyncDispose]());

  it.each(cases)('%s: %s', async (_what, code, reason, make) => {
    // Put valid transactions before and after it, to show that one invalid transaction does not affect the others.
    const block = await channel.block(transaction([put('before')]), make(), transaction([put('behind')]));

    expect(codesOf(block)).toEqual(['VALID', code, 'VALID']);
    expect(block.transactions[1]?.reason ?? 'valid').toMatch(reason ?? /^valid$/);
  });

  it('gives each transaction the same code in a shared block as in a block of its own', async () => {
    const block = await channel.block(...cases.map(([, , , make]) => make()));

    expect(codesOf(block)).toEqual(cases.map(([, code]) => code));
    for (const [index, [, , reason]] of cases.entries()) {
      expect(block.transactions[index]?.reason ?? 'valid').toMatch(reason ?? /^valid$/);
    }
  });

  it('invalidates a configuration without content, which must be alone in its block', async () => {
    const { transactions } = await channel.block(ofType(common.HeaderType.CONFIG, new Uint8Array(0)));
    expect(transactions).toMatchObject([
      { codeName: 'INVALID_CONFIG_TRANSACTION', reason: expect.stringContaining('no configuration') },
    ]);
  });

  it('detects an ID that is already in the ledger, whether or not that transaction was valid', async () => {
    const [good, bad] = [transaction([put('d')]), transaction([put('d')], { endorsers: [org1.node] })];
    await channel.block(good, bad);
    const again = await channel.block(good, bad, transaction([put('e')]));

    expect(codesOf(again)).toEqual(['DUPLICATE_TXID', 'DUPLICATE_TXID', 'VALID']);
  });

  it('accepts only the first valid transaction among several with the same ID', async () => {
    const nonce = Uint8Array.from({ length: 24 }, (_, index) => index);
    const refused = transaction([put('f')], { nonce, endorsers: [org1.node] });
    const first = transaction([put('f', 'first')], { nonce });
    const second = transaction([put('f', 'second')], { nonce });
    const block = await channel.block(refused, first, second);

    expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE', 'VALID', 'DUPLICATE_TXID']);
    expect(Buffer.from((await channel.ledger.state.get('basic', 'f'))?.value ?? []).toString()).toBe('first');
  });

  it('checks read versions in the order of the block', async () => {
    const stale = { namespace: 'basic', reads: [{ key: 'g', version: null }], writes: [{ key: 'g', value: '1' }] };
    const block = await channel.block(transaction([stale]), transaction([stale]));

    expect(codesOf(block)).toEqual(['VALID', 'MVCC_READ_CONFLICT']);
  });
});

describe.each([{ overlap: true }, { overlap: false }])(
  'checks that depend on the previous block (overlap $overlap)',
  (options) => {
    it('applies a new chaincode definition from the next block on', async () => {
      await using channel = await ownChannel(options);
      const [{ pipeline, maker }, mine] = [channel, { chaincode: 'later', endorsers: [org1.node, org2.node] }];
      const blocks = [
        [transaction([put('a', 'v', 'later')], mine), define({ name: 'later', policy: BOTH })],
        [transaction([put('a', 'v', 'later')], mine)],
        [define({ name: 'later', sequence: 2, policy: EITHER })],
        [transaction([put('b', 'v', 'later')], { ...mine, endorsers: [org2.node] })],
      ].map((data) => ({ view: view(maker.next(data)) }));
      const codes: (readonly string[])[] = [];
      for await (const block of pipeline.run(blocks)) {
        codes.push(codesOf(block));
      }

      expect(codes).toEqual([['INVALID_CHAINCODE', 'VALID'], ['VALID'], ['VALID'], ['VALID']]);
    });

    it('applies a key-level policy from the next block on, and refuses later writes to the key in the same block', async () => {
      await using channel = await ownChannel(options, [{ name: 'basic', policy: EITHER }]);
      const { pipeline, maker } = channel;
      const one = { endorsers: [org1.node] };
      const setPolicy = {
        namespace: 'basic',
        policies: [{ key: 'k', policy: signaturePolicyBytes("AND('Org1MSP.peer','Org2MSP.peer')") }],
      };
      const blocks = [
        [
          transaction([put('k')], one),
          transaction([setPolicy], one),
          transaction([put('k')]),
          transaction([put('j')], one),
        ],
        [transaction([put('k', '2')], one), transaction([put('k', '3')]), transaction([put('j')], one)],
      ].map((data) => ({ view: view(maker.next(data)) }));
      const found: (readonly string[])[] = [];
      for await (const block of pipeline.run(blocks)) {
        found.push(codesOf(block));
      }

      expect(found).toEqual([
        ['VALID', 'VALID', 'ENDORSEMENT_POLICY_FAILURE', 'VALID'],
        ['ENDORSEMENT_POLICY_FAILURE', 'VALID', 'VALID'],
      ]);
    });

    it('requires a change of a key-level policy to satisfy the current policy', async () => {
      await using channel = await ownChannel(options, [
        { name: 'basic', policy: EITHER, collections: [{ name: 'open' }] },
      ]);
      const both = signaturePolicyBytes("AND('Org1MSP.peer','Org2MSP.peer')");
      const one = { endorsers: [org1.node] };
      const change = {
        namespace: 'basic',
        policies: [{ key: 'k', policy: signaturePolicyBytes("OR('Org1MSP.peer')") }],
      };
      await channel.block(transaction([{ ...put('k'), policies: [{ key: 'k', policy: both }] }], one));
      expect(codesOf(await channel.block(transaction([change], one), transaction([change])))).toEqual([
        'ENDORSEMENT_POLICY_FAILURE',
        'VALID',
      ]);
      expect(codesOf(await channel.block(transaction([change], one)))).toEqual(['VALID']);
    });

    // Fabric, core/common/validation/statebased/v20.go: `SBEPChecked` and `CheckCCEPIfNoEPChecked`.
    it("uses a key-level policy instead of the chaincode's policy, only for that key", async () => {
      await using channel = await ownChannel(options, [{ name: 'basic', policy: BOTH }]);
      const one = { endorsers: [org1.node] };
      const policies = [{ key: 'k', policy: signaturePolicyBytes("OR('Org1MSP.peer')") }];
      await channel.block(transaction([{ ...put('k'), policies }]));
      const both = ['k', 'j'].map((key) => ({ key, value: '2' }));
      const block = await channel.block(
        transaction([put('k', '1')], one),
        transaction([put('j')], one),
        transaction([{ namespace: 'basic', writes: both }], one),
        transaction([{ namespace: 'basic', writes: [...both, { key: 'i', value: '2' }] }]),
        transaction([], one),
      );
      const refused = 'ENDORSEMENT_POLICY_FAILURE';
      expect(codesOf(block)).toEqual(['VALID', refused, refused, 'VALID', refused]);
    });

    it('allows later writes in the block if the change of a key-level policy was invalid', async () => {
      await using channel = await ownChannel(options, [{ name: 'basic', policy: BOTH }]);
      const setPolicy = {
        namespace: 'basic',
        policies: [{ key: 'k', policy: signaturePolicyBytes("OR('Org1MSP.peer')") }],
      };
      const block = await channel.block(transaction([setPolicy], { endorsers: [org1.node] }), transaction([put('k')]));

      expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE', 'VALID']);
    });

    it('detects the same ID in two consecutive blocks', async () => {
      await using channel = await ownChannel(options);
      const twice = transaction([put('a')]);
      const blocks = [[twice], [twice]].map((data) => ({ view: view(channel.maker.next(data)) }));
      const codes: (readonly string[])[] = [];
      for await (const block of channel.pipeline.run(blocks)) {
        codes.push(codesOf(block));
      }

      expect(codes).toEqual([['VALID'], ['DUPLICATE_TXID']]);
    });
  },
);

it.each([
  ['refers to nothing', policyReference('/Channel/Nothing'), /failed to retrieve policy/],
  ['is none', Uint8Array.of(255), /ApplicationPolicy/],
])('never satisfies a policy that %s', async (_what, policy, reason) => {
  await using channel = await ownChannel({}, [{ name: 'basic', policy }]);
  const { transactions } = await channel.block(transaction([put('a')]));
  expect(transactions).toMatchObject([
    { codeName: 'ENDORSEMENT_POLICY_FAILURE', reason: expect.stringMatching(reason) as string },
  ]);
});

const privately = (name: string) => ({ namespace: 'basic', collections: [{ name, keys: ['k'] }] });

describe('policies of collections', () => {
  const collections = [
    { name: 'open' },
    { name: 'second', policy: peer.ApplicationPolicy.deserializeBinary(policyOf("OR('Org2MSP.peer')")) },
    // If two collections have the same name, the first applies.
    { name: 'second' },
  ];
  const by1 = { endorsers: [org1.node] };
  const by2 = { endorsers: [org2.node] };

  it.each([
    ['a collection without policy follows the chaincode', 'open', by1, 'ENDORSEMENT_POLICY_FAILURE'],
    ['and is met with it', 'open', {}, 'VALID'],
    ['a policy of its own stands instead of the chaincode', 'second', by2, 'VALID'],
    ['and is wanted', 'second', by1, 'ENDORSEMENT_POLICY_FAILURE'],
    ["an organisation's own collection", '_implicit_org_Org1MSP', by1, 'VALID'],
    ['is for that organisation to endorse', '_implicit_org_Org1MSP', by2, 'ENDORSEMENT_POLICY_FAILURE'],
    ['of an organisation that is not there', '_implicit_org_NobodyMSP', {}, 'ENDORSEMENT_POLICY_FAILURE'],
    ['a collection that is not defined', 'nowhere', {}, 'ENDORSEMENT_POLICY_FAILURE'],
  ])('%s (%s)', async (_what, name, who, code) => {
    await using channel = await ownChannel({}, [{ name: 'basic', policy: MAJORITY, collections }]);
    expect(codesOf(await channel.block(transaction([privately(name)], who)))).toEqual([code]);
  });
});

describe('a second chaincode that a transaction writes to', () => {
  const collections = [{ name: 'open' }];
  it("ignores the second chaincode's policy if the transaction only reads its keys", async () => {
    await using channel = await ownChannel({}, [
      { name: 'basic', policy: EITHER },
      { name: 'strict', policy: BOTH, collections },
    ]);
    const reads = [{ key: 'none', version: null }];
    const touched = { namespace: 'strict', reads, collections: [{ name: 'open', keys: [] }] };
    const block = await channel.block(transaction([put('a'), touched], { endorsers: [org1.node] }));
    expect(codesOf(block)).toEqual(['VALID']);
  });

  it("still requires the first chaincode's policy", async () => {
    await using channel = await ownChannel({}, [
      { name: 'basic', policy: EITHER },
      { name: 'strict', policy: BOTH },
    ]);
    const by1 = { chaincode: 'strict', endorsers: [org1.node] };
    const block = await channel.block(
      transaction([put('a', 'v', 'strict'), put('a')], by1),
      transaction([put('a', 'v', 'strict'), put('a', 'v', 'nowhere')], by1),
    );
    expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE', 'ENDORSEMENT_POLICY_FAILURE']);
  });

  it.each([
    ['values', { writes: [{ key: 'k', value: '1' }] }],
    ['the policy of a key', { policies: [{ key: 'k', policy: signaturePolicyBytes("OR('Org1MSP.peer')") }] }],
    ['private values', { collections: [{ name: 'open', keys: ['k'] }] }],
    ['metadata of private keys alone', { collections: [{ name: 'open', keys: [], metadataOf: ['k'] }] }],
  ])("checks the second chaincode's policy: %s", async (_what, writes) => {
    await using channel = await ownChannel({}, [
      { name: 'basic', policy: EITHER },
      { name: 'strict', policy: BOTH, collections },
    ]);
    const block = await channel.block(
      transaction([put('a'), { namespace: 'strict', ...writes }], { endorsers: [org1.node] }),
      transaction([put('a'), { namespace: 'strict', ...writes }]),
    );
    expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE', 'VALID']);
  });
});

/** The configuration of a channel from before Fabric 2.0's lifecycle, which has no endorsement policies. */
function olderConfig(): Config {
  const silent = (group: ConfigGroup): ConfigGroup => ({
    ...group,
    policies: new Map([...group.policies].filter(([name]) => !name.endsWith('Endorsement'))),
    groups: new Map(Array.from(group.groups, ([name, one]) => [name, silent(one)])),
  });
  const config = channelConfig([org1, org2], orderers);
  return { ...config, channelGroup: config.channelGroup === null ? null : silent(config.channelGroup) };
}

// Fabric, core/chaincode/lifecycle: `LifecycleEndorsementPolicyAsBytes`, `GenerateImplicitCollectionForOrg`.
describe('a channel without policies for endorsement', () => {
  it.each([
    ['definitions want a member of most organisations', '_lifecycle', [org1.client, org2.client], 'VALID'],
    ['one organisation is not most of two', '_lifecycle', [org1.node, org1.other], 'ENDORSEMENT_POLICY_FAILURE'],
    ["an organisation's own collection wants a member of it", 'basic', [org1.client], 'VALID'],
    ['and no other', 'basic', [org2.node], 'ENDORSEMENT_POLICY_FAILURE'],
  ])('%s', async (_what, chaincode, endorsers, code) => {
    await using channel = await ownChannel({}, [{ name: 'basic', policy: BOTH }], olderConfig());
    const writes =
      chaincode === 'basic'
        ? privately('_implicit_org_Org1MSP')
        : { namespace: '_lifecycle', writes: [{ key: 'x', value: 'y' }] };
    expect(codesOf(await channel.block(transaction([writes], { chaincode, endorsers })))).toEqual([code]);
  });
});

it('uses the first of two collections with the same name', async () => {
  const collections = [{ name: 'few', blockToLive: 3 }, { name: 'few', blockToLive: 9 }, { name: 'other' }];
  await using channel = await ownChannel({}, [{ name: 'basic', policy: MAJORITY, collections }]);
  const definition = await new ChaincodeDefinitions(channel.ledger.state).find('basic');
  const lives = Array.from(definition?.collections.byName ?? [], ([name, config]) => [name, config.blockToLive]);
  expect(lives).toEqual([
    ['few', 3],
    ['other', 0],
  ]);
});

describe('errors that stop a channel', () => {
  it('stops the channel if a validation plugin is missing on this node', async () => {
    await using channel = await ownChannel({}, [{ name: 'basic', policy: MAJORITY, plugin: 'mine' }]);
    await expect(channel.block(transaction([put('a')]))).rejects.toMatchObject({ code: 'unknown_plugin' });
    expect(channel.ledger.height).toBe(2);
  });

  it('fails only the transaction if a key-level policy cannot be read', async () => {
    await using channel = await ownChannel();
    await channel.block(
      transaction([
        {
          namespace: 'basic',
          policies: [{ key: 'k', policy: Uint8Array.of(255) }],
          writes: [{ key: 'k', value: '1' }],
        },
      ]),
    );
    const block = await channel.block(transaction([put('k')]), transaction([put('other')]));
    expect(codesOf(block)).toEqual(['ENDORSEMENT_POLICY_FAILURE', 'VALID']);
  });

  it('stops the channel on a configuration that the channel does not allow', async () => {
    await using channel = await ownChannel();
    const config = await channel.ledger.configEnvelope();
    const forged = signedTransaction({
      channelId: CHANNEL,
      creator: org1.client,
      endorsers: [],
      chaincode: 'basic',
      results: new Uint8Array(0),
      type: common.HeaderType.CONFIG,
    });
    await expect(channel.block(forged)).rejects.toMatchObject({ code: 'config_rejected' });
    expect(channel.ledger.height).toBe(2);
    expect(await channel.ledger.configEnvelope()).toEqual(config);
  });
});

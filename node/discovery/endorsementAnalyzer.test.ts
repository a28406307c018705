import { common, msp, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { policyReference } from '#fabric/policy/applicationPolicy.ts';
import { nOutOf, parsePolicy, rolePrincipal, signedBy } from '#fabric/policy/policyDsl.ts';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { fakePeer, FakePeers } from '#test/kit/discovery/fakePeers.ts';
import type { DiscoveryError } from './discoveryError.ts';
import { UpgradeInProgressError } from './discoveryError.ts';
import { EndorsementAnalyzer } from './endorsementAnalyzer.ts';
import type { EndorsementPlan } from './endorsementPlan.ts';

/*
 * The cases are those of Fabric's discovery/endorsement/endorsement_test.go: one peer an organisation, and policies that name organisations
 * by number.
 */
const CHANNEL = 'test';
const NUMBERS = [0, 2, 3, 4, 6, 9, 10, 11, 12];
const organizations = new Map(NUMBERS.map((number) => [number, makeOrganization(`Org${number}MSP`, 'peer')]));
const bundle = ChannelBundle.fromConfig(
  CHANNEL,
  channelConfig([...organizations.values()], makeOrganization('OrdererMSP', 'orderer')),
);

interface Chaincode {
  /** A policy such as `AND(0,2)`, which requires peers of the organisations 0 and 2. */
  readonly policy: string | Uint8Array;
  readonly sequence?: number;
  /** Set for a chaincode that `lscc` defines: its version. */
  readonly legacy?: string;
  readonly collections?: Readonly<Record<string, { readonly members: string; readonly policy?: string }>>;
}

const signaturePolicy = (text: string): common.SignaturePolicyEnvelope =>
  parsePolicy(text.replaceAll(/\b(?<!OutOf\()\d+\b/g, "'Org$&MSP.peer'"));

function applicationPolicy(text: string): peer.ApplicationPolicy {
  const policy = new peer.ApplicationPolicy();
  policy.setSignaturePolicy(signaturePolicy(text));
  return policy;
}

function definitionOf({ policy, sequence = 1, legacy, collections = {} }: Chaincode): ChaincodeDefinition {
  return {
    sequence,
    version: '1.0',
    endorsementPlugin: 'escc',
    initRequired: false,
    validationPlugin: 'vscc',
    validationParameter: typeof policy === 'string' ? applicationPolicy(policy).serializeBinary() : policy,
    collections: CollectionConfigPackage.of(
      Object.entries(collections).map(([name, one]) =>
        CollectionConfig.create({
          name,
          memberOrgsPolicy: signaturePolicy(one.members),
          ...(one.policy === undefined ? {} : { endorsementPolicy: applicationPolicy(one.policy) }),
        }),
      ),
    ),
    ...(legacy === undefined ? {} : { legacy: true, version: legacy }),
  };
}

interface Setup {
  /** Organisations whose peer is in the channel. */
  readonly peers?: readonly number[];
  readonly chaincodes: Readonly<Record<string, Chaincode>>;
  /** The chaincodes that an organisation's peer has installed, with their sequences. By default, all defined chaincodes. */
  readonly installed?: (organization: number) => Readonly<Record<string, number>>;
}

function analyzerOf({ peers = NUMBERS, chaincodes, installed }: Setup): EndorsementAnalyzer {
  const known = new FakePeers();
  const defined = Object.fromEntries(Object.entries(chaincodes).map(([name, { sequence = 1 }]) => [name, sequence]));
  known.channels.set(
    CHANNEL,
    peers.map((number) => {
      const versions = Object.entries(installed?.(number) ?? defined);
      const { node } = organizations.get(number) as NonNullable<ReturnType<typeof organizations.get>>;
      return fakePeer(node, { chaincodes: versions.map(([name, version]) => ({ name, version: String(version) })) });
    }),
  );
  return new EndorsementAnalyzer({
    peers: known,
    channels: { channel: (channelId) => (channelId === CHANNEL ? { bundle } : null) },
    definitions: {
      definition(_, name) {
        const found = chaincodes[name];
        return Promise.resolve(found === undefined ? null : { definition: definitionOf(found) });
      },
    },
  });
}

interface CallInput {
  readonly collections?: readonly string[];
  readonly noPrivateReads?: boolean;
  readonly keyPolicies?: readonly string[];
  readonly disregard?: boolean;
}

type Calls = (readonly [string, CallInput?])[];

function interestIn(...calls: Calls): peer.ChaincodeInterest {
  const interest = new peer.ChaincodeInterest();
  for (const [name, { collections = [], noPrivateReads = false, keyPolicies = [], disregard = false } = {}] of calls) {
    const call = new peer.ChaincodeCall();
    call.setName(name);
    call.setCollectionNamesList([...collections]);
    call.setNoPrivateReads(noPrivateReads);
    call.setKeyPoliciesList(keyPolicies.map(signaturePolicy));
    call.setDisregardNamespacePolicy(disregard);
    interest.addChaincodes(call);
  }
  return interest;
}

/** Prints each layout as the organisations that must sign, such as `0+6`. */
function printed(plan: EndorsementPlan): readonly string[] {
  const signers = plan.layouts.map((layout) =>
    Array.from(layout, ([group, count]) => {
      const mspIds = new Set(plan.endorsers.get(group)?.map(({ mspId }) => mspId));
      return Array.from({ length: count }, () => Number(/\d+/.exec([...mspIds].join())?.[0]));
    })
      .flat()
      .toSorted((one, other) => one - other)
      .join('+'),
  );
  return signers.toSorted();
}

async function layouts(setup: Setup, ...calls: Calls): Promise<readonly string[]> {
  return printed(await analyzerOf(setup).plan(CHANNEL, interestIn(...calls)));
}

describe('planning an endorsement', () => {
  const peers = [0, 6, 11, 12];

  it('lists the combinations for which there are peers', async () => {
    const either = { peers, chaincodes: { cc: { policy: 'OR(AND(0,6),12)' } } };
    expect(await layouts(either, ['cc'])).toEqual(['0+6', '12']);
    expect(await layouts({ peers, chaincodes: { cc: { policy: 'OR(AND(0,6),AND(10,12))' } } }, ['cc'])).toEqual([
      '0+6',
    ]);
  });

  it('requires a separate peer for each signature', async () => {
    const chaincodes = { cc: { policy: 'OR(AND(3,6),AND(11,11))' } };
    await expect(layouts({ peers, chaincodes }, ['cc'])).rejects.toMatchObject({
      code: 'no_peers',
      message: 'no peer combination can satisfy the endorsement policy',
    });
  });

  it("returns the chaincode's name, the groups and their peers", async () => {
    const plan = await analyzerOf({ peers, chaincodes: { cc: { policy: 'OR(12,AND(0,6))' } } }).plan(
      CHANNEL,
      interestIn(['cc']),
    );
    expect(plan.chaincode).toBe('cc');
    expect(plan.layouts.map((layout) => [...layout])).toEqual([
      [['G0', 1]],
      [
        ['G1', 1],
        ['G2', 1],
      ],
    ]);
    expect(Array.from(plan.endorsers, ([group, list]) => [group, list.map(({ mspId }) => mspId)])).toEqual([
      ['G0', ['Org12MSP']],
      ['G1', ['Org0MSP']],
      ['G2', ['Org6MSP']],
    ]);
  });

  it('reports an upgrade in progress if peers have another sequence, but not if they lack the chaincode', async () => {
    const chaincodes = { cc: { policy: 'OR(AND(0,6),12)', sequence: 2 } };
    const isUpgrade = (installed: Record<string, number>): Promise<unknown> =>
      layouts({ peers, chaincodes, installed: () => installed }, ['cc']).catch(
        (error) => error instanceof UpgradeInProgressError,
      );
    expect([await isUpgrade({ cc: 1 }), await isUpgrade({ cc: 3 }), await isUpgrade({})]).toEqual([true, true, false]);
  });

  it('reports a chaincode that is missing or installed at another sequence', async () => {
    const chaincodes = { cc: { policy: 'OR(AND(0,6),12)', sequence: 2 } };
    const refused = {
      code: 'not_installed',
      message: 'required chaincodes are not installed on sufficient peers',
    };
    await expect(layouts({ peers, chaincodes, installed: () => ({ cc: 1 }) }, ['cc'])).rejects.toMatchObject(refused);
    await expect(
      layouts({ peers, chaincodes, installed: (one) => (one === 6 ? { cc: 2 } : {}) }, ['cc']),
    ).rejects.toMatchObject(refused);
    expect(await layouts({ peers, chaincodes, installed: (one) => (one === 0 ? {} : { cc: 2 }) }, ['cc'])).toEqual([
      '12',
    ]);
  });

  it('refuses a chaincode or channel that is not defined', async () => {
    const analyzer = analyzerOf({ chaincodes: {} });
    await expect(analyzer.plan(CHANNEL, interestIn(['cc']))).rejects.toThrow(
      'No metadata was found for chaincode cc in channel test',
    );
    await expect(analyzer.plan('other', interestIn(['cc']))).rejects.toMatchObject({ code: 'no_chaincode' });
    await expect(analyzer.plan(CHANNEL, interestIn())).rejects.toMatchObject({ code: 'bad_request' });
  });

  it('satisfies the policies of all chaincodes that are called', async () => {
    const three = {
      cc1: { policy: 'OR(AND(0,2),AND(6,10))' },
      cc2: { policy: 'AND(6,10,12)' },
      cc3: { policy: 'AND(4,12)' },
    };
    expect(await layouts({ chaincodes: three }, ['cc1'], ['cc2'], ['cc3'])).toEqual(['4+6+10+12']);
    const two = { cc1: { policy: 'OR(0,2)' }, cc2: { policy: 'AND(0,2)' } };
    expect(await layouts({ chaincodes: two }, ['cc1'], ['cc2'])).toEqual(['0+2']);
  });

  it('leaves out peers that do not have the private data', async () => {
    const chaincodes = { cc: { policy: 'OR(AND(0,6),12)', collections: { secret: { members: 'OR(0,12)' } } } };
    expect(await layouts({ peers, chaincodes }, ['cc', { collections: ['secret'] }])).toEqual(['12']);
    await expect(layouts({ peers, chaincodes }, ['cc', { collections: ['other'] }])).rejects.toThrow(
      "collection other doesn't exist in collection config for chaincode cc",
    );
  });

  it("satisfies a collection's policy, and also the chaincode's policy if there are public writes", async () => {
    const collections = { secret: { members: 'OR(0,6,12)', policy: 'AND(6,12)' } };
    const chaincodes = { cc: { policy: 'OR(AND(0,6),12)', collections } };
    expect(await layouts({ peers, chaincodes }, ['cc'], ['cc', { collections: ['secret'] }])).toEqual(['6+12']);
    const strict = { cc: { policy: 'AND(0,12)', collections } };
    expect(await layouts({ peers, chaincodes: strict }, ['cc'], ['cc', { collections: ['secret'] }])).toEqual([
      '0+6+12',
    ]);
    expect(await layouts({ peers, chaincodes: strict }, ['cc', { collections: ['secret'] }])).toEqual(['6+12']);
  });

  it('lets non-members of a collection endorse a transaction that only writes to it', async () => {
    const chaincodes = { cc: { policy: 'OR(0,6)', collections: { secret: { members: 'OR(0)', policy: 'AND(0,6)' } } } };
    const collections = ['secret'];
    await expect(layouts({ peers, chaincodes }, ['cc', { collections }])).rejects.toMatchObject({ code: 'no_peers' });
    expect(await layouts({ peers, chaincodes }, ['cc', { collections, noPrivateReads: true }])).toEqual(['0+6']);
  });

  it('plans endorsers from the owning organisation for an implicit collection', async () => {
    const chaincodes = { cc: { policy: 'AND(0,6)' } };
    expect(await layouts({ chaincodes }, ['cc', { collections: ['_implicit_org_Org12MSP'] }])).toEqual(['12']);
  });

  it('also satisfies key-level policies', async () => {
    const chaincodes = { cc: { policy: 'OR(AND(0,2),AND(6,10))' } };
    expect(await layouts({ chaincodes }, ['cc', { keyPolicies: ['OR(10)'] }])).toEqual(['6+10']);
    expect(await layouts({ chaincodes }, ['cc', { keyPolicies: ['OR(12)'] }])).toEqual(['0+2+12', '6+10+12']);
    expect(await layouts({ chaincodes }, ['cc', { keyPolicies: ['OR(2)', 'OR(6)'] }])).toEqual(['0+2+6', '2+6+10']);
  });

  it("disregards the chaincode's policy on request if key-level or collection policies apply", async () => {
    const collections = { secret: { members: 'OR(0,2)', policy: 'AND(0,2)' } };
    const chaincodes = { cc: { policy: 'OR(AND(0,2),AND(6,10))', collections } };
    const disregard = true;
    expect(await layouts({ chaincodes }, ['cc', { disregard, keyPolicies: ['OR(2)', 'OR(6)'] }])).toEqual(['2+6']);
    expect(await layouts({ chaincodes }, ['cc', { disregard, collections: ['secret'] }])).toEqual(['0+2']);
    await expect(layouts({ chaincodes }, ['cc', { disregard }])).rejects.toThrow(
      "requested to disregard chaincode cc's policy but key and collection policies are missing, either disable DisregardNamespacePolicy or specify at least one key policy or at least one collection policy",
    );
  });

  it('resolves references to channel policies, and the policy of _lifecycle', async () => {
    const peersOf = [0, 2, 3, 4, 6, 9];
    const chaincodes = { cc: { policy: policyReference('/Channel/Application/Endorsement') } };
    const majority = await layouts({ peers: peersOf, chaincodes }, ['cc']);
    expect(majority).toEqual(['0+2+3+4+6', '0+2+3+4+9', '0+2+3+6+9', '0+2+4+6+9', '0+3+4+6+9', '2+3+4+6+9']);
    expect(await layouts({ peers: peersOf, chaincodes }, ['_lifecycle'])).toEqual(majority);
    await expect(
      layouts({ chaincodes: { cc: { policy: policyReference('/Channel/Application/None') } } }, ['cc']),
    ).rejects.toMatchObject({ code: 'bad_policy' });
  });

  it('leaves out peers that other organisations cannot reach', async () => {
    const known = new FakePeers();
    const { node } = organizations.get(0) as NonNullable<ReturnType<typeof organizations.get>>;
    known.channels.set(CHANNEL, [fakePeer(node, { endpoint: '' })]);
    const analyzer = new EndorsementAnalyzer({
      peers: known,
      channels: { channel: () => ({ bundle }) },
      definitions: { definition: () => Promise.resolve({ definition: definitionOf({ policy: 'OR(0)' }) }) },
    });
    await expect(analyzer.plan(CHANNEL, interestIn(['cc']))).rejects.toMatchObject({ code: 'no_peers' });
  });
});

const installed = (organization: number): Readonly<Record<string, number>> =>
  organization === 10 ? { cc1: 1, cc2: 1 } : { cc1: 1 };

const envelope = (rule: common.SignaturePolicy, principals = [rolePrincipal('Org0MSP', 'peer')]) => {
  const policy = new common.SignaturePolicyEnvelope();
  policy.setRule(rule);
  policy.setIdentitiesList(principals);
  return policy;
};

const repeated = (count: number): readonly common.SignaturePolicy[] => Array.from({ length: count }, () => signedBy(0));

describe('key-level policies that clients send', () => {
  const analyzer = analyzerOf({ chaincodes: { cc: { policy: 'OR(0,2)' } } });
  const refusal = async (...policies: readonly common.SignaturePolicyEnvelope[]): Promise<string> => {
    const interest = interestIn(['cc']);
    interest.getChaincodesList()[0]?.setKeyPoliciesList([...policies]);
    return analyzer.plan(CHANNEL, interest).then(
      () => 'none',
      (error: DiscoveryError) => error.code,
    );
  };

  it('refuses a policy that nobody can satisfy', async () => {
    expect(await refusal(envelope(signedBy(1)))).toBe('bad_policy');
    expect(await refusal(envelope(new common.SignaturePolicy()))).toBe('bad_policy');
    expect(await refusal(new common.SignaturePolicyEnvelope())).toBe('bad_policy');
    const combined = new msp.MSPPrincipal();
    combined.setPrincipalClassification(msp.MSPPrincipal.Classification.COMBINED);
    expect(await refusal(envelope(signedBy(0), [combined]))).toBe('bad_policy');
    expect(await refusal(envelope(nOutOf(2, repeated(1))))).toBe('no_peers');
    expect(await refusal(envelope(nOutOf(-1, repeated(1))))).toBe('no_peers');
  });

  it('refuses oversized policies, and evaluates large ones without blocking the peer', async () => {
    expect(await refusal(envelope(nOutOf(1, repeated(1000))))).toBe('too_complex');
    const deep = repeated(101).reduce((rule) => nOutOf(1, [rule]), signedBy(0));
    expect(await refusal(envelope(deep))).toBe('too_complex');
    const many = Array.from({ length: 1001 }, (_, index) => rolePrincipal(`Other${index}MSP`, 'peer'));
    const each = many.map((principal) => envelope(signedBy(0), [principal]));
    expect(await refusal(...each)).toBe('too_complex');
    expect(await refusal(...each.slice(0, 201))).toBe('too_complex');
    expect(await refusal(envelope(nOutOf(500, repeated(999))))).toBe('no_peers');
    expect(await refusal(envelope(nOutOf(999, repeated(999))))).toBe('no_peers');
    expect(await refusal(envelope(nOutOf(1, repeated(999))))).toBe('none');
  });
});

it('plans a legacy (lscc) chaincode with its bare signature policy and the peers that announce its version', async () => {
  const chaincodes = { old: { policy: signaturePolicy('OR(0,2)').serializeBinary(), legacy: '7' } };
  const analyzer = analyzerOf({ chaincodes, installed: (organization) => ({ old: organization === 2 ? 7 : 1 }) });
  expect(printed(await analyzer.plan(CHANNEL, interestIn(['old'])))).toEqual(['2']);
});

describe('peers that an interest authorises', () => {
  const chaincodes = {
    cc1: { policy: 'OR(0)', collections: { secret: { members: 'OR(0,12)' } } },
    cc2: { policy: 'OR(0)' },
  };
  const authorized = async (...calls: Calls): Promise<readonly string[]> =>
    (await analyzerOf({ chaincodes, installed }).authorizedPeers(CHANNEL, interestIn(...calls))).map(
      ({ mspId }) => mspId,
    );

  it('returns all peers of the channel for an interest without chaincodes', async () => {
    expect(await authorized()).toHaveLength(NUMBERS.length);
  });

  it('returns only peers that have all chaincodes and the private data', async () => {
    expect(await authorized(['cc1'], ['cc2'])).toEqual(['Org10MSP']);
    expect(await authorized(['cc1', { collections: ['secret'] }])).toEqual(['Org0MSP', 'Org12MSP']);
  });
});

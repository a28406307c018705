import { type common, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import type { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { nestedLists } from '#test/kit/policies/craftedPolicies.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { policyReference } from '#fabric/policy/applicationPolicy.ts';
import { signaturePolicyView } from '#fabric/protos/policyText.ts';
import { signaturePolicyBytes } from '#test/kit/channel/signedChannel.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { endorsementRules } from './endorsementRules.ts';
import type { ValidationPlugin } from './validationPlugins.ts';

const printPolicy = (envelope: common.SignaturePolicyEnvelope) => signaturePolicyView(envelope).expression;

const bare = signaturePolicyBytes("OR('Org1MSP.peer')");
const definition: ChaincodeDefinition = {
  sequence: 1,
  version: '1',
  endorsementPlugin: 'escc',
  initRequired: false,
  validationPlugin: 'vscc',
  validationParameter: policyReference('/Channel/Application/Endorsement'),
  collections: CollectionConfigPackage.EMPTY,
};

/** A channel with these organisations, in this order, and with policies only at these paths. */
function bundleOf(mspIds: readonly string[], paths: readonly string[]): ChannelBundle {
  return {
    application: { organizations: mspIds.map((mspId) => ({ mspId, name: `name of ${mspId}` })) },
    policies: { policy: (path: string) => (paths.includes(path) ? {} : null) },
  } as unknown as ChannelBundle;
}

const definitionsOf = (found: ChaincodeDefinition | null): ChaincodeDefinitions =>
  ({ find: async () => found }) as unknown as ChaincodeDefinitions;

async function rulesOf(found: Partial<ChaincodeDefinition>, bundle = bundleOf(['Org1MSP'], []), plugins = {}) {
  const rules = await endorsementRules('cc', definitionsOf({ ...definition, ...found }), bundle, plugins);
  if (typeof rules === 'string') {
    throw new Error(rules);
  }
  return rules;
}

const printed = (policy: unknown): string =>
  printPolicy(peer.ApplicationPolicy.deserializeBinary(policy as Uint8Array).getSignaturePolicy()!);

describe('the endorsement policy of a chaincode', () => {
  it.each([
    ['nothing is defined', null, 'not defined'],
    ['no plugin is named', { ...definition, validationPlugin: '' }, 'does not specify a validation plugin'],
    ['there is no policy', { ...definition, validationParameter: new Uint8Array(0) }, 'has no endorsement policy'],
  ])('cannot determine the endorsement policy if %s', async (_what, found, reason) => {
    expect(await endorsementRules('cc', definitionsOf(found), bundleOf([], []))).toContain(reason);
  });

  // Fabric, core/chaincode/lifecycle/deployedcc_infoprovider.go and txvalidator/v20/plugindispatcher.
  it('uses the bare signature policy of a legacy definition for the chaincode and its collections', async () => {
    const rules = await rulesOf({ legacy: true, validationParameter: bare });
    expect(printed(rules.policy)).toBe("OR('Org1MSP.peer')");
    expect(rules.collectionPolicy('any')).toBeNull();
    const broken = Uint8Array.of(255);
    expect((await rulesOf({ legacy: true, validationParameter: broken })).policy).toBe(broken);
    const deep = nestedLists(1_100);
    expect((await rulesOf({ legacy: true, validationParameter: deep })).policy.length).toBeGreaterThan(deep.length);
  });

  it('passes the validation parameter unchanged to a custom plugin, and rejects an unknown plugin', async () => {
    const mine: ValidationPlugin = { validate: () => null };
    const rules = await rulesOf({ legacy: true, validationPlugin: 'mine', validationParameter: bare }, undefined, {
      mine,
    });
    expect([rules.plugin, rules.policy]).toEqual([mine, bare]);
    for (const validationPlugin of ['other', 'constructor']) {
      await expect(rulesOf({ validationPlugin }, undefined, { mine })).rejects.toMatchObject({
        code: 'unknown_plugin',
      });
    }
  });
});

const lifecyclePolicy = async (mspIds: readonly string[], paths: readonly string[]): Promise<Uint8Array> => {
  const rules = await endorsementRules('_lifecycle', definitionsOf(null), bundleOf(mspIds, paths));
  return (rules as Exclude<typeof rules, string>).policy;
};

// Fabric, core/chaincode/lifecycle/lifecycle.go, `LifecycleEndorsementPolicyAsBytes` and `GenerateImplicitCollectionForOrg`.
describe('policies that come from the channel', () => {
  const three = ['Org2MSP', 'Org1MSP', 'Org3MSP'];
  const lifecycle = '/Channel/Application/LifecycleEndorsement';
  const ofOrg1 = '/Channel/Application/name of Org1MSP/Endorsement';

  it('definitions require the lifecycle policy, or else members of a majority of organisations', async () => {
    const reference = peer.ApplicationPolicy.deserializeBinary(await lifecyclePolicy(three, [lifecycle]));
    expect(reference.getChannelConfigPolicyReference()).toBe(lifecycle);
    expect(printed(await lifecyclePolicy(three, []))).toBe(
      "OutOf(2,'Org1MSP.member','Org2MSP.member','Org3MSP.member')",
    );
    expect(printed(await lifecyclePolicy(three.slice(0, 2), []))).toBe("AND('Org1MSP.member','Org2MSP.member')");
  });

  it("an implicit collection requires its organisation's policy, or else a member of that organisation", async () => {
    const owned = async (paths: readonly string[], mspId: string) =>
      (await rulesOf({}, bundleOf(three, paths))).collectionPolicy(`_implicit_org_${mspId}`);
    expect(await owned([ofOrg1], 'Org1MSP')).toEqual(policyReference(ofOrg1));
    expect(printed(await owned([], 'Org1MSP'))).toBe("OR('Org1MSP.member')");
    expect(await owned([], 'Org4MSP')).toEqual({ refused: "no org found in channel with MSPID 'Org4MSP'" });
    const rules = await endorsementRules('_lifecycle', definitionsOf(null), bundleOf(three, [ofOrg1]));
    const collections = rules as Exclude<typeof rules, string>;
    expect(collections.collectionPolicy('_implicit_org_Org1MSP')).toEqual(policyReference(ofOrg1));
    expect(collections.collectionPolicy('other')).toEqual({ refused: 'collection other does not exist in _lifecycle' });
  });
});

it('names the block in an error if the block is known', () => {
  const errors = [7, null].map((block) => new CommitError('fork', block, 'a reason'));
  expect(errors.map(({ block, message }) => [block, message])).toEqual([
    [7, 'block 7: a reason'],
    [null, 'a reason'],
  ]);
});

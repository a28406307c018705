import { common, msp, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { Signer } from '#fabric/crypto/sign.ts';
import { parsePolicy, signedByAny } from '#fabric/policy/policyDsl.ts';
import { authority, issue, setup } from '#test/kit/organization/authority.ts';
import { CollectionConfig } from './collectionConfig.ts';
import { CollectionConfigPackage } from './collectionConfigPackage.ts';
import { implicitCollectionConfig, isEligible, isMember } from './collectionMembers.ts';

const ofOrg1 = CollectionConfig.create({ name: 'few', memberOrgsPolicy: parsePolicy("OR('Org1MSP.member')") });

const notAsked = (): Promise<never> => Promise.reject(new Error('asked'));

function withPrincipal(classification: number, principal: Uint8Array): CollectionConfig {
  const envelope = new common.SignaturePolicyEnvelope();
  const message = new msp.MSPPrincipal();
  message.setPrincipalClassification(classification as 0);
  message.setPrincipal(principal);
  envelope.setIdentitiesList([message]);
  return CollectionConfig.create({ name: 'few', memberOrgsPolicy: envelope });
}

describe('the organisations whose peers should have a collection', () => {
  it("lists every organisation that a principal of the collection's policy names", () => {
    const { ORGANIZATION_UNIT, IDENTITY, ANONYMITY, ROLE } = msp.MSPPrincipal.Classification;
    const unit = new msp.OrganizationUnit();
    unit.setMspIdentifier('Org1MSP');
    const identity = new msp.SerializedIdentity();
    identity.setMspid('Org1MSP');
    const answers = [
      ofOrg1,
      withPrincipal(ORGANIZATION_UNIT, unit.serializeBinary()),
      withPrincipal(IDENTITY, identity.serializeBinary()),
      withPrincipal(ANONYMITY, unit.serializeBinary()),
      withPrincipal(ROLE, Uint8Array.of(255)),
      new CollectionConfig(new peer.StaticCollectionConfig()),
    ].map((config) => [config.isMemberOrg('Org1MSP'), config.isMemberOrg('Org2MSP')].join());
    expect(answers).toEqual([...Array(3).fill('true,false'), ...Array(3).fill('false,false')]);
  });

  it('lists only the owning organisation for an implicit collection', async () => {
    expect(await isEligible('Org1MSP', '_implicit_org_Org1MSP', notAsked)).toBe(true);
    expect(await isEligible('Org2MSP', '_implicit_org_Org1MSP', notAsked)).toBe(false);
    expect(await isEligible('Org1MSP', 'few', async () => ofOrg1)).toBe(true);
    expect(await isEligible('Org1MSP', 'few', async () => null)).toBe(false);
    expect(implicitCollectionConfig('Org1MSP').isMemberOrg('Org1MSP')).toBe(true);
  });
});

it('a signer is a member of a collection if it satisfies the member policy', async () => {
  const root = authority('root');
  const client = issue(root, { units: ['client'] });
  const keyPem = client.privateKey.export({ type: 'pkcs8', format: 'pem' });
  const signer = new Signer({ mspId: 'OrgMSP', certificatePem: client.pem, keyPem });
  const [data, other] = [Buffer.from('a proposal'), Buffer.from('another')];
  const asked = (policy: string | null, message: Uint8Array) =>
    isMember(
      policy === null
        ? new CollectionConfig(new peer.StaticCollectionConfig())
        : CollectionConfig.create({ name: 'few', memberOrgsPolicy: parsePolicy(policy) }),
      { data: message, identity: signer.identity, signature: signer.signSync(data) },
      setup([root]),
    );
  expect(await Promise.all([asked("OR('OrgMSP.member')", data), asked("OR('OrgMSP.client')", data)])).toEqual([
    true,
    true,
  ]);
  expect(
    await Promise.all([asked("OR('OrgMSP.member')", other), asked("OR('OrgMSP.peer')", data), asked(null, data)]),
  ).toEqual([false, false, false]);
});

describe('the collections of a definition', () => {
  it('reads back the collections that were written', () => {
    const policy = new peer.ApplicationPolicy();
    policy.setSignaturePolicy(signedByAny('peer', ['Org1MSP']));
    const fields = {
      requiredPeerCount: 1,
      maximumPeerCount: 2,
      blockToLive: 3,
      memberOnlyRead: true,
      memberOnlyWrite: true,
    };
    const written = CollectionConfig.create({
      name: 'few',
      memberOrgsPolicy: signedByAny('member', ['Org1MSP']),
      endorsementPolicy: policy,
      ...fields,
    });
    const { byName } = CollectionConfigPackage.fromBytes(CollectionConfigPackage.of([written, ofOrg1]).serialize());
    expect(byName.size).toBe(1);
    expect(byName.get('few')).toMatchObject(fields);
    expect(Buffer.from(byName.get('few')?.endorsementPolicy ?? [])).toEqual(Buffer.from(policy.serializeBinary()));
  });

  it('keeps an endorsement policy that has only unknown fields, and collection entries of an unknown kind', () => {
    const named = Uint8Array.of(0x0a, 1, 0x61);
    // The endorsement policy (field 8) contains only the unknown field 9.
    const policy = Uint8Array.of(0x42, 2, 0x48, 1);
    const config = Buffer.concat([Uint8Array.of(0x0a, named.length + policy.length), named, policy]);
    const bytes = Buffer.concat([Uint8Array.of(0x0a, config.length), config, Uint8Array.of(0x0a, 0)]);
    const { list, byName } = CollectionConfigPackage.fromBytes(new Uint8Array(bytes));
    expect(list.map((one) => one?.name ?? null)).toEqual(['a', null]);
    expect([...(byName.get('a')?.endorsementPolicy ?? [])]).toEqual([0x48, 1]);
  });
});

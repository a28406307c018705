import { peer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { chaincodeData, collectionsOf } from '#test/kit/blocks/lsccTransactions.ts';
import {
  approval,
  CHANNEL,
  collection,
  commitment,
  type DefinitionInput,
  readiness,
  LifecycleNetwork,
  type LifecyclePeer,
} from '#test/kit/peer/lifecycleNetwork.ts';

const kept = collection('kept', (config) => config.setBlockToLive(7));

describe('a definition that follows another definition', () => {
  let network: LifecycleNetwork;
  beforeAll(async () => {
    network = await LifecycleNetwork.start();
    const { org1, org2 } = network;
    const first = { collections: [kept] };
    await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval(first));
    await network.submit(org2, 'ApproveChaincodeDefinitionForMyOrg', approval(first));
    await network.submit(org1, 'CommitChaincodeDefinition', commitment(first));
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it.each<[string, DefinitionInput, string]>([
    [
      'leaves collections out',
      { sequence: 2 },
      'error validating chaincode definition: the proposed collection config does not contain previously defined collections',
    ],
    [
      'leaves one out',
      { sequence: 2, collections: [collection('other')] },
      'error validating chaincode definition: existing collection [kept] missing in the proposed collection configuration',
    ],
    [
      'lets data live longer',
      { sequence: 2, collections: [collection('kept')] },
      'error validating chaincode definition: the BlockToLive in an existing collection [kept] modified. Existing value [7]',
    ],
    [
      'goes back',
      { sequence: 0, collections: [kept] },
      'currently defined sequence 1 is larger than requested sequence 0',
    ],
    [
      'is the committed one, with another version',
      { version: '2.0', collections: [kept] },
      "attempted to redefine the current committed sequence (1) for namespace basic with different parameters: expected Version '1.0' does not match passed Version '2.0'",
    ],
    [
      'is the committed one, with initialisation',
      { initRequired: true, collections: [kept] },
      "attempted to redefine the current committed sequence (1) for namespace basic with different parameters: expected InitRequired 'false' does not match passed InitRequired 'true'",
    ],
    [
      'is the committed one, with another collection',
      { collections: [kept, collection('other')] },
      'attempted to redefine the current committed sequence (1) for namespace basic with different parameters: Collections do not match',
    ],
    [
      'is approved already',
      { collections: [kept] },
      'attempted to redefine the current committed sequence (1) for namespace basic',
    ],
  ])('%s', async (_, input, message) => {
    expect(await network.org1.run('ApproveChaincodeDefinitionForMyOrg', approval(input))).toMatchObject({
      status: 500,
      message: `failed to invoke backing implementation of 'ApproveChaincodeDefinitionForMyOrg': ${message}`,
    });
  });

  it('allows an uncommitted definition to be approved again with different content, but not with the same content', async () => {
    const { org1 } = network;
    const next = { sequence: 2, version: '2.0', collections: [kept] };
    await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval(next));
    expect((await org1.run('ApproveChaincodeDefinitionForMyOrg', approval(next))).message).toMatch(
      /: attempted to redefine uncommitted sequence \(2\) for namespace basic with unchanged content$/,
    );
    const other = approval({ ...next, packageId: 'basic:1' });
    expect(await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', other)).toBe('VALID');
    const args = new peer.lifecycle.QueryApprovedChaincodeDefinitionArgs();
    args.setName('basic');
    const answer = await org1.run('QueryApprovedChaincodeDefinition', args);
    const latest = peer.lifecycle.QueryApprovedChaincodeDefinitionResult.deserializeBinary(answer.payload);
    expect([latest.getSequence(), latest.getSource()?.getLocalPackage()?.getPackageId()]).toEqual([2, 'basic:1']);
  });

  it("lists a chaincode's defined collections and the implicit collection of every organisation", async () => {
    const { channel } = network.org1;
    const state = channel.ledger.state;
    expect(await channel.collectionNames('basic', state)).toEqual(
      new Set(['kept', '_implicit_org_Org1MSP', '_implicit_org_Org2MSP']),
    );
    expect(await channel.collectionNames('_lifecycle', state)).toEqual(
      new Set(['_implicit_org_Org1MSP', '_implicit_org_Org2MSP']),
    );
    expect(await channel.collectionNames('nothing', state)).toBeNull();
    const definition = await new ChaincodeDefinitions(state).find('basic');
    expect([...(definition?.collections.byName.keys() ?? [])]).toEqual(['kept']);
    expect(definition?.collections.byName.get('kept')?.blockToLive).toBe(7);
  });
});

describe('state in the ledger', () => {
  it('does not run a legacy (lscc) chaincode, and allows it to be defined again with the same collections', async () => {
    await using network = await LifecycleNetwork.start();
    const { org1, org2 } = network;
    for (const one of network.peers) {
      await write(one, 'lscc', 'old', chaincodeData({ name: 'old' }));
      await write(one, 'lscc', 'old~collection', collectionsOf({ name: 'kept', blockToLive: 7 }));
    }
    const endorsementInfo = async () => {
      await using query = await org1.channel.query();
      return await org1.definitions.endorsementInfo(CHANNEL, 'old', query);
    };
    await expect(endorsementInfo()).rejects.toMatchObject({ code: 'legacy' });
    expect(await org1.channel.collectionNames('old', org1.channel.ledger.state)).toEqual(new Set(['kept']));
    expect((await org1.definitions.anyDefinition(CHANNEL, 'old'))?.definition).toMatchObject({ legacy: true });
    expect(await org1.run('ApproveChaincodeDefinitionForMyOrg', approval({ name: 'old' }))).toMatchObject({
      status: 500,
      message: expect.stringContaining('does not contain previously defined collections') as string,
    });

    const again = { name: 'old', collections: [kept] };
    await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval(again));
    await network.submit(org2, 'ApproveChaincodeDefinitionForMyOrg', approval(again));
    expect(await network.submit(org1, 'CommitChaincodeDefinition', commitment(again))).toBe('VALID');
    expect(await endorsementInfo()).toMatchObject({ endorsementPlugin: 'escc' });
  });

  it('reports lifecycle state that the lifecycle chaincode cannot have written', async () => {
    await using network = await LifecycleNetwork.start();
    const { org1 } = network;
    await write(org1, '_lifecycle', 'namespaces/fields/basic/Sequence', Buffer.from([0x12, 0x00]));
    expect(await org1.run('CheckCommitReadiness', readiness())).toMatchObject({
      status: 500,
      message:
        "failed to invoke backing implementation of 'CheckCommitReadiness': could not get current sequence: expected key namespaces/fields/basic/Sequence to encode a value of type Int64, but was []byte",
    });
    await using query = await org1.channel.query();
    await expect(org1.definitions.endorsementInfo(CHANNEL, 'basic', query)).rejects.toMatchObject({ code: 'state' });
    await write(org1, '_lifecycle', 'namespaces/metadata/odd', Buffer.from('no message'));
    expect((await org1.run('QueryChaincodeDefinitions', new Uint8Array(0))).message).toMatch(
      /could not query namespace metadata: error unmarshalling metadata for key namespaces\/metadata\/odd: /,
    );
  });
});

/** Writes directly to the state, bypassing the ledger. */
async function write({ channel }: LifecyclePeer, namespace: string, key: string, value: Uint8Array): Promise<void> {
  const updates = new StateUpdates();
  updates.putPublic(namespace, key, { value, metadata: null, version: { block: 0, tx: 0 } });
  await channel.ledger.state.apply(updates, null);
}

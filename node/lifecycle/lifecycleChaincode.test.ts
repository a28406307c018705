import { peer } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import {
  approval,
  commitment,
  readiness,
  type LifecyclePeer,
  LifecycleNetwork,
} from '#test/kit/peer/lifecycleNetwork.ts';
import { callSystemChaincode } from '#test/kit/peer/callSystemChaincode.ts';

const { lifecycle } = peer;

const packageOf = (label: string): Promise<Uint8Array> =>
  createPackage({ label, type: 'ccaas', connection: { address: '127.0.0.1:7052' } });

const install = async (at: LifecyclePeer, bytes: Uint8Array) => {
  const args = new lifecycle.InstallChaincodeArgs();
  args.setChaincodeInstallPackage(bytes);
  return at.run('InstallChaincode', args, 'outside any channel');
};

const ready = async (at: LifecyclePeer, args = readiness()) => {
  const { status, message, payload } = await at.run('CheckCommitReadiness', args);
  const result = lifecycle.CheckCommitReadinessResult.deserializeBinary(payload);
  return {
    status,
    message,
    approvals: Object.fromEntries(Array.from(result.getApprovalsMap().entries())),
    mismatches: Object.fromEntries(
      Array.from(result.getMismatchesMap().entries(), ([mspId, one]) => [mspId, one.getItemsList()]),
    ),
  };
};

const infoOf = async ({ channel, definitions }: LifecyclePeer, name = 'basic') => {
  await using query = await channel.simulator('tx');
  return await definitions.endorsementInfo('own', name, query);
};

describe('a chaincode definition', () => {
  let network: LifecycleNetwork;
  let packageId: string;
  beforeAll(async () => {
    network = await LifecycleNetwork.start();
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it('lets endorsers find a chaincode after it is installed, approved by each organisation and committed', async () => {
    const { org1, org2 } = network;
    const bytes = await packageOf('basic_1.0');
    const installed = await install(org1, bytes);
    expect(installed).toMatchObject({ status: 200, message: '' });
    packageId = lifecycle.InstallChaincodeResult.deserializeBinary(installed.payload).getPackageId();
    expect(packageId).toMatch(/^basic_1\.0:[0-9a-f]{64}$/);
    await install(org2, bytes);

    expect(await ready(org1)).toMatchObject({
      approvals: { Org1MSP: false, Org2MSP: false },
      mismatches: { Org1MSP: ['ChaincodeParameters'], Org2MSP: ['ChaincodeParameters'] },
    });
    expect(await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval({ packageId }))).toBe('VALID');
    // Every peer sees the approval in the hashes, even without the private data.
    for (const one of network.peers) {
      expect(await ready(one)).toMatchObject({
        approvals: { Org1MSP: true, Org2MSP: false },
        mismatches: { Org2MSP: ['ChaincodeParameters'] },
      });
    }
    expect(await ready(org2, readiness({ version: '1.1', validationPlugin: 'other' }))).toMatchObject({
      approvals: { Org1MSP: false, Org2MSP: false },
      mismatches: { Org1MSP: ['EndorsementInfo', 'ValidationInfo'], Org2MSP: ['ChaincodeParameters'] },
    });
    expect(await org2.run('CommitChaincodeDefinition', commitment())).toMatchObject({
      status: 500,
      message:
        "failed to invoke backing implementation of 'CommitChaincodeDefinition': chaincode definition not agreed to by this org (Org2MSP)",
    });
    expect(await infoOf(org1)).toBeNull();

    expect(await network.submit(org2, 'ApproveChaincodeDefinitionForMyOrg', approval())).toBe('VALID');
    expect(await network.submit(org1, 'CommitChaincodeDefinition', commitment())).toBe('VALID');
    expect(await infoOf(org1)).toEqual({
      version: '1.0',
      enforceInit: false,
      packageId,
      endorsementPlugin: 'escc',
    });
    // The definition was approved without a package, so nothing runs, although the package is installed.
    expect(await infoOf(org2)).toMatchObject({ packageId: null });
  });

  it('assigns a package through a later approval of the same definition', async () => {
    const { org2 } = network;
    expect(await network.submit(org2, 'ApproveChaincodeDefinitionForMyOrg', approval({ packageId }))).toBe('VALID');
    expect(await infoOf(org2)).toMatchObject({ packageId });
  });

  it('returns the definition from the lifecycle queries', async () => {
    const { org1 } = network;
    const definitionArgs = new lifecycle.QueryChaincodeDefinitionArgs();
    definitionArgs.setName('basic');
    const one = await org1.run('QueryChaincodeDefinition', definitionArgs);
    const definition = lifecycle.QueryChaincodeDefinitionResult.deserializeBinary(one.payload);
    expect(definition.toObject()).toMatchObject({
      sequence: 1,
      version: '1.0',
      endorsementPlugin: 'escc',
      validationPlugin: 'vscc',
      initRequired: false,
      collections: { configList: [] },
      approvalsMap: [
        ['Org1MSP', true],
        ['Org2MSP', true],
      ],
    });
    const policy = peer.ApplicationPolicy.deserializeBinary(definition.getValidationParameter_asU8());
    expect(policy.getChannelConfigPolicyReference()).toBe('/Channel/Application/Endorsement');

    const all = await org1.run('QueryChaincodeDefinitions', new lifecycle.QueryChaincodeDefinitionsArgs());
    const definitions = lifecycle.QueryChaincodeDefinitionsResult.deserializeBinary(all.payload);
    expect(definitions.getChaincodeDefinitionsList().map((each) => [each.getName(), each.getSequence()])).toEqual([
      ['basic', 1],
    ]);

    const approvedArgs = new lifecycle.QueryApprovedChaincodeDefinitionArgs();
    approvedArgs.setName('basic');
    const mine = await org1.run('QueryApprovedChaincodeDefinition', approvedArgs);
    const approved = lifecycle.QueryApprovedChaincodeDefinitionResult.deserializeBinary(mine.payload);
    expect(approved.getSequence()).toBe(1);
    expect(approved.getSource()?.getLocalPackage()?.getPackageId()).toBe(packageId);

    const allMine = await org1.run(
      'QueryApprovedChaincodeDefinitions',
      new lifecycle.QueryApprovedChaincodeDefinitionsArgs(),
    );
    const list = lifecycle.QueryApprovedChaincodeDefinitionsResult.deserializeBinary(allMine.payload);
    expect(list.getApprovedChaincodeDefinitionsList().map((each) => [each.getName(), each.getSequence()])).toEqual([
      ['basic', 1],
    ]);
  });

  it('lists a definition with the packages that it refers to', async () => {
    const { org1 } = network;
    await install(org1, await packageOf('unused'));
    const all = await org1.run(
      'QueryInstalledChaincodes',
      new lifecycle.QueryInstalledChaincodesArgs(),
      'outside any channel',
    );
    const list = lifecycle.QueryInstalledChaincodesResult.deserializeBinary(all.payload).getInstalledChaincodesList();
    expect(list.map((one) => [one.getLabel(), one.getReferencesMap().getLength()])).toEqual([
      ['basic_1.0', 1],
      ['unused', 0],
    ]);
    const args = new lifecycle.QueryInstalledChaincodeArgs();
    args.setPackageId(packageId);
    const one = await org1.run('QueryInstalledChaincode', args, 'outside any channel');
    const result = lifecycle.QueryInstalledChaincodeResult.deserializeBinary(one.payload);
    expect(result.getReferencesMap().get('own')?.toObject()).toEqual({
      chaincodesList: [{ name: 'basic', version: '1.0' }],
    });
    const packageArgs = new lifecycle.GetInstalledChaincodePackageArgs();
    packageArgs.setPackageId(packageId);
    const { payload } = await org1.run('GetInstalledChaincodePackage', packageArgs, 'outside any channel');
    const bytes = lifecycle.GetInstalledChaincodePackageResult.deserializeBinary(payload);
    expect(bytes.getChaincodeInstallPackage_asU8()).toEqual(new Uint8Array(await packageOf('basic_1.0')));
  });

  it('upgrades a definition one sequence at a time, and endorsers use the new definition', async () => {
    const { org1, org2 } = network;
    const next = { sequence: 2, version: '2.0', initRequired: true };
    const changes: string[] = [];
    const stop = org1.definitions.onChange((channelId) => changes.push(channelId));
    await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval({ ...next, packageId }));
    await network.submit(org2, 'ApproveChaincodeDefinitionForMyOrg', approval(next));
    const running = await org1.channel.simulator('before');
    expect(await network.submit(org2, 'CommitChaincodeDefinition', commitment(next))).toBe('VALID');
    stop();
    expect(changes).toEqual(['own', 'own', 'own']);
    expect(await infoOf(org1)).toMatchObject({ version: '2.0', enforceInit: true, packageId });
    // A transaction that began before the change gets an error.
    await expect(org1.definitions.endorsementInfo('own', 'basic', running)).rejects.toThrow(
      "chaincode cache at sequence 2 but current sequence is 1, chaincode definition for 'basic' changed during invoke",
    );
    await running.done();
    expect(await infoOf(org2)).toMatchObject({ version: '2.0', packageId: null });
  });

  it("does not endorse a chaincode whose definition was committed without this organisation's approval", async () => {
    const { org1, org2 } = network;
    await network.submit(org1, 'ApproveChaincodeDefinitionForMyOrg', approval({ name: 'alone', packageId }));
    await network.submit(org1, 'CommitChaincodeDefinition', commitment({ name: 'alone' }));
    expect(await infoOf(org1, 'alone')).toMatchObject({ packageId });
    await expect(infoOf(org2, 'alone')).rejects.toThrow(
      "chaincode definition for 'alone' at sequence 1 on channel 'own' has not yet been approved by this org",
    );
    const { definitions } = org2;
    expect((await definitions.definitions('own')).map(({ name, approved }) => [name, approved])).toEqual([
      ['alone', false],
      ['basic', true],
    ]);
  });
});

describe('invalid calls', () => {
  it('refuses invalid calls with the error messages of a Go peer', async () => {
    await using network = await LifecycleNetwork.start();
    const { lifecycle: chaincode, channel } = network.org1;
    const messageOf = async (...args: string[]) => {
      const { response } = await callSystemChaincode(chaincode, { args: args.map((one) => Buffer.from(one)), channel });
      expect(response.status).toBe(500);
      return response.message;
    };
    expect(await messageOf()).toBe('lifecycle scc must be invoked with arguments');
    expect(await messageOf('InstallChaincode')).toBe(
      'lifecycle scc operations require exactly two arguments but received 1',
    );
    expect(await messageOf('InstallChaincode', '', '')).toBe(
      'lifecycle scc operations require exactly two arguments but received 3',
    );
    expect(await messageOf('constructor', '')).toBe(
      "failed to invoke backing implementation of 'constructor': receiver *lifecycle.Invocation.constructor does not exist",
    );
    expect(await messageOf('QueryChaincodeDefinition', 'no message')).toMatch(
      /^failed to invoke backing implementation of 'QueryChaincodeDefinition': could not decode input arg for \*lifecycle\.Invocation\.QueryChaincodeDefinition: /,
    );
  });
});

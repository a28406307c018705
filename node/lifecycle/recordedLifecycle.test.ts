import { peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { decodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { recordedChain, VERSIONS } from '../../test/unit/commitBlocks.ts';
import { ChaincodeDefinitionCache } from './chaincodeDefinitionCache.ts';
import { InstalledPackages } from './installedPackages.ts';
import { LifecycleChaincode } from './lifecycleChaincode.ts';
import { callSystemChaincode } from '#test/kit/peer/callSystemChaincode.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { TestPeerChannel } from '#test/kit/peer/testPeerChannel.ts';

/** Blocks contain no signed proposals, so access control is tested elsewhere. */
const EVERYBODY = { check: () => Promise.resolve() };
const NO_STORE = {
  save: () => Promise.reject(new Error('none')),
  load: () => Promise.reject(new Error('none')),
  remove: () => Promise.resolve(),
  list: () => Promise.resolve([]),
};

const APPROVE = 'ApproveChaincodeDefinitionForMyOrg';
const FIRST = [`1 ${APPROVE} Org1MSP`, `2 ${APPROVE} Org2MSP`, '3 CommitChaincodeDefinition Org1MSP'];
/** Block, function and organisation of the first endorser. The first network changes its definition and adds a third organisation. */
const RECORDED = {
  'v3.1.5': [
    ...FIRST,
    `46 ${APPROVE} Org1MSP`,
    `47 ${APPROVE} Org2MSP`,
    '48 CommitChaincodeDefinition Org1MSP',
    `68 ${APPROVE} Org3MSP`,
  ],
  'v2.5.9': FIRST,
};

describe.each(VERSIONS)('the lifecycle transactions of a network of Go peers, %s', (version) => {
  it('produces the same read-write sets as the Go peers, byte for byte', async () => {
    const chain = recordedChain(version);
    using folder = temporaryFolder();
    await using channel = await TestPeerChannel.open(folder.path, chain.channel);
    const channels = { channel: () => channel, list: () => [chain.channel] };
    const packages = await InstalledPackages.open({ store: NO_STORE, builder: null });
    const seen: string[] = [];
    for (const bytes of chain.blocks) {
      const block = BlockView.fromBytes(bytes);
      const privateData: TxPrivateData[] = [];
      for (const [tx, envelope] of block.envelopes.entries()) {
        if (envelope.channelHeader.typeName !== 'ENDORSER_TRANSACTION') {
          continue;
        }
        const { action } = envelope.transaction;
        if (action.invocation.chaincode.name !== LIFECYCLE_NAMESPACE) {
          continue;
        }
        const mspId = action.endorsers[0]?.mspId ?? '';
        const definitions = new ChaincodeDefinitionCache({ mspId }, { channels, packages });
        const lifecycle = new LifecycleChaincode({ mspId }, { channels, access: EVERYBODY, packages, definitions });
        const { response, results } = await callSystemChaincode(lifecycle, { args: action.invocation.args, channel });
        expect(response.message).toBe('');
        expect(response.status).toBe(action.response?.status);
        expect(response.payload).toEqual(action.response?.payload);
        const recorded = resultsOf(action.proposalResponsePayloadBytes);
        const ours = results?.publicBytes ?? new Uint8Array(0);
        expect(readable(ours)).toEqual(readable(recorded));
        expect(Buffer.compare(ours, recorded)).toBe(0);
        if (results?.privateBytes != null) {
          privateData.push(decodeTxPrivateData(tx, results.privateBytes));
        }
        seen.push(`${block.number} ${action.functionName} ${mspId}`);
      }
      // Private data must match the hashes in the block, so the data that an organisation's peers would exchange is identical too.
      await channel.commit(bytes, privateData);
    }
    expect(seen).toEqual(RECORDED[version]);
  });
});

function resultsOf(proposalResponsePayload: Uint8Array): Uint8Array {
  const payload = peer.ProposalResponsePayload.deserializeBinary(proposalResponsePayload);
  return peer.ChaincodeAction.deserializeBinary(payload.getExtension_asU8()).getResults_asU8();
}

function readable(bytes: Uint8Array): unknown {
  return ReadWriteSetView.fromBytes(bytes).namespaces.map(({ namespace, reads, writes, collections }) => ({
    namespace,
    reads,
    writes,
    collections,
  }));
}

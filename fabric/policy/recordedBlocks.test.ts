import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { type RecordedSet, vendoredBlocks, vendoredRecording, VERSIONS } from '#test/kit/blocks/recordedBlocks.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { MspManager } from '#fabric/msp/mspManager.ts';
import { blocksWithChannel, type RecordedChannel } from '#test/kit/channel/recordedChannel.ts';
import type { SignedData } from './policy.ts';
import { POLICY_PATHS, PolicyManager } from './policyManager.ts';

const endorsements = ({ transaction: { action } }: EnvelopeView): SignedData[] =>
  action.endorsements.map(({ endorser, signature }) => ({
    data: Buffer.concat([action.proposalResponsePayloadBytes, endorser]),
    identity: endorser,
    signature,
  }));

const blockSignatures = (block: BlockView): SignedData[] => {
  const bytes = block.message.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.SIGNATURES] as Uint8Array;
  const metadata = decodeMessage(common.Metadata, bytes, 'common.Metadata');
  return metadata.getSignaturesList().map((one) => ({
    data: Buffer.concat([
      metadata.getValue_asU8(),
      one.getSignatureHeader_asU8(),
      blockHeaderBytes(block.number, block.previousHash, block.dataHash),
    ]),
    identity: block.signatures[0]?.creator as Uint8Array,
    signature: one.getSignature_asU8(),
  }));
};

const managers = new WeakMap<RecordedChannel, PolicyManager>();
function policiesOf(channel: RecordedChannel): PolicyManager {
  let policies = managers.get(channel);
  if (policies === undefined) {
    policies = PolicyManager.fromGroup(channel.root, channel.msps);
    managers.set(channel, policies);
  }
  return policies;
}

const isEndorsed = ({ channelHeader }: EnvelopeView) => channelHeader.typeName === 'ENDORSER_TRANSACTION';

/** Verifies a whole recording. Counts the successful checks and lists the failures. */
async function checkAll(set: RecordedSet) {
  const failures: string[] = [];
  const count = { blocks: 0, creators: 0, endorsements: 0 };
  const holds = async (msps: MspManager, { data, identity, signature }: SignedData, what: string) => {
    const signer = msps.deserializeIdentity(identity);
    signer.validate();
    const answers = [await signer.verify(data, signature), await signer.verify(data.subarray(1), signature)];
    if (answers.join() !== 'true,false') {
      failures.push(`${what}: ${signer.label}`);
    }
  };
  for (const { block, channel } of blocksWithChannel(set)) {
    const where = `block ${block.number}`;
    const policy = policiesOf(channel).policyOrReject(POLICY_PATHS.blockValidation);
    const result = await policy.evaluate(blockSignatures(block));
    if (!result.satisfied || result.rejected.length > 0) {
      failures.push(`${where}: ${result.reason}`);
    }
    count.blocks++;
    for (const envelope of block.envelopes) {
      const { creator: identity } = envelope.signatureHeader;
      const data = envelope.payloadBytes;
      await holds(channel.msps, { data, identity, signature: envelope.signature }, `creator in ${where}`);
      count.creators++;
      for (const endorsement of isEndorsed(envelope) ? endorsements(envelope) : []) {
        await holds(channel.msps, endorsement, `endorser in ${where}`);
        count.endorsements++;
      }
    }
  }
  return { ...count, failures };
}

/** The default endorsement policy's result for each transaction that it governs, with the recorded validation code. */
async function defaultResults(
  set: RecordedSet,
): Promise<readonly { readonly code: string; readonly satisfied: boolean }[]> {
  const told: { code: string; satisfied: boolean }[] = [];
  for (const { block, channel } of blocksWithChannel(set)) {
    const policy = policiesOf(channel).policyOrReject(POLICY_PATHS.endorsement);
    // From block 48 on, the chaincode has its own policy. Configurations and _lifecycle follow other policies.
    for (const [index, envelope] of block.number >= 48 ? [] : block.envelopes.entries()) {
      if (isEndorsed(envelope) && envelope.headerChaincode === 'basic') {
        const { satisfied } = await policy.evaluate(endorsements(envelope));
        told.push({ code: block.validationCodeName(index) as string, satisfied });
      }
    }
  }
  return told;
}

describe('blocks of real networks', () => {
  it.each(VERSIONS)('%s: block signatures, creators and endorsers are valid', async (version) => {
    const { failures, ...count } = await checkAll(vendoredRecording(version));
    expect(failures).toEqual([]);
    expect(count.blocks).toBeGreaterThan(15);
    expect(count.creators).toBeGreaterThan(20);
    expect(count.endorsements).toBeGreaterThan(30);
  });

  it('v3.1.5: the default endorsement policy agrees with each recorded validation code', async () => {
    const told = await defaultResults(vendoredBlocks('v3.1.5'));
    expect(told.length).toBeGreaterThan(20);
    expect(new Set(told.map(({ code }) => code)).size).toBeGreaterThan(2);
    expect(told.map(({ satisfied }) => satisfied)).toEqual(
      told.map(({ code }) => code !== 'ENDORSEMENT_POLICY_FAILURE'),
    );
    expect(told.some(({ satisfied }) => !satisfied)).toBe(true);
  });
});

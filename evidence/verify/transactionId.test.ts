import { hash, randomBytes } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { afterAll, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker, readWriteSet, signedTransaction, type TransactionParts } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { evidenceOfBlocks } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
const channel = 'mychannel';
const [org1, org2] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('Org2MSP', 'peer')];
const orderers = makeOrganization('OrdererMSP', 'orderer');
const genesis = genesisEnvelope(channel, channelConfig([org1, org2], orderers));
const nonce = randomBytes(24);
const txId = hash('sha256', Buffer.concat([nonce, org1.client.identity]), 'hex');

const transaction = (parts: Partial<TransactionParts> = {}): Uint8Array =>
  signedTransaction({
    channelId: channel,
    creator: org1.client,
    endorsers: [org1.node],
    chaincode: 'basic',
    results: readWriteSet([{ namespace: 'basic', writes: [{ key: 'a', value: 'b' }] }]),
    ...parts,
  });
const genuine = transaction({ nonce });
const asConfiguration = transaction({ creator: org2.client, txId, type: common.HeaderType.CONFIG });

/** Block 1 has the genuine transaction and block 2 has this envelope. The exporter shows only one of them. */
async function verified(envelope: Uint8Array, { shown = 2, withoutOthers = false } = {}) {
  const maker = new BlockMaker(orderers.node);
  // A verifier refuses a whole block in which a configuration is not alone.
  const others = envelope === asConfiguration && !withoutOthers ? [] : [transaction()];
  const chain = [[genesis], [genuine], [envelope, ...others]].map((data) => BlockView.fromBytes(maker.next(data)));
  const blocks = chain.filter(({ number }) => number === 0 || number === shown);
  await using recorded = await evidenceOfBlocks({ channel, blocks }, mkdtempSync(join(folder.path, 'export')));
  const subject = { kind: 'transaction', channel, txId } as const;
  const { path } = await recorded.write('export.zip', { subject, withoutOthers });
  const evidence = new EvidenceFiles(await EvidenceFiles.read(path));
  return evidence.verified(folder.path, { certificates: [], blocks: chain.slice(0, 1) });
}

it.each([
  ['that another client signed', transaction({ creator: org2.client, txId })],
  ['of the type CONFIG, whose ID Fabric does not check', asConfiguration],
  ["with a broken signature of the ID's owner", genuine.with(genuine.length - 1, (genuine.at(-1) as number) ^ 1)],
  ['that its owner signed, but not as a transaction', transaction({ nonce, actions: 0 })],
])('proves nothing about a transaction from an envelope with its ID %s', async (_name, envelope) => {
  const verification = await verified(envelope);
  const proofs = verification.statements.filter(({ verdict }) => verdict === 'proved').map(({ text }) => text);
  const aboutId = proofs.filter((text) => text.includes(txId.slice(0, 16)));
  expect(aboutId.filter((text) => !text.startsWith('An envelope that claims the ID'))).toEqual([]);
  expect(codesOf(verification, 'proved')).toContain('envelope_in_block');
  expect(codesOf(verification, 'stated')).toEqual(expect.arrayContaining(['claimed_id', 'earlier_copy']));
});

it('says that an earlier copy may exist unless the file has all earlier blocks', async () => {
  const replayed = await verified(genuine);
  expect(codesOf(replayed, 'proved')).toContain('in_block');
  expect(codesOf(replayed, 'stated')).toContain('earlier_copy');
  expect(codesOf(await verified(genuine, { shown: 1 }), 'stated')).not.toContain('earlier_copy');
});

it('refuses a reduced block with an envelope of the type CONFIG', async () => {
  const verification = await verified(asConfiguration, { withoutOthers: true });
  expect(codesOf(verification, 'failed')).toContain('reduced_configuration');
});

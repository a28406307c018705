import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { nextChain } from '#trace/record/recordChain.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { evidenceOfBlocks } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Trust } from './trust.ts';

/** Forgeries that need keys: the exporter is a member of the network, or builds one with the same names. */

const folder = temporaryFolder();
afterAll(folder.remove);
const channel = 'mychannel';
const [org1, namesake] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('Org1MSP', 'peer')];
const orderers = makeOrganization('OrdererMSP', 'orderer');

/** Evidence about the first transaction of block 2, so that only the list of headers links it with block 0. */
async function exported({
  members = org1,
  ordering = orderers,
  blockSigner = orderers.node,
  endorser = members.node,
  recorder = null,
}: {
  readonly members?: typeof org1;
  readonly ordering?: typeof org1;
  readonly blockSigner?: Signer;
  readonly endorser?: Signer;
  readonly recorder?: Signer | null;
} = {}) {
  const maker = new BlockMaker(blockSigner);
  const results = readWriteSet([{ namespace: 'basic', writes: [{ key: 'a', value: 'b' }] }]);
  const transaction = (): Uint8Array =>
    signedTransaction({
      channelId: channel,
      creator: members.client,
      endorsers: [endorser],
      chaincode: 'basic',
      results,
    });
  const genesis = genesisEnvelope(channel, channelConfig([members], ordering));
  const blocks = [[genesis], [transaction()], [transaction(), transaction()]].map((data) =>
    BlockView.fromBytes(maker.next(data)),
  );
  const txId = blocks[2]?.envelopes[0]?.channelHeader.txId as string;
  const seenBy = recorder === null ? null : { signer: recorder, txId };
  await using recorded = await evidenceOfBlocks({ channel, blocks }, mkdtempSync(join(folder.path, 'export')), seenBy);
  const { path } = await recorded.write('export.zip', { subject: { kind: 'transaction', channel, txId } });
  const [first, , last] = blocks as [BlockView, BlockView, BlockView];
  const rootsOf = (msp: string): readonly Certificate[] =>
    ChannelBundle.fromBlock(first).mspManager.msp(msp)?.authorities.configuredRoots ?? [];
  return {
    evidence: new EvidenceFiles(await EvidenceFiles.read(path)),
    last,
    byBlock: { certificates: [], blocks: [first] } satisfies Trust,
    byCa: (msp: string): Trust => ({ certificates: rootsOf(msp), blocks: [] }),
  };
}

describe('trust', () => {
  it('confirms a trusted orderer CA, and marks the other CAs of a configuration that the orderers signed as vouched for', async () => {
    const { evidence, byCa } = await exported();
    const verification = await evidence.verified(folder.path, byCa('OrdererMSP'));
    expect(verification.result).toBe('correct');
    expect(verification.authorities.map(({ msp, trust }) => [msp, trust])).toEqual([
      ['OrdererMSP', 'confirmed'],
      ['Org1MSP', 'vouched'],
    ]);
  });

  it("says that the proofs depend on the file's own CAs if the user supplies no trust anchors", async () => {
    const verification = await (await exported()).evidence.verified(folder.path);
    expect(codesOf(verification, 'stated')).toContain('no_trust');
    expect(verification.authorities.map(({ trust }) => trust)).toEqual(['unconfirmed', 'unconfirmed']);
  });

  it("marks a member's CA as an orderer CA if that member also orders the blocks", async () => {
    const member = makeOrganization('Org2MSP', 'orderer');
    const { evidence } = await exported({ ordering: member, blockSigner: member.node });
    const { authorities } = await evidence.verified(folder.path);
    expect(authorities.map(({ msp, actsForOrderers }) => [msp, actsForOrderers])).toEqual([
      ['Org1MSP', false],
      ['Org2MSP', true],
    ]);
  });

  it("lists the CA of a reduced block's signer even if no header chain links the block to its configuration", async () => {
    // The header of the reduced block makes the blocks before it authentic.
    const { evidence, last } = await exported();
    const { number, previousHash, dataHash, metadata } = last;
    const reduced = BlockView.fromParts({
      number,
      previousHash,
      dataHash,
      metadata,
      data: last.data.with(1, new Uint8Array(0)),
    });
    evidence.files.set('blocks/mychannel/2.block', Buffer.from(reduced.bytes));
    Object.assign(evidence.manifest.parts.find((part) => part.number === 2) ?? {}, { omitted: [1] });
    evidence.removeParts(({ kind }) => kind === 'headers');
    const { authorities } = await evidence.verified(folder.path);
    expect(authorities).toContainEqual(expect.objectContaining({ msp: 'OrdererMSP', actsForOrderers: true }));
  });

  it("does not accept a client of a trusted CA as an orderer, although the client's forged configuration says so", async () => {
    const { evidence, byCa } = await exported({ ordering: org1, blockSigner: org1.client });
    expect(codesOf(await evidence.verified(folder.path, byCa('Org1MSP')), 'failed')).toEqual(['untrusted_orderer']);
    const untrusted = await evidence.verified(folder.path);
    expect(codesOf(untrusted, 'missing')).toEqual(['not_an_orderer']);
    expect(codesOf(untrusted, 'proved')).not.toContain('in_block');
  });

  it('does not prove the signers of a forged transaction under a forged configuration and a genuine header', async () => {
    const genuine = await exported();
    const { evidence, last } = await exported({ members: namesake });
    const { number, previousHash, dataHash, metadata, hash } = genuine.last;
    const data = last.data.with(1, new Uint8Array(0));
    const reduced = BlockView.fromParts({ number, previousHash, dataHash, metadata, data });
    evidence.files.set('blocks/mychannel/2.block', Buffer.from(reduced.bytes));
    Object.assign(evidence.manifest.parts.find((part) => part.number === 2) ?? {}, { omitted: [1] });
    evidence.removeParts(({ kind }) => kind === 'headers');
    evidence.editTraces((trace) => ({
      ...trace,
      block: { number, index: 0, hash: Buffer.from(hash).toString('hex') },
    }));
    const verification = await evidence.verified(folder.path, genuine.byCa('OrdererMSP'));
    expect(codesOf(verification, 'proved')).toEqual(['exporter_signature']);
    expect(codesOf(verification, 'missing')).toContain('untrusted_configuration');
  });

  it('does not prove that a transaction is in a block whose signatures cannot be checked', async () => {
    const { evidence, byBlock } = await exported({ members: namesake });
    evidence.removeParts(({ number, kind }) => number === 0 || kind === 'headers');
    const verification = await evidence.verified(folder.path, byBlock);
    expect(verification.result).toBe('incomplete');
    expect(codesOf(verification, 'proved')).toEqual(['exporter_signature']);
  });

  it("does not name an endorser whose certificate is not from its organisation's CA", async () => {
    const { evidence, byBlock } = await exported({ endorser: namesake.node });
    const verification = await evidence.verified(folder.path, byBlock);
    expect(codesOf(verification, 'proved')).not.toContain('endorsed');
    expect(codesOf(verification, 'stated')).toContain('endorsement_not_valid');
  });
});

describe("a node's records", () => {
  it.each([
    ['a peer of the channel', org1.other, 'proved', 'records_signed'],
    ['a client of the channel', org1.client, 'failed', 'record_signer'],
    ['a peer of another CA with the same name', namesake.other, 'failed', 'record_signer'],
    ['a peer of an unknown organisation', makeOrganization('Org9MSP', 'peer').node, 'stated', 'node_not_known'],
  ] as const)(
    "accepts or rejects a node's records according to their signer: %s",
    async (_name, recorder, status, code) => {
      const { evidence, byBlock } = await exported({ recorder });
      const verification = await evidence.verified(folder.path, byBlock);
      expect(codesOf(verification, status)).toContain(code);
      expect(codesOf(verification, 'proved').includes('records_signed')).toBe(status === 'proved');
    },
  );

  it('does not prove records after the last seal, because anybody can continue the chain there', async () => {
    const { evidence, byBlock } = await exported({ recorder: org1.other });
    evidence.editLines(evidence.path('records'), (lines) => {
      const chain = (lines.at(-1) as string).slice(-67, -3);
      const content = `${(lines[0] as string).replace(/"seq":\d+,"chain".*$/, '"seq":99')}}}`;
      return [...lines, `${content.slice(0, -2)},"chain":"${nextChain(chain, content)}"}}`];
    });
    const { statements } = await evidence.verified(folder.path, byBlock);
    expect(statements).toContainEqual({
      verdict: 'stated',
      code: 'records_not_signed',
      text: expect.stringMatching(/for records \d+ to 99\./),
    });
  });
});

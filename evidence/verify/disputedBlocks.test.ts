import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { rolePrincipal } from '#fabric/policy/policyDsl.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { CraftedChain } from '#test/kit/blocks/disputedChain.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { evidenceOfBlocks } from '#test/kit/evidence/recordedEvidence.ts';
import { outOf, withLevels, withNegativeThreshold, withPolicies } from '#test/kit/policies/craftedPolicies.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);
const channel = 'disputed';
const parts = {
  channelId: channel,
  org1: makeOrganization('Org1MSP', 'peer'),
  org2: makeOrganization('Org2MSP', 'peer'),
  orderers: makeOrganization('OrdererMSP', 'orderer'),
  ordererAddress: 'orderer.invalid:7050',
};

const transaction = (chain: CraftedChain, title: string) => chain.transaction(title, ['VALID', 'VALID'], {});

/** Verifies the evidence about a transaction in a further block. */
async function verified(chain: CraftedChain) {
  chain.add(transaction(chain, 'subject'));
  const blocks = chain.blocks.map((bytes) => BlockView.fromBytes(bytes));
  const { txId } = blocks.at(-1)!.envelopes[0]!.channelHeader;
  await using recorded = await evidenceOfBlocks({ channel, blocks }, mkdtempSync(join(folder.path, 'export')));
  const { path } = await recorded.write('export.zip', { subject: { kind: 'transaction', channel, txId } });
  const files = new EvidenceFiles(await EvidenceFiles.read(path));
  return await files.verified(folder.path, { certificates: [], blocks: [blocks[0]!] });
}

it.each<[string, (extra: Uint8Array, config: Uint8Array) => Uint8Array[], string]>([
  ['before it', (extra, config) => [extra, config], 'must be alone'],
  ['after it', (extra, config) => [config, extra], 'must be alone'],
  ['in its entry', (extra, config) => [Buffer.concat([extra, config])], 'is not encoded'],
])('calls a configuration block malformed that has a transaction %s', async (_, entries, reason) => {
  const chain = new CraftedChain(parts);
  const wanted = withPolicies(chain.config, [], [['Spare', outOf(0)]]);
  await chain.update(wanted, (config) => entries(transaction(chain, 'extra'), config));
  const { result, statements } = await verified(chain);
  expect([result, statements.find(({ code }) => code === 'malformed_block')?.text]).toEqual([
    'wrong',
    expect.stringContaining(reason),
  ]);
});

const DEEP = outOf(1, withLevels(9, rolePrincipal('OrdererMSP', 'member')));

it.each<[string, (chain: CraftedChain) => Parameters<CraftedChain['update']>[0], string]>([
  ['a configuration', ({ config }) => withNegativeThreshold(config), 'negative threshold -1'],
  [
    "the orderers' signatures",
    ({ config }) => withPolicies(config, ['Orderer'], [['BlockValidation', DEEP]]),
    'more than 8 levels',
  ],
])('names the releases that accept %s that Fabric 3.1.6 refuses, and proves the rest', async (_, change, reason) => {
  const chain = new CraftedChain(parts);
  await chain.update(change(chain));
  const verification = await verified(chain);
  expect([verification.result, codesOf(verification, 'proved')]).toEqual([
    'correct',
    expect.arrayContaining(['configuration_update', 'in_block', 'creator']),
  ]);
  expect(verification.statements.filter(({ code }) => code === 'older_rules')).toEqual([
    {
      verdict: 'stated',
      code: 'older_rules',
      text: expect.stringMatching(
        `accepted under Fabric up to 3.1.5 and 2.5, and FTL up to 0.5.0; Fabric 3.1.6 refuses it: .*${reason}`,
      ),
    },
  ]);
});

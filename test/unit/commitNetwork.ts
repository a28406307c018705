import { policyReference, signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import {
  BlockMaker,
  definitionWrites,
  type DefinitionParts,
  type NamespaceWrites,
  readWriteSet,
  signedTransaction,
  type TransactionParts,
} from '../kit/blocks/signedBlocks.ts';
import {
  channelConfig,
  genesisEnvelope,
  makeOrganization,
  signaturePolicyBytes,
  type TestOrganization,
} from '../kit/channel/signedChannel.ts';
import { ownOrganization } from '../kit/organization/ownOrganization.ts';
import { commitAll, testLedger, type TestLedger, type TestLedgerOptions } from './commitBlocks.ts';

export const CHANNEL = 'own';

/** Keys are made once for all tests of a file. */
export const org1 = ownOrganization('Org1MSP');
export const org2: TestOrganization = makeOrganization('Org2MSP', 'peer');
export const orderers: TestOrganization = makeOrganization('OrdererMSP', 'orderer');
/** An organisation that is not a member of the channel. */
export const stranger: TestOrganization = makeOrganization('StrangerMSP', 'peer');

export const policyText = (text: string): Uint8Array => signaturePolicyAsApplicationPolicy(signaturePolicyBytes(text));
export const BOTH = policyText("AND('Org1MSP.peer','Org2MSP.peer')");
export const EITHER = policyText("OR('Org1MSP.peer','Org2MSP.peer')");
export const MAJORITY = policyReference('/Channel/Application/Endorsement');

/** Builds a transaction of the chaincode `basic` that both organisations endorsed. `more` overrides its parts. */
export function transaction(namespaces: readonly NamespaceWrites[], more: Partial<TransactionParts> = {}): Uint8Array {
  return signedTransaction({
    channelId: CHANNEL,
    creator: org1.client,
    endorsers: [org1.node, org2.node],
    chaincode: 'basic',
    results: readWriteSet(namespaces),
    ...more,
  });
}

export const put = (key: string, value = 'v', namespace = 'basic'): NamespaceWrites => ({
  namespace,
  writes: [{ key, value }],
});

export const define = (parts: DefinitionParts): Uint8Array =>
  transaction([definitionWrites(parts)], { chaincode: '_lifecycle', version: 'syscc' });

/** Creates a channel of two organisations in its own ledger. Its chaincode `basic` has the policy MAJORITY. */
export async function ownChannel(
  options: TestLedgerOptions = {},
  definitions: readonly DefinitionParts[] = [{ name: 'basic', policy: MAJORITY }],
  config = channelConfig([org1, org2], orderers),
): Promise<TestLedger & { readonly maker: BlockMaker; block(...data: Uint8Array[]): Promise<CommittedBlock> }> {
  const test = await testLedger({ ...options, channelId: CHANNEL });
  const maker = new BlockMaker(orderers.node);
  const blocks = [maker.next([genesisEnvelope(CHANNEL, config)])];
  blocks.push(maker.next(definitions.map(define)));
  await commitAll(test.pipeline, blocks);
  return {
    ...test,
    maker,
    async block(...data) {
      const [committed] = await commitAll(test.pipeline, [maker.next(data)]);
      return committed as CommittedBlock;
    },
    [Symbol.asyncDispose]: () => test[Symbol.asyncDispose](),
  };
}

export const codesOf = (block: CommittedBlock): readonly string[] => block.transactions.map(({ codeName }) => codeName);

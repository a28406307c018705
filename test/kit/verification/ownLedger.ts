import { BlockView } from '#fabric/protos/blockView.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { CHANNEL, define, MAJORITY, orderers, org1, org2, transaction } from '#test/unit/commitNetwork.ts';
import {
  BlockMaker,
  type DefinitionParts,
  type NamespaceWrites,
  type TransactionParts,
} from '../blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, type TestOrganization } from '../channel/signedChannel.ts';

export const dayOf = (block: number): Date => new Date(Date.UTC(2026, 0, 1 + block));

/** A ledger that the orderers have signed, with whatever codes a test gives it. Block 1 defines the chaincodes. Each block has a day of its own. */
export class OwnLedger {
  readonly blocks: BlockView[] = [];
  readonly #maker = new BlockMaker(orderers.node);

  constructor(
    definitions: readonly DefinitionParts[] = [{ name: 'basic', policy: MAJORITY }],
    members: readonly TestOrganization[] = [org1, org2],
  ) {
    this.block([genesisEnvelope(CHANNEL, channelConfig(members, orderers))]).block(definitions.map(define));
  }

  /** Adds a block with one call of `basic`, which reads the chaincode's definition as an endorser does. */
  call(set: Omit<NamespaceWrites, 'namespace'>, more: Partial<TransactionParts> = {}, code: number = Code.VALID): this {
    const definition = {
      namespace: '_lifecycle',
      reads: [{ key: 'namespaces/fields/basic/Sequence', version: { block: 1, tx: 0 } }],
    };
    const time = dayOf(this.blocks.length);
    return this.block([transaction([definition, { namespace: 'basic', ...set }], { time, ...more })], [code]);
  }

  /** Adds calls that each create a key of their own. */
  calls(count: number, value = 'v'): this {
    for (let n = 0; n < count; n++) {
      const key = `key${this.blocks.length}`;
      this.call({ reads: [{ key, version: null }], writes: [{ key, value }] });
    }
    return this;
  }

  block(data: readonly Uint8Array[], codes: readonly number[] = data.map(() => Code.VALID)): this {
    const block = BlockView.fromBytes(this.#maker.next(data));
    this.blocks.push(block.withMetadata(block.metadata.with(2, Uint8Array.from(codes))));
    return this;
  }
}

import { dialectOf, FABRIC_X_REFUSED } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { catching } from '#base/tryOr.ts';
import { BlockError } from './blockError.ts';

/** The status of a committed transaction in Fabric-X. In Fabric it is NIL_ENVELOPE, which an envelope with a header cannot get. */
const COMMITTED = 1;
/** The consensus type of Fabric-X's ordering service. */
const ARMA = 'arma';

/**
 * Recognises a block of Fabric-X by its data hash, or by its content, because early releases hash some blocks as Fabric does. The header
 * type MESSAGE alone is no proof, because a client of Fabric can submit any type.
 * @param isExpected the channel already had a Fabric-X block. Blocks without a committed transaction may not be recognisable by themselves
 */
export function isFabricX(block: BlockView, isExpected = false): boolean {
  return (
    dialectOf(block) === 'fabric_x' ||
    block.envelopes.some((envelope, index) => {
      const isCommitted = block.transactionsFilter[index] === COMMITTED;
      const isProof = () => isOfFabricX(envelope, isCommitted, isExpected);
      // The first envelope may be a configuration. The other envelopes are only inspected if they could prove the block to be Fabric-X's.
      return (index === 0 || isCommitted || isExpected) && catching(ProtoError, isProof, false);
    })
  );
}

/** Fabric-X blocks are refused, because their committed transactions would be shown as invalid. */
export const fabricXError = ({ number }: BlockView): BlockError =>
  new BlockError('fabric_x', `block ${number} is a block of ${FABRIC_X_REFUSED}`);

function isOfFabricX(envelope: EnvelopeView, isCommitted: boolean, isExpected: boolean): boolean {
  const { typeName } = envelope.channelHeader;
  if (typeName === 'CONFIG') {
    return isCommitted || envelope.config.consensusType === ARMA || isEmptyGenesis(envelope);
  }
  return typeName === 'MESSAGE' && (isCommitted || isExpected);
}

/** An empty genesis block has no configuration and a nonce of zeros (fabric-x-orderer, `EmptyGenesisBlock`). */
function isEmptyGenesis({ config, signatureHeader }: EnvelopeView): boolean {
  return config.root.groups.size === 0 && Buffer.alloc(24).equals(signatureHeader.nonce);
}

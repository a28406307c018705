import { peer } from '@hyperledger/fabric-protos';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { MissingPrivateData, TxPrivateData } from '#fabric/privateData/privateData.ts';

const { VALID, MVCC_READ_CONFLICT, PHANTOM_READ_CONFLICT } = peer.TxValidationCode;
/**
 * Codes of transactions that satisfied their endorsement policies. Other transactions could make this peer store data that nobody endorsed.
 */
const ENDORSED: ReadonlySet<number | undefined> = new Set([VALID, MVCC_READ_CONFLICT, PHANTOM_READ_CONFLICT]);

/** Private data that a valid or conflicting transaction of a block refers to by hash. */
export interface ExpectedPrivateData {
  readonly tx: number;
  readonly txId: string;
  readonly namespace: string;
  readonly collection: string;
  readonly hash: Uint8Array;
  /** The data of a conflicting transaction does not change the state. Go peers store such data too, and request it from other peers. */
  readonly isValid: boolean;
}

/** @param codes the final validation codes */
export function expectedPrivateData({ envelopes }: BlockView, codes: Uint8Array): readonly ExpectedPrivateData[] {
  const expected: ExpectedPrivateData[] = [];
  for (let tx = 0; tx < envelopes.length; tx++) {
    // Checks the code first, because even the headers of other transactions may be unreadable.
    if (ENDORSED.has(codes[tx])) {
      addExpected(expected, envelopes[tx] as EnvelopeView, tx, codes[tx] === VALID);
    }
  }
  return expected;
}

function addExpected(expected: ExpectedPrivateData[], envelope: EnvelopeView, tx: number, isValid: boolean): void {
  const { typeName, txId } = envelope.channelHeader;
  if (typeName !== 'ENDORSER_TRANSACTION') {
    return;
  }
  for (const { namespace, collections } of envelope.transaction.action.readWriteSet.namespaces) {
    for (const { name: collection, privateHash: hash } of collections) {
      // A collection that was only read has no hash of its writes.
      if (hash.length > 0) {
        expected.push({ tx, txId, namespace, collection, hash, isValid });
      }
    }
  }
}

/**
 * The expected data of valid transactions that this peer does not have.
 * @param eligible whether this peer's organisation is a member of the collection
 */
export function missingPrivateData(
  expected: readonly ExpectedPrivateData[],
  atHand: readonly TxPrivateData[],
  eligible: (namespace: string, collection: string) => boolean,
): readonly MissingPrivateData[] {
  const has = ({ tx, namespace, collection }: ExpectedPrivateData): boolean =>
    atHand
      .find((one) => one.tx === tx)
      ?.collections.some((one) => one.namespace === namespace && one.collection === collection) === true;
  return expected
    .filter((one) => one.isValid && !has(one))
    .map(({ tx, namespace, collection }) => ({ tx, namespace, collection, eligible: eligible(namespace, collection) }));
}

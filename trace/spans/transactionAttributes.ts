import type { Span } from './span.ts';

type Attributes = Span['attributes'];

/**
 * The attributes with which spans name their transaction, and its channel:
 *
 * - FTL's own names - Go nodes with OpenTelemetry (hyperledger/fabric, pull request 5535) - Java chaincode (fabric-chaincode-java) - Go
 * chaincode, such as that of anoideaopen/foundation
 *
 * The first attribute that is present is used.
 */
export const TRANSACTION_ATTRIBUTES = [
  { txId: 'fabric.transaction.id', channel: 'fabric.channel' },
  { txId: 'fabric.tx_id', channel: 'fabric.channel_id' },
  { txId: 'transaction_id', channel: 'channel_id' },
  { txId: 'tx_id', channel: 'channel' },
] as const;

/** Other software uses the generic attribute names too, so the values must look like Fabric's. */
const TX_ID = /^[0-9a-f]{64}$/;
const CHANNEL = /^[a-z][a-z0-9.-]{0,248}$/;

/** Returns the transaction that a span names. */
export function transactionOf(attributes: Attributes): { readonly tx_id?: string; readonly channel?: string } {
  const { txId = null, channel = null } = namesIn(attributes).find((names) => names.txId !== null) ?? {};
  return { ...(txId !== null && { tx_id: txId }), ...(channel !== null && { channel }) };
}

/** All transactions and channels that attributes name. A span may name several, or a channel without a transaction. */
export function namesIn(attributes: Attributes): { readonly txId: string | null; readonly channel: string | null }[] {
  return TRANSACTION_ATTRIBUTES.flatMap((names) => {
    const txId = textLike(TX_ID, attributes[names.txId]);
    const channel = textLike(CHANNEL, attributes[names.channel]);
    // Without a transaction, a generic attribute may as well name a sales channel.
    return txId !== null || (channel !== null && names.channel.startsWith('fabric.')) ? { txId, channel } : [];
  });
}

const textLike = (form: RegExp, value: unknown): string | null =>
  typeof value === 'string' && form.test(value) ? value : null;

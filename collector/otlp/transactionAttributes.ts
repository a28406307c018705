import type { Attributes } from './attributes.ts';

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
  for (const names of TRANSACTION_ATTRIBUTES) {
    const txId = attributes[names.txId];
    if (typeof txId === 'string' && TX_ID.test(txId)) {
      const channel = attributes[names.channel];
      return { tx_id: txId, ...(typeof channel === 'string' && CHANNEL.test(channel) && { channel }) };
    }
  }
  return {};
}

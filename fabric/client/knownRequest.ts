const KNOWN = /failed to submit request: request already (exists|processed)$/;

/**
 * Whether a BFT orderer's `SERVICE_UNAVAILABLE` says that it already has the transaction in its pool or in a block, because another orderer
 * sent it.
 * @param text ends with the `info` of the response
 */
export function isKnownRequest(text: string): boolean {
  return KNOWN.test(text);
}

/** Like `isKnownRequest`, but only for a transaction that is in a block. */
export function isOrderedRequest(text: string): boolean {
  return KNOWN.exec(text)?.[1] === 'processed';
}

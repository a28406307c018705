import { partOf, sidesOf } from '#trace/record/resultParts.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { EndorsementDifference } from '#trace/trace.ts';
import type { Trace } from '../../shared/api/types.ts';

/** Clients choose the names in a block, and people copy the command into a shell. */
const PLAIN_WORD = /^[a-zA-Z\d][\w.-]*$/;

/** A second run shows nothing if a peer was behind, or if the chaincode writes private data only on some peers. */
function hasOtherCause({ type, endorsers }: EndorsementDifference): boolean {
  const texts = endorsers.map(({ value }) => value);
  return type === 'read value mismatch' || (partOf(type) === 'private' && sidesOf(type, texts).includes(null));
}

/** Returns the command that replays a transaction in a block, or its chaincode if endorsements differed. Null if neither applies. */
export function replayCommand({
  block,
  chaincode,
  channel,
  endorsementDifferences = [],
  findings,
  txId,
}: Pick<Trace, 'block' | 'chaincode' | 'channel' | 'endorsementDifferences' | 'findings' | 'txId'>): string | null {
  if (chaincode === null || SYSTEM_CHAINCODES.has(chaincode)) {
    return null;
  }
  const doResultsDiffer = findings.some(({ code }) => code === 'endorsements_differ');
  if (block === null && (!doResultsDiffer || endorsementDifferences.some(hasOtherCause))) {
    return null;
  }
  const names = block === null ? [chaincode] : [chaincode, channel, txId];
  const which = block === null ? '--twice' : `--channel ${channel} --tx ${txId}`;
  return names.every((name) => PLAIN_WORD.test(name))
    ? `ftl replay ${chaincode} ${which} --blocks LEDGER --path ./chaincode`
    : null;
}

import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { Trace } from '../../shared/api/types.ts';

/** Clients choose the names in a block, and people copy the command into a shell. */
const PLAIN_WORD = /^[a-zA-Z\d][\w.-]*$/;

/** Returns the command that replays a transaction in a block, or its chaincode if endorsements differed. Null if neither applies. */
export function replayCommand({
  block,
  chaincode,
  channel,
  findings,
  txId,
}: Pick<Trace, 'block' | 'chaincode' | 'channel' | 'findings' | 'txId'>): string | null {
  if (chaincode === null || SYSTEM_CHAINCODES.has(chaincode)) {
    return null;
  }
  if (block === null && findings.every(({ code }) => code !== 'endorsements_differ')) {
    return null;
  }
  const names = block === null ? [chaincode] : [chaincode, channel, txId];
  const which = block === null ? '--twice' : `--channel ${channel} --tx ${txId}`;
  return names.every((name) => PLAIN_WORD.test(name))
    ? `ftl replay ${chaincode} ${which} --blocks LEDGER --path ./chaincode`
    : null;
}

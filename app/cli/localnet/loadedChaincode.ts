import type { Layout } from '#localnet/layout.ts';
import { hasWorkload } from '#localnet/samples.ts';

type Chaincodes = Pick<Layout, 'chaincodes'>;

/**
 * Returns the sample chaincode of the channel, because the load calls its functions. If there is none, returns the first chaincode, which
 * may be a copy of the sample.
 */
export function defaultChaincode(
  channelId: string,
  { chaincodes }: Chaincodes,
): Layout['chaincodes'][number] | undefined {
  const there = chaincodes.filter((one) => one.channels.includes(channelId));
  return there.find((one) => hasWorkload(one)) ?? there[0];
}

/** Returns a warning if the default chaincode is not the sample. */
export function chaincodeWarning(channelId: string, layout: Chaincodes): string | null {
  const chaincode = defaultChaincode(channelId, layout);
  if (chaincode === undefined || hasWorkload(chaincode)) {
    return null;
  }
  return (
    `Channel ${channelId} does not have the sample chaincode. Using ${chaincode.name} instead. ` +
    'Transactions fail if it lacks the functions of the sample. Use --chaincode to select another.'
  );
}

import { ConfigError } from '#app/config/loadOptions.ts';
import type { ChaincodeChoice } from '#server/contents/chaincodeChannel.ts';
import { requestedLedger } from '#server/contents/requestedLedger.ts';
import type { StatePage } from '#server/state/schemas.ts';
import type { CommandContext } from './withApi.ts';

export const contentsAdvice = (chaincode = 'NAME'): string =>
  `\`ftl start\` and \`ftl import\` collect them from blocks with --contents ${chaincode}.`;

/** The API answers for a chaincode without contents too, but a command fails. @throws ConfigError */
export function requireStored({ chaincode, hasContents }: Pick<StatePage, 'chaincode' | 'hasContents'>): void {
  if (!hasContents) {
    throw new ConfigError(`No arguments and values of ${chaincode} are stored. ${contentsAdvice(chaincode)}`);
  }
}

/**
 * Like `requireStored`, for a command that must know it before it asks. Returns the chaincode's channel.
 * @throws ConfigError, or ApiProblem if the channel is unknown or ambiguous
 */
export async function channelWithContents(context: CommandContext, choice: ChaincodeChoice): Promise<string> {
  const { place } = await requestedLedger(context, choice);
  requireStored(place);
  return place.channel;
}

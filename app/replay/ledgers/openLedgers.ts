import { blockTargets } from '#app/collecting/collectorOptions.ts';
import type { Options } from '#app/config/options.ts';
import { hasSources } from '#app/config/options/collectorOptions.ts';
import { textOfError } from '#base/errorText.ts';
import { fileCopies } from './fileCopies.ts';
import { joinCopies, type ReplayLedger } from './joinCopies.ts';
import { type LedgerCopy, LedgerError, type LedgerRequest } from './ledgerCopy.ts';

export type { ReplayLedger };

/**
 * Opens one ledger for each channel of the sources, sorted by name. It only reads.
 * @throws LedgerError, BlockFileError, BlockError, ConfigError, CollectorError
 */
export async function openLedgers(
  options: Options,
  asked: LedgerRequest,
): Promise<{ readonly ledgers: readonly ReplayLedger[] } & AsyncDisposable> {
  if (!hasSources(options, ['blocks', 'deliver', 'profile', 'docker'])) {
    throw new LedgerError('no_source', 'A replay needs blocks. Use --blocks, --deliver, --profile or --docker.');
  }
  // Warnings are deduplicated, because a damaged file is read several times.
  const warned = new Set<string>();
  const warn = (text: string) => {
    if (!warned.has(text)) {
      warned.add(text);
      asked.warn(text);
    }
  };
  const request = { ...asked, warn };
  await using resources = new AsyncDisposableStack();
  const copies = [...(await fileCopies(options.blocks, request)), ...(await nodeCopies(options, request, resources))];
  const byChannel = Map.groupBy(copies, ({ ledger }) => ledger.channel);
  const channels = [...byChannel.keys()].toSorted();
  if (channels.length === 0) {
    throw new LedgerError('no_blocks', 'The sources have no blocks.');
  }
  if (asked.channel !== undefined && !byChannel.has(asked.channel)) {
    throw new LedgerError('no_channel', `No blocks of channel ${asked.channel}. Found: ${channels.join(', ')}.`);
  }
  const ledgers: ReplayLedger[] = [];
  for (const channel of asked.channel === undefined ? channels : [asked.channel]) {
    ledgers.push(await joinCopies(channel, byChannel.get(channel)!, request));
  }
  const held = resources.move();
  return { ledgers, [Symbol.asyncDispose]: () => held.disposeAsync() };
}

async function nodeCopies(
  options: Options,
  request: LedgerRequest,
  resources: AsyncDisposableStack,
): Promise<LedgerCopy[]> {
  if (!hasSources(options, ['deliver', 'profile', 'docker'])) {
    return [];
  }
  const { containerCopies, deliveredCopies } = await import('./nodeCopies.ts');
  const copies = await deliveredCopies(await blockTargets(options), request, resources);
  if (options.docker) {
    const { openDocker } = await import('#collector/docker/dockerPlatform.ts');
    try {
      copies.push(
        ...(await containerCopies(
          resources.adopt(await openDocker(), (one) => one.close()),
          request,
        )),
      );
    } catch (cause) {
      request.signal.throwIfAborted();
      throw cause instanceof LedgerError ? cause : new LedgerError('unreadable', textOfError(cause), { cause });
    }
  }
  return copies;
}

import { Command } from 'commander';
import { storedReportFor } from '#app/store/storedReport.ts';
import { readHash, readHashStart } from '#trace/search/writtenHash.ts';
import { transactionContents } from '#server/contents/transactionContents.ts';
import { withIncidents } from '#server/incidents/findIncidents.ts';
import { mapStrings } from '#base/mapStrings.ts';
import { namesFor, withNames } from '#ledger/names/withNames.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import type { BlockLookup } from '../traces/blockLookup.ts';
import { drawContents } from '../traces/contentsDrawing.ts';
import { lookUpTrace, requireLongPrefix } from '../traces/lookUpTrace.ts';
import { terminalJson } from '#base/terminalText.ts';
import { drawSpans } from '../traces/spanDrawing.ts';
import { drawTrace } from '../traces/traceDrawing.ts';
import { useColor } from '../terminal/useColor.ts';
import { fitLines, proseWidth, terminalWidth } from '../terminal/wrapText.ts';

export function traceCommand(): Command {
  const command = new Command('trace')
    .description('Show the trace of a transaction, or the block that has a hash')
    .argument('<txid>', 'transaction ID or hash of a block, or at least its first 8 characters')
    .option('--channel <name>', 'channel; - for calls without a channel, such as JoinChain')
    .option('--all-blocks', 'search all blocks for the hash, however long that takes')
    .option('--json', 'print the trace or the block as JSON');
  return addOptions(command, [...STORE_OPTIONS, 'assets'])
    .addHelpText(
      'after',
      `
Examples:
  ftl trace be8ab01d
  ftl trace be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7 --json --store sqlite:/var/lib/ftl/ftl.db

If no transaction has this ID, FTL looks for a block with this hash, data hash, commit hash or previous hash, newest first and for a few
seconds. A hash may be in hex, or in Base64 as \`peer channel getinfo\` prints it. Then FTL looks in the contents, for the SHA-256 of a document.

Exit status: 0 if found, 1 if not found or ambiguous.`,
    )
    .action(async (written: string) => {
      const hash = readHash(written);
      const txId = hash ?? written;
      requireLongPrefix(command, txId);
      const { options } = optionsOf(command);
      await withApi(options, async (ask, context) => {
        const { store } = context;
        const lookup = command.opts<BlockLookup>();
        const { channel } = lookup;
        let isBlock = false;
        const found = await lookUpTrace(store, txId, channel === '-' ? '' : channel, async () => {
          const start = readHashStart(written);
          isBlock =
            start !== null &&
            (await (await import('../traces/blockLookup.ts')).printBlockWithHash(ask, store, start, lookup));
          return isBlock;
        });
        if (found === null) {
          if (
            !isBlock &&
            hash !== null &&
            (await store.find(hash, { limit: 1 })).length === 0 &&
            (await store.hasContents())
          ) {
            await (await import('../traces/hashLookup.ts')).describeHash(context, hash, channel);
          }
          return;
        }
        // The operations about a trace are not asked, because each would assemble it again.
        const shown = await context.contents.shownTrace(store, found);
        const trace = await withIncidents(store, shown, await storedReportFor(store, found));
        const spans = await store.spans(trace);
        const { contents, missing, transfers } = await transactionContents(context, trace);
        if (command.opts().json === true) {
          const withSpans = spans.items.length === 0 ? trace : { ...trace, spans };
          process.stdout.write(`${terminalJson({ ...withSpans, ...(contents && { contents, transfers }) }, 2)}\n`);
          return;
        }
        const color = useColor();
        const names = await namesFor(store, [trace, contents, spans]);
        const named = (text: string, field: string) => withNames(text, names, field === 'key');
        // The texts about assets are loaded only if there is something to say, because this command must start fast.
        const moved =
          transfers.length === 0 ? '' : (await import('../traces/transfersDrawing.ts')).drawTransfers(transfers);
        const drawn = [
          fitLines(moved),
          drawTrace(mapStrings(trace, named), { color, width: proseWidth(), wrapsAt: terminalWidth() }),
          drawContents(contents, { color }, names),
          drawSpans(mapStrings(spans, named), { color }),
        ];
        process.stdout.write(`${drawn.filter((text) => text !== '').join('\n\n')}\n`);
        // The hint is printed only on a terminal, because a script may treat any text on standard error as a failure.
        if (missing === 'not_stored' && process.stdout.isTTY && trace.chaincode?.startsWith('_') === false) {
          process.stderr.write(
            '\nNo arguments and values are stored. `ftl start` and `ftl import` collect them with --contents NAME.\n',
          );
        }
      });
    });
}

import { existsSync } from 'node:fs';
import { Command } from 'commander';
import { sqliteFile } from '#app/config/storeUrl.ts';
import { explainText, transactionsOf } from '#diagnosis/causes/explanation.ts';
import { transactionIdsIn } from '#diagnosis/causes/transactionIds.ts';
import type { Trace } from '#trace/trace.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { CUT_NOTE, explainInput } from '../explain/explainInput.ts';
import { explanationText } from '../explain/explanationText.ts';
import { setupPointer } from '../explain/setupPointer.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { useColor } from '../terminal/useColor.ts';
import { proseWidth } from '../terminal/wrapText.ts';

export function explainCommand(): Command {
  const command = new Command('explain')
    .description('Show the cause of an error message, and how to fix it')
    .argument('[text...]', 'the error of a client, an SDK, the peer command or a node; standard input if omitted or -')
    .option('--json', 'print the causes and traces as JSON, in English and Chinese');
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl explain 'no peer combination can satisfy the endorsement policy'
  docker logs --tail 50 peer0.org1.example.com 2>&1 | ftl explain

No store is required. If the text names a transaction that is in the store, its trace is shown too.

Exit status: 0 if a part of the text is in the catalogue or a trace was found, otherwise 1, even if similar errors are shown.`,
    )
    .action(async (words: string[]) => {
      const isPiped = words.join('') === '-' || (words.length === 0 && !process.stdin.isTTY);
      const unreadable = ({ message }: Error): never =>
        command.error(
          `error: cannot read standard input: ${terminalText(message)}. If it is compressed, unpack it first`,
        );
      const { text, isCut } = isPiped
        ? await explainInput(process.stdin).catch(unreadable)
        : { text: words.join(' '), isCut: false };
      if (text.trim() === '') {
        command.error('error: no text to explain. Give the error message in quotes, or on standard input');
      }
      const explained = explainText(text);
      const { causes } = explained;
      // A log names many transactions, and those of its errors come first.
      const ids = transactionIdsIn([...causes.map(({ line }) => line), text].join('\n'));
      const traces = ids.possible.length === 0 ? null : await readTraces(command, ids.possible);
      const txIds = ids.confirmed(traces ?? []);
      if (causes.length === 0 && (traces ?? []).length === 0) {
        process.exitCode = 1;
      }
      if (command.opts().json === true) {
        process.stdout.write(`${terminalJson({ ...explained, isCut, txIds, traces: traces ?? [] }, 2)}\n`);
        return;
      }
      const width = proseWidth();
      const parts = [
        explanationText(explained, width),
        ...(isCut ? [CUT_NOTE] : []),
        ...setupPointer(causes),
        ...(await traceTexts(txIds, traces, width)),
      ];
      if (causes.length === 0 && words.length === 1 && existsSync(text)) {
        parts.push(`To explain the content of the file: ftl explain < ${terminalText(text)}`);
      }
      process.stdout.write(`${parts.join('\n\n')}\n`);
    });
}

/** Null without a store. A store that cannot be read is reported, and does not prevent the explanation. */
async function readTraces(command: Command, txIds: readonly string[]): Promise<Trace[] | null> {
  const { options } = optionsOf(command);
  const file = sqliteFile(options.store);
  if (file !== null && !existsSync(file) && command.getOptionValueSource('store') !== 'cli') {
    return null;
  }
  const { withApi } = await import('../api/withApi.ts');
  const { withIncidents } = await import('#server/incidents/findIncidents.ts');
  const traces: Trace[] = [];
  try {
    await withApi(options, async (_, { store, contents }) => {
      const found = await Promise.all((await transactionsOf(store, txIds)).map((key) => store.trace(key)));
      for (const trace of found.filter((one) => one !== null)) {
        traces.push(await withIncidents(store, await contents.shownTrace(store, trace)));
      }
    });
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) {
      throw error;
    }
    process.stderr.write(`ftl: ${terminalText(error.message)}\n`);
    return null;
  }
  return traces;
}

async function traceTexts(txIds: readonly string[], traces: readonly Trace[] | null, width: number): Promise<string[]> {
  const [id] = txIds;
  if (id === undefined) {
    return [];
  }
  const [first, ...others] = traces ?? [];
  if (first === undefined) {
    const lack = traces === null ? 'No store was read' : 'The transaction is not in the store';
    return [
      `The text names transaction ${id}. ${lack}. To see its trace, run \`ftl import\` on the nodes' logs, or use --store.`,
    ];
  }
  const { drawTrace } = await import('../traces/traceDrawing.ts');
  const more = others.map(({ txId, state }) => `  ftl trace ${terminalText(txId)}  # ${state}`);
  return [
    drawTrace(first, { color: useColor(), width }),
    ...(more.length === 0 ? [] : [['The text also names:', ...more].join('\n')]),
  ];
}

import { setMaxListeners } from 'node:events';
import { createInterface } from 'node:readline/promises';
import { promisify } from 'node:util';
import type { Options } from '#app/config/options.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { ChaincodeHost } from './chaincodeHost.ts';
import { type ChaincodePlace, packChaincode } from './givenChaincode.ts';
import { judge } from './judge.ts';
import { openLedgers } from './ledgers/openLedgers.ts';
import type { PastTransaction } from './pastTransaction.ts';
import { showProgress, tell } from './progress.ts';
import { ReplayError } from './replayError.ts';
import { replayLedger, type Selection } from './replayLedger.ts';
import { resolvePrefix } from './resolvePrefix.ts';
import type { ReplayResult } from './result.ts';
import { transactionLines } from './resultText.ts';
import { RunQueue } from './runQueue.ts';
import { AFTER_DIFFERENCE } from './skipReasons.ts';
import { Summary } from './summary.ts';
import { TransientProbe } from './transientProbe.ts';

export interface ReplayRequest extends Selection {
  /** The chaincodes by name, including the replayed one. */
  readonly places: ReadonlyMap<string, ChaincodePlace>;
  readonly channel: string | undefined;
  readonly skip: readonly string[];
  readonly timeoutMs: number;
  readonly isDebugged: boolean;
  readonly isTwice: boolean;
  readonly isStrict: boolean;
  readonly isJson: boolean;
  readonly isQuiet: boolean;
}

const MAX_LISTED_CHAINCODES = 20;
const EXIT = { same: 0, differs: 1, incomplete: 2, unproven: 3 };

const write = promisify<string, void>(process.stdout.write.bind(process.stdout));
const print = (lines: readonly string[]): Promise<void> => write(`${lines.map(terminalText).join('\n')}\n`);

/**
 * Replays and prints the results. After an interruption or an error, it summarises the results so far.
 * @returns the exit status
 * @throws ReplayError, errors of the sources, and the signal's reason
 */
export async function runReplay(request: ReplayRequest, options: Options, signal: AbortSignal): Promise<number> {
  const summary = new Summary();
  let isComplete = true;
  let unasked = 0;
  let undecided = 0;
  try {
    for await (const result of results(request, options, summary, signal)) {
      summary.add(result);
      isComplete &&= result.reason !== 'unreachable';
      unasked += Number(result.result === 'skipped' && result.reason !== 'excluded');
      undecided += Number(AFTER_DIFFERENCE.has(result.reason));
      if (request.isJson) {
        await write(`${terminalJson(result)}\n`);
      } else if (request.txId !== undefined) {
        await print(transactionLines(result));
      }
    }
  } finally {
    if (!request.isJson && request.txId === undefined && summary.total > 0) {
      await print(summary.lines());
    }
  }
  if (!isComplete) {
    tell('The replay is incomplete, because a service stayed down. Make it restart automatically, or use --path.');
  }
  if (summary.total === 0) {
    tell(`${request.chaincode} has no transactions in this time range.`);
  }
  if (summary.counts.differs > 0 && [...request.places.values()].some((place) => 'address' in place)) {
    tell(
      'FTL cannot tell whether a service has read transient data, which could explain a difference. With --path, it checks the source.',
    );
  }
  if (summary.counts.differs > 0 || !isComplete) {
    return summary.counts.differs > 0 ? EXIT.differs : EXIT.incomplete;
  }
  if (request.isStrict && (unasked > 0 || summary.counts.same === 0)) {
    tell(
      unasked > 0
        ? `--strict: ${unasked} of ${summary.total} were skipped and may hide a change. To accept that for a function, name it with --skip.`
        : '--strict: no transaction was compared.',
    );
    return EXIT.unproven;
  }
  if (undecided > 0 || (unasked > 0 && summary.counts.same === 0)) {
    tell(
      'FTL cannot tell whether the code gives the results of the blocks. To leave a function out, name it with --skip.',
    );
    return EXIT.unproven;
  }
  return EXIT.same;
}

async function* results(
  request: ReplayRequest,
  options: Options,
  summary: Summary,
  interrupted: AbortSignal,
): AsyncGenerator<ReplayResult, void> {
  const { chaincode, channel, txId, places, isDebugged, isTwice, isQuiet } = request;
  const ended = new AbortController();
  const signal = AbortSignal.any([interrupted, ended.signal]);
  // Each running transaction adds a listener to the signal.
  setMaxListeners(0, signal);
  const given = await Promise.all(Array.from(places, ([name, place]) => packChaincode(name, place)));
  const judging = {
    isTwice,
    isDebugged,
    skip: new Set(request.skip),
    hasSteps: txId !== undefined,
    transient: await TransientProbe.of(given),
  };
  /** The masks that have matched no value so far; null until values have been shown. */
  let unmatched = null as readonly string[] | null;
  const settings = new ContentsSettings(
    {
      chaincodes: [...places.keys()],
      masks: options.contentsMask,
      maxValueBytes: options.contentsLimit,
    },
    { observe: (matches) => (unmatched = (unmatched ?? options.contentsMask).filter((mask) => !matches(mask))) },
  );
  // The progress bar is hidden if lines of JSON would break it up.
  using progress = await showProgress(
    summary,
    isQuiet || (request.isJson && txId === undefined && process.stdout.isTTY),
  );
  await using sources = await openLedgers(options, { channel, signal, warn: progress.tell });
  await using host = new ChaincodeHost(given, {
    ...judging,
    signal,
    tell: isQuiet && !isDebugged ? () => {} : progress.tell,
  });
  const queue = new RunQueue(host, { timeoutMs: request.timeoutMs, signal });
  const called = new Set<string>();
  let callerOfId: string | undefined;

  function onCall(name: string, id: string): void {
    callerOfId ??= txId !== undefined && id.startsWith(txId) ? name : undefined;
    if (called.size < MAX_LISTED_CHAINCODES || name === chaincode) {
      called.add(name);
    }
  }

  async function judged(past: PastTransaction) {
    if (txId !== undefined) {
      progress[Symbol.dispose]();
    }
    if (isDebugged && process.stdin.isTTY && !past.hasPrivateData && !given[0]!.isService) {
      await host.instance(chaincode, past.endorsers, false);
      await untilEnter(signal);
    }
    return judge(past, queue, judging);
  }

  try {
    const wholeId = txId && (await resolvePrefix(sources.ledgers, { chaincode, txId }, signal, progress.at));
    const selection = { ...request, txId: wholeId };
    for (const ledger of sources.ledgers) {
      const onBlock = (block: number): void => progress.at(ledger, block);
      yield* replayLedger(ledger, selection, { settings, signal, onCall, onBlock, judge: judged });
      if (txId !== undefined && summary.total > 0) {
        return;
      }
    }
  } finally {
    ended.abort();
    unmatched?.forEach((mask) =>
      progress.tell(`The mask ${mask} has matched no field. If it is misspelt, the field is shown.`),
    );
  }
  if (txId !== undefined) {
    const why =
      callerOfId === undefined
        ? 'is not in these blocks. Queries and rejected transactions are never written to a block'
        : `called ${callerOfId}. Replay that chaincode, and add --with ${chaincode}=FOLDER if it calls this one`;
    throw new ReplayError('not_found', `transaction ${txId} ${why}`);
  }
  if (!called.has(chaincode)) {
    const others = called.size === 0 ? '' : `. They have transactions of ${[...called].toSorted().join(', ')}`;
    throw new ReplayError('not_found', `these blocks have no transaction of ${chaincode}${others}`);
  }
}

async function untilEnter(signal: AbortSignal): Promise<void> {
  using input = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  await input.question('Attach your debugger, and press Enter to run the transaction.\n', { signal });
}

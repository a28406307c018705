import type { Logger } from 'pino';
import type { Options } from '#app/config/options.ts';
import { Round } from '#base/round.ts';
import { ROUND_MS, TICK_MS } from '#base/ticks.ts';
import { answerRoundRequests, requestRound } from '../store/roundSocket.ts';
import { pollMsOf } from './collectorOptions.ts';

/**
 * Creates the round of a network. Rounds are rare only if all readers of the store can ask for one. That holds for `ftl start` with a
 * socket beside its SQLite file. The readers of Elasticsearch and of `ftl collect` may be on other machines or in other containers.
 */
export function openRound(
  options: Options,
  { collects, serves }: { readonly collects: boolean; readonly serves: boolean },
  logger: Logger,
): { readonly round: Round; readonly close: () => void } {
  if (!collects) {
    const round = new Round(ROUND_MS);
    const passing = round.join('write', (isAsked) => (isAsked ? requestRound(options) : undefined));
    return { round, close: () => passing.cancel() };
  }
  const pollMs = pollMsOf(options) ?? Infinity;
  const round = new Round(Math.min(pollMs, TICK_MS));
  const setRhythm = (canAsk: boolean) => void (round.everyMs = Math.min(pollMs, canAsk ? ROUND_MS : TICK_MS));
  return { round, close: serves ? answerRoundRequests(options, round, logger, setRhythm) : () => {} };
}

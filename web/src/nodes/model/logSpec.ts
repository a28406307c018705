import type { LogSpecState } from '../../shared/api/types.ts';
import { problemText } from '../../shared/model/serverText.ts';
import { formatClock, formatDuration } from '../../shared/model/time.ts';
import { logSpecTexts } from '../logSpecTexts.ts';

const { text } = logSpecTexts;

/** Possible durations of a temporary log specification, in minutes. */
export const MINUTES = [5, 10, 30, 60, 240] as const;

export interface LogSpecChoice {
  /** Key of its text. */
  readonly label:
    | 'endorsements'
    | 'gateway'
    | 'gossip'
    | 'blocksFromOrderers'
    | 'broadcasts'
    | 'consensus'
    | 'blocksSent'
    | 'everything';
  readonly spec: string;
}

/** Topics to debug, with their specifications (docs/reference/logging-spec.md). */
export const LOG_SPEC_CHOICES: Readonly<Record<'peer' | 'orderer', readonly LogSpecChoice[]>> = {
  peer: [
    { label: 'endorsements', spec: 'endorser=debug:info' },
    { label: 'gateway', spec: 'gateway=debug:info' },
    { label: 'gossip', spec: 'gossip=debug:info' },
    { label: 'blocksFromOrderers', spec: 'peer.blocksprovider=debug:info' },
    { label: 'everything', spec: 'debug' },
  ],
  orderer: [
    { label: 'broadcasts', spec: 'orderer.common.broadcast=debug:info' },
    { label: 'consensus', spec: 'orderer.consensus=debug:info' },
    { label: 'blocksSent', spec: 'common.deliver=debug:info' },
    { label: 'everything', spec: 'debug' },
  ],
};

export const costsMuch = (spec: string): boolean => /\bdebug\b/i.test(spec);

/** Says when a temporary specification ends and which one is restored, or why that failed; null for a permanent one. */
export function changeWords({ change }: Pick<LogSpecState, 'change'>, nowMillis: number): string | null {
  if (change === null) {
    return null;
  }
  const { by, restores } = change;
  const problem = problemText(change.problem, change.problemTranslations);
  if (problem !== null) {
    return text('restoreFailed', { by, restores, problem });
  }
  const left = Math.max(0, Date.parse(change.until) - nowMillis);
  const minutes = Math.round(left / 60_000);
  const rest = minutes === 0 ? text('lessThanMinute') : formatDuration(minutes * 60e6);
  const until = formatClock(change.until).slice(0, 5);
  return text('changed', { by, until, rest, restores });
}

import { Baseline } from './baseline.ts';
import type { Hour } from './hours.ts';
import type { IdentityHistory, Observation } from './observation.ts';
import {
  burst,
  comeback,
  deletions,
  failures,
  farValue,
  firstCall,
  isEnough,
  isoOf,
  type Match,
  oddHour,
} from './rules.ts';
import type { Surroundings } from './surroundings.ts';

/** These rules compare an hour with the whole history before it. */
const AT_ONCE = [firstCall, comeback];
/** These rules leave the last day out of the baseline, because the beginning of an episode would hide its peak. */
const DELAYED = [burst, oddHour, failures, deletions, farValue];
const EPISODE_HOURS = 24;

export interface Observed {
  readonly history: IdentityHistory;
  readonly observations: readonly Observation[];
}

/**
 * Compares each hour of an identity with its earlier ones, and never with later ones.
 *
 * @param hours at least one, from `inOrder`
 */
export function observe(hours: readonly Hour[], around: Surroundings): Observed {
  const { identity } = hours[0]!;
  const [current, delayed] = [new Baseline(), new Baseline()];
  const observations: Observation[] = [];
  const episodes = new Map<string, { readonly hour: number; readonly index: number; last: number; strength: number }>();
  let comparedFrom: string | null = null;
  let next = 0;

  const report = (hour: Hour, before: Baseline, matches: readonly Match[]) => {
    for (const { facts, moment, strength, subject } of matches) {
      const { channel, txId, at } = moment;
      const history = { from: isoOf(before.firstAt), to: isoOf(before.lastAt), transactions: before.transactions };
      const seen = { ...facts, identity, at: isoOf(at), transaction: { channel, txId }, history, furtherHours: 0 };
      const name = `${facts.kind} ${subject}`;
      const episode = episodes.get(name);
      if (episode === undefined || hour.hour - episode.hour >= EPISODE_HOURS) {
        episodes.set(name, { hour: hour.hour, index: observations.push(seen) - 1, last: hour.hour, strength });
        continue;
      }
      const known = observations[episode.index]!;
      const furtherHours = known.furtherHours + (episode.last === hour.hour ? 0 : 1);
      observations[episode.index] = { ...(strength > episode.strength ? seen : known), furtherHours };
      episode.strength = Math.max(episode.strength, strength);
      episode.last = hour.hour;
    }
  };
  const judge = (hour: Hour, before: Baseline, rules: typeof AT_ONCE) =>
    rules.forEach((rule) => {
      const matches = rule(hour, before, around);
      if (matches.length > 0) {
        report(hour, before, matches);
      }
    });

  hours.forEach((hour) => {
    for (; hours[next]!.hour <= hour.hour - EPISODE_HOURS; next++) {
      const old = hours[next]!;
      // Leave out failures during an outage, which would otherwise hide the client's own later failures.
      delayed.add(around.outages.has(old.hour) ? { ...old, decided: 0, failed: 0 } : old);
    }
    if (isEnough(current, hour.first.at)) {
      comparedFrom ??= isoOf(hour.first.at);
      judge(hour, current, AT_ONCE);
    }
    if (isEnough(delayed, hour.first.at)) {
      judge(hour, delayed, DELAYED);
    }
    current.add(hour);
  });
  const { firstAt, lastAt, transactions } = current;
  return { history: { identity, from: isoOf(firstAt), to: isoOf(lastAt), transactions, comparedFrom }, observations };
}

import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Disagreement, disagreementsOf } from '../../signals/disagreements.ts';
import { isWithin, runsOf } from '../../signals/time.ts';
import { nodeList, seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { commonValues } from '../../basics/statistics.ts';
import { CLIENT_QUIET_MS, type Episode, episodesOf, heldFor, NODE_QUIET_MS } from '../../signals/episodes.ts';
import type { Facts } from '../facts.ts';
import type { Observation, Observer } from '../observation.ts';

const TEXTS = defineTexts('incident.results', {
  seen: ['The results of {nodes} did not match at the gateway {node}', '网关 {node} 发现 {nodes} 的结果不一致'],
});

/** An incident needs this many differing calls. With fewer, the differences are only findings of the individual transactions. */
const MIN_CALLS = 3;
/** Singling out one organisation needs this many calls, because a chaincode with two random results can do so by chance. */
const CERTAIN_CALLS = 6;

/** Finds endorsers that return different results, and who disagrees with whom. */
export const differentResults: Observer = ({ timeline, transactions }) =>
  episodesOf(
    disagreementsOf(timeline, transactions),
    ({ channel, chaincode }) => `results ${channel} ${chaincode}`,
    (errors, overdueMs) => {
      const last = errors.at(-1)!;
      const success = timeline.evidence.firstSuccess({ after: last.at, chaincode: last.chaincode });
      // Calls of other functions and other endorsers succeed all the time, so a success does not end the incident.
      const quietMs = last.transaction === null ? NODE_QUIET_MS : CLIENT_QUIET_MS;
      return heldFor(timeline, last, Math.max(overdueMs, quietMs), success);
    },
  )
    .filter(({ errors }) => errors.length >= MIN_CALLS)
    .map(observe);

const organizationsOf = (peers: readonly string[]): string[] => uniqueIds(peers.map(mspIdOf));

/** The peers of one organisation that contradict at least two others which agree. */
function outvoted({ sides }: Disagreement): string[] {
  const majority = sides.find((side) => organizationsOf(side).length > 1);
  const rest = sides.filter((side) => side !== majority).flat();
  return majority !== undefined && organizationsOf(rest).length === 1 ? rest : [];
}

const turnsOf = (errors: readonly Disagreement[]) =>
  runsOf(
    errors.filter((one) => outvoted(one).length > 0),
    (a, b) => mspIdOf(outvoted(a)[0]!) !== mspIdOf(outvoted(b)[0]!),
  );

const hasNoMajority = (one: Disagreement): boolean => one.sides.length > 2 && outvoted(one).length === 0;

/** The calls that show that the results differ in no fixed way: most have no majority, or the minority changes. Empty otherwise. */
export function scatterIn(errors: readonly Disagreement[]): Disagreement[] {
  const [turns, split] = [turnsOf(errors), errors.filter(hasNoMajority)];
  if (split.length > Math.max(1, turns.flat().length)) {
    return split.slice(0, MIN_CALLS);
  }
  return turns.length > MIN_CALLS ? turns.slice(0, MIN_CALLS + 1).map(([first]) => first!) : [];
}

function patternOf(errors: readonly Disagreement[], votes: readonly string[][]): Facts['results']['pattern'] {
  if (scatterIn(errors).length > 0) {
    return 'scattered';
  }
  const isOneSide = turnsOf(errors).length === 1 && !errors.some(hasNoMajority);
  return !isOneSide ? 'undecided' : votes.length >= CERTAIN_CALLS ? 'one_side' : 'few_of_one_side';
}

const onlyFunctionOf = (errors: readonly Disagreement[]): string | null =>
  commonValues(errors, ({ transaction }) => [transaction?.summary.function], 1)[0] ?? null;

function observe(episode: Episode<Disagreement>): Observation<'results'> {
  const { subject, errors, to } = episode;
  const { channel, chaincode, at: from } = errors[0]!;
  const calls = errors.flatMap(({ transaction }) => transaction ?? []);
  const failed = new Set(calls.filter((one) => one.summary.state === 'rejected' && one.submittedAfter === null));
  const votes = errors.map(outvoted).filter(({ length }) => length > 0);
  const pattern = patternOf(errors, votes);
  return {
    type: 'results',
    fact: { errors, votes, pattern, function: onlyFunctionOf(errors) },
    kind: 'endorsements_differ',
    area: 'chaincode',
    // Only a warning if no call failed, because gateways may find enough endorsers that agree.
    severity: failed.size > 0 ? 'error' : 'warning',
    channel,
    element: { chaincode },
    subject,
    from,
    to,
    nodes: pattern === 'one_side' ? uniqueIds(votes.flat()) : [],
    isAmbiguous: pattern === 'undecided' || pattern === 'few_of_one_side',
    evidence: errors.map(({ at, node, sides, record }) =>
      seenAt(at, node, TEXTS.seen({ node: { node }, nodes: nodeList(uniqueIds(sides.map(([id]) => id!))) }), record),
    ),
    fit: (transaction) => {
      const { at, summary, errors: own } = transaction;
      // Also match calls in which no endorser failed, but the gateway still had too few endorsements.
      const isAlike =
        summary.chaincode === chaincode && own.length > 0 && own.every(({ says }) => says.has('too_few_endorsements'));
      return failed.has(transaction) ? 'by_cause' : isAlike && isWithin(at, { from, to }) ? 'by_node' : null;
    },
  };
}

// Applies refutations to the causes that FTL only suspects or lists.
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { theOnly, uniqueIds } from '../basics/distinct.ts';
import type { AlternativeKind } from '../causes/entry.ts';
import type { Cause } from '../causes/findCause.ts';
import type { Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import { isUntraced, type Report } from '../signals/reports.ts';
import type { Claim } from './claim.ts';
import { refutationOf } from './refutationOf.ts';

const TEXTS = defineTexts('incident.refutation', {
  confirm: ['This would confirm it: {test}', '可以这样确认：{test}'],
});

type Guess = { readonly kind?: Observation['kind']; readonly suspects?: readonly string[] };

/** The guesses about an observation that no stored fact contradicts, without the suspects that the records clear. */
export function unrefutedGuesses<One extends Guess>(signals: Signals, observed: Observation, guesses: readonly One[]) {
  const { channel, from, to } = observed;
  return guesses.flatMap((guess): One[] => {
    const { kind = observed.kind, suspects: nodes = observed.nodes } = guess;
    // A guess that only gives the observation a name has been tested with it.
    const isNew = guess.kind !== undefined || guess.suspects !== undefined;
    const refutation = isNew ? refutationOf(signals, { kind, nodes, channel, from, to }) : null;
    if (refutation === null) {
      return [guess];
    }
    return refutation.outcome === 'narrowed' ? [{ ...guess, suspects: refutation.nodes }] : [];
  });
}

/** A clue stays a fact even if the cause that it suggests is refuted. */
export function withoutRefutedGuess<Clue extends { readonly suspicion?: Guess }>(
  signals: Signals,
  observed: Observation,
  clue: Clue,
): Clue {
  const { suspicion: guess, ...fact } = clue;
  const [suspicion] = guess === undefined ? [] : unrefutedGuesses(signals, observed, [guess]);
  return { ...fact, ...(suspicion && { suspicion }) } as Clue;
}

/** The node that each alternative blames for an error; null if the error does not name it. */
const BLAMED: Readonly<Record<AlternativeKind, (report: Report) => string | null>> = {
  node_down: ({ other }) => other,
  channel_not_joined: ({ other, node }) => other ?? node,
  chaincode_unknown: ({ node }) => node,
  chaincode_missing: ({ node }) => node,
  peers_unknown: ({ node }) => node,
};

/** An alternative is ruled out only for all errors together, so the claim names only what they all agree on. */
function claimOf(kind: AlternativeKind, reports: readonly Report[], chaincode: string | null): Claim<AlternativeKind> {
  const blamed = reports.map(BLAMED[kind]);
  const times = reports.map(({ at }) => at).toSorted((a, b) => a - b);
  return {
    kind,
    nodes: blamed.includes(null) ? [] : uniqueIds(blamed),
    channel: theOnly(reports.map(({ channel }) => channel)),
    chaincode,
    // The error of an untraced call may quote the request.
    organization: theOnly(reports.flatMap((one) => (isUntraced(one) ? [] : [one.missingOrganization]))),
    from: times[0]!,
    to: times.at(-1)!,
  };
}

/**
 * The catalogue's entry for some errors, without the alternatives that stored facts rule out. Its summary names all alternatives, so the
 * remaining ones replace it.
 */
export function withoutRuledOut(signals: Signals, cause: Cause, reports: readonly Report[], chaincode: string | null) {
  const refutations = cause.alternatives.map(({ kind }) =>
    kind === undefined || reports.length === 0 ? null : refutationOf(signals, claimOf(kind, reports, chaincode)),
  );
  const alternatives = cause.alternatives.filter((_, n) => (refutations[n]?.outcome ?? 'narrowed') === 'narrowed');
  const [only, ...others] = alternatives;
  // If nothing is left, the error has a cause that the catalogue does not list, and its general words say most.
  if (only === undefined || alternatives.length === cause.alternatives.length) {
    return cause;
  }
  const instead = refutations.flatMap((one) => (one?.outcome === 'dropped' ? (one.instead ?? []) : []))[0] ?? null;
  return {
    ...cause,
    alternatives,
    cause: paragraph(...alternatives.map((one) => one.cause), instead),
    ...(others.length === 0 && { remedy: TEXTS.confirm({ test: only.test }) }),
  };
}

import { CHANNEL, type ExampleNode } from './exampleNetwork.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { CHECKS } from '#diagnosis/checks/checks.ts';
import { rankCandidates } from '#diagnosis/checks/rankCandidates.ts';
import type { Answer } from '#diagnosis/clues/clue.ts';
import type { FactType } from '#diagnosis/observations/facts.ts';
import { type Group, groupOf } from '#diagnosis/observations/group.ts';
import type { Observation } from '#diagnosis/observations/observation.ts';
import type { Signals } from '#diagnosis/observations/signals.ts';
import { narrativeOf } from '#diagnosis/wording/groupNarrative.ts';
import { adoptTemplate } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Candidate } from '#diagnosis/checks/candidate.ts';

export const textOf = (words: string): Text => ({ id: adoptTemplate(`example.${words}`, [words, words]), values: {} });

/** An error in the first minute. Its type has no fact, unless `fields` gives another. */
export const observationOf = (
  kind: IncidentKind,
  nodes: readonly ExampleNode[] = [],
  fields: Partial<Observation> = {},
): Group =>
  groupOf({
    type: 'idle',
    fact: null,
    kind,
    area: nodes.some(({ id }) => id.includes('orderer')) ? 'ordering' : 'peers',
    severity: 'error',
    channel: CHANNEL,
    nodes: nodes.map(({ id }) => id),
    from: 0,
    to: 60_000,
    evidence: [],
    fit: () => null,
    ...fields,
  });

export const answerOf = (type: Answer['type'], score: number, suspect?: string): Answer => ({
  type,
  score,
  at: 0,
  node: null,
  text: textOf('Clue.'),
  records: [],
  ...(suspect !== undefined && {
    suspicion: { id: suspect, name: textOf(suspect), reasons: [textOf('Clue.')], test: textOf(`Test ${suspect}.`) },
  }),
});

/** An observation with its words and its candidates, as if it were an incident of its own without clues. */
export function described<Type extends FactType>(
  given: Partial<Signals> & Pick<Signals, 'timeline'>,
  one: Observation<Type>,
) {
  const [signals, group] = [{ transactions: [], outages: [], harms: [], ...given }, groupOf(one)];
  const check = (observed: Group) => Object.values(CHECKS).flatMap((test) => test(observed, signals));
  const { statements, ...account } = narrativeOf(signals, group);
  const candidates = rankCandidates(signals.timeline, group, check);
  return { ...group, ...account, statements: statements.filter((text) => text !== null), candidates };
}

const STATES: Partial<Record<IncidentKind, object>> = {
  peer_behind: { name: 'behind', basis: 'blocks', cause: null },
  node_unreachable: { name: 'unreachable', basis: 'failed_contacts' },
  node_frozen: { name: 'timing_out', basis: 'silence' },
};

/** The outage of a node that lacked blocks, in the usual state of its kind. By default its process ended without a message. */
export function exampleOutage(
  node: string,
  fields: Partial<Observation> = {},
  details: object = {},
  state: object = {},
): Group {
  const { kind = 'node_down', from = 0, to = 60_000 } = fields;
  const signals = [{ type: 'lag' }];
  const fact = {
    outage: { node, from, to, starts: [], own: [], failedContacts: [], probes: [], lags: [], signals, ...details },
    state: { kind, name: 'exited', basis: 'process', ...STATES[kind], ...state },
    earlier: [],
    crashes: [],
  };
  return observationOf(kind, [], {
    type: 'outage',
    fact: fact as unknown as Observation['fact'],
    nodes: [node],
    ...fields,
  });
}

/** An observation whose title is `title`, which has one statement and one next step. */
export const titled = (title: string, kind: IncidentKind, fields: Partial<Observation> = {}): Group =>
  observationOf(kind, [], { evidence: [{ at: 1000, node: null, text: textOf(title), records: ['1000'] }], ...fields });

export const signalsOf = (timeline: Signals['timeline']): Signals => ({
  timeline,
  transactions: [],
  outages: [],
  harms: [],
});

/** A candidate whose name is its kind. */
export const candidateOf = (kind: IncidentKind, fields: Partial<Candidate> = {}): Candidate => ({
  name: textOf(kind),
  kind,
  reasons: [],
  ...fields,
});

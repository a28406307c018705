import type { Hypothesis } from '#diagnosis/hypotheses/hypothesis.ts';
import type { Answer } from '#diagnosis/clues/clue.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { adoptTemplate } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { CHANNEL, type ExampleNode } from './exampleNetwork.ts';

export const textOf = (words: string): Text => ({ id: adoptTemplate(`example.${words}`, [words, words]), values: {} });

/** An error in the first minute. */
export const hypothesisOf = (
  kind: IncidentKind,
  nodes: readonly ExampleNode[] = [],
  fields: Partial<Hypothesis> = {},
): Hypothesis => ({
  kind,
  area: nodes.some(({ id }) => id.includes('orderer')) ? 'ordering' : 'peers',
  severity: 'error',
  channel: CHANNEL,
  nodes: nodes.map(({ id }) => id),
  from: 0,
  to: 60_000,
  title: textOf(kind),
  cause: textOf('Seen.'),
  remedy: textOf('Look.'),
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
    suspicion: { id: suspect, title: textOf(suspect), remedy: textOf(`Test ${suspect}.`) },
  }),
});

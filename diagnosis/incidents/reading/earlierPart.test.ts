import { expect, test } from 'vitest';
import { said } from '#test/kit/server/exampleIncident.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Incident } from '../../basics/incident.ts';
import { MAX_OBSERVATIONS } from '../incidentOf.ts';
import { countEffects } from '../stored/storedIncident.ts';
import { earlierPart } from './earlierPart.ts';
import { CAUSES } from '../../wording/misbehaviourTexts.ts';

const BORDER = '2026-11-21T01:00:00.000000Z';
const tied = (cause: Text) => ({
  incident: sampleIncident({ cause, transactions: countEffects([]) }),
  affected: [],
  related: [],
});
const proofs = (count: number) => tied(CAUSES.again({ count }));
const reporters = (count: number) => tied(CAUSES.enough({ count, consenters: 4, faulty: 1 }));

test('adds the earlier part of a total to its recent part', () => {
  const add = earlierPart(proofs(10), proofs(3), BORDER, new Set());
  expect(add?.(proofs(5), new Set())?.incident.cause).toEqual(CAUSES.again({ count: 12 }));
});

test('does not split a count of nodes, because both parts may count the same nodes', () => {
  expect(earlierPart(reporters(3), reporters(3), BORDER, new Set())).not.toBeNull();
  expect(earlierPart(reporters(3), reporters(2), BORDER, new Set())).toBeNull();
});

test('adds the earlier failures with an error to the recent ones, whatever their numbers', () => {
  const failing = (count: number) => {
    const { incident, ...ties } = proofs(1);
    const error = `batch b${count} is locked`;
    const errors = [{ at: BORDER, stage: 'endorse', node: 'A/p', error, count, records: [] }] as const;
    return { ...ties, incident: { ...incident, errors } };
  };
  const add = earlierPart(failing(10), failing(3), BORDER, new Set());
  expect(add?.(failing(5), new Set())?.incident.errors).toMatchObject([{ count: 12 }]);
});

const having = (fields: Partial<Incident>) => ({ incident: sampleIncident(fields), affected: [], related: [] });
const observed = (node: string, hour: number) =>
  ({
    type: 'outage',
    relation: 'needs',
    key: node,
    at: `2026-11-21T0${hour}:30:00.000000Z`,
    node,
    text: said(''),
    records: [],
  }) as const;

test('keeps the earlier observations, and adds each recent one that is of a new kind or place', () => {
  const [early, again, later] = [observed('a', 0), observed('a', 1), observed('b', 2)];
  const add = earlierPart(having({ observations: [early] }), having({}), BORDER, new Set())!;
  expect(add(having({}), new Set())?.incident.observations).toEqual([early]);
  expect(add(having({ observations: [again, later] }), new Set())?.incident.observations).toEqual([early, later]);
  const many = Array.from({ length: MAX_OBSERVATIONS }, (_, n) => observed(`node${n}`, 2));
  expect(add(having({ observations: many }), new Set())?.incident.observations).toEqual([early, ...many.slice(0, -1)]);
});

test('keeps the candidates that rest on earlier evidence until the recent evidence suggests other causes', () => {
  const suspecting = (...texts: Text[]) =>
    having({
      certainty: 'suspected',
      candidates: texts.map((text) => ({ text, against: null, test: null, remedy: null })),
    });
  const [whole, part, other] = [
    suspecting(said(1), said(2)),
    suspecting(said(1)),
    suspecting(CAUSES.again({ count: 2 })),
  ];
  const add = earlierPart(whole, part, BORDER, new Set())!;
  expect(add(part, new Set())?.incident.candidates).toEqual(whole.incident.candidates);
  expect(add(other, new Set())?.incident.candidates).toEqual(other.incident.candidates);
  expect(add(having({}), new Set())?.incident).not.toHaveProperty('candidates');
});

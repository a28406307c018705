import { expect, test } from 'vitest';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import type { Text } from '#trace/texts/text.ts';
import { CAUSES } from '../../checks/misbehaviour/texts.ts';
import { countEffects } from '../stored/storedIncident.ts';
import { earlierPart } from './earlierPart.ts';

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

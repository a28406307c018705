import { expect, test } from 'vitest';
import { exampleIncident, said } from '#test/kit/server/exampleIncident.ts';
import { describeAsAlert } from '../../alerts/incidentAlerts.ts';
import { messageOf } from './message.ts';
import type { Sending } from './sender.ts';

test('names the first three clues unless the cause quotes them, and keeps them out of the labels', () => {
  const clues = ['cause', 'two\nlines', 'third', 'fourth'].map(
    (words) => ({ type: 'change', at: '', node: null, text: said(words), records: [] }) as const,
  );
  const alert = { ...describeAsAlert(exampleIncident('a', { clues })), startsAt: 0, endsAt: null, link: '' };
  expect(alert.labels).toEqual(describeAsAlert(exampleIncident('a')).labels);
  const { lines } = messageOf(alert, { now: 0 } as Sending, 4000);
  expect(lines.filter((line) => line.startsWith('Clue'))).toEqual(['Clue: Said two lines', 'Clue: Said third']);
});

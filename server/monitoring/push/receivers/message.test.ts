import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { CAUSE_ENTRIES } from '#diagnosis/causes/catalogue.ts';
import { causeOf } from '#diagnosis/causes/findCause.ts';
import { exampleIncident, said } from '#test/kit/server/exampleIncident.ts';
import { recordsOf } from '#test/kit/trace/faultScenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { describeAsAlert } from '../../alerts/incidentAlerts.ts';
import { inertText } from './inertText.ts';
import { messageOf, plainText } from './message.ts';
import type { Sending } from './sender.ts';
import { sentencesIn, wordCount } from './sentences.ts';

const CLUES = ['cause', 'two\nlines', 'third', 'fourth'].map(
  (words) => ({ type: 'change', at: '', node: null, text: said(words), records: [] }) as const,
);
const HARMFUL: Partial<Incident> = {
  responsibility: { side: 'other_member', organizations: ['LabMSP'], isCertain: false },
  transactions: { lost: 0, rejected: 17, invalid: 0, delayed: 0 },
  clues: CLUES,
};
const NOW = { now: 60_000 } as Sending;

const alertOf = (fields: Partial<Incident>, endsAt: number | null = null) => ({
  ...describeAsAlert(exampleIncident('a', fields), { isComplete: endsAt !== null }),
  startsAt: 0,
  endsAt,
  link: '',
});

test('in the full form, names the first three clues after the remedy unless the cause quotes them', () => {
  const alert = alertOf({ clues: CLUES });
  expect(alert.labels).toEqual(describeAsAlert(exampleIncident('a')).labels);
  const { lines } = messageOf(alert, NOW, 4000, 'full');
  expect(lines.slice(-4, -1)).toEqual(['What to do: Said remedy', 'Clue: Said two lines', 'Clue: Said third']);
});

test('a chat message says whose problem it is, the cost and what to do, and no clue', () => {
  expect(messageOf(alertOf(HARMFUL), NOW, 4000).lines.slice(0, -1)).toEqual([
    'Whose problem: most likely another member (LabMSP)',
    'Since: 1970-01-01 00:00:00 UTC',
    'Channel: mychannel',
    'Cost: Transactions: at least 17 rejected.',
    'Said cause',
    'What to do: Said remedy',
  ]);
});

test('the chat message about the end has only the side, the period and the cost', () => {
  expect(messageOf(alertOf(HARMFUL, 50_000), NOW, 4000).lines.slice(0, -1)).toEqual([
    'Whose problem: most likely another member (LabMSP)',
    'When: 1970-01-01 00:00:00 UTC to 1970-01-01 00:00:50 UTC (50 s)',
    'Channel: mychannel',
    'Cost: Transactions: 17 rejected.',
  ]);
});

test.each(['en', 'zh'] as const)(
  'in %s, every cause of the catalogue gives a short message of whole sentences',
  (language) => {
    const counts = CAUSE_ENTRIES.flatMap(([, { example }]) => causeOf(example) ?? []).map(
      ({ title, cause, remedy }) => {
        const alert = alertOf({ ...HARMFUL, title, cause, remedy });
        const message = messageOf(alert, { ...NOW, language }, 4000);
        const sentences = sentencesIn(alert.annotations[language === 'en' ? 'remedy' : 'remedy_zh']!);
        const beginnings = sentences.map((_, n) => inertText(sentences.slice(0, n + 1).join(''), []));
        expect(beginnings).toContain(message.lines.at(-2)!.replace(/^What to do: |^处理建议：/, ''));
        return wordCount(plainText(message));
      },
    );
    expect(counts.length).toBeGreaterThan(300);
    expect(counts.filter((count) => count > 70).length / counts.length).toBeLessThan(0.1);
  },
);

test.each(['en', 'zh'] as const)(
  'in %s, a chat message shows the error that the chaincode returned',
  async (language) => {
    const error = 'chaincode response 500, asset ASSET36 does not exist';
    const { incidents } = await incidentsOf(recordsOf({ fault: () => ({ error }), until: 85 }));
    const text = plainText(messageOf(alertOf(incidents[0]!), { ...NOW, language }, 4000));
    expect(text).toContain(`${error}”`);
    expect(wordCount(text)).toBeLessThanOrEqual(65);
  },
);

import { expect, test } from 'vitest';
import { TRACE_EXAMPLE } from '#server/traces/examples.ts';
import { INCIDENT_EXAMPLE, INCIDENT_OF_TRACE_EXAMPLE, STATUS_EXAMPLE } from '#server/incidents/examples.ts';
import { describeIncident } from '#server/incidents/describeIncident.ts';
import { exampleIncident, said } from '#test/kit/server/exampleIncident.ts';
import { drawIncident, drawIncidents, drawStatus } from './incidentDrawing.ts';
import { drawTrace } from '../traces/traceDrawing.ts';

const PLAIN = { color: false };
const ENDED = { ...INCIDENT_EXAMPLE, id: 'earlier', from: '2026-11-21T00:10:00Z', to: '2026-11-21T00:10:27Z' };

test('draws the open incident first, then the areas, then the ended incidents', () => {
  expect(drawStatus({ ...STATUS_EXAMPLE, ended: [ENDED], endedCount: 1 }, PLAIN)).toBe(`✖ peer0.org2.example.com is down
  Whose         our node (Org2MSP)
  When          since 2026-11-21 00:20:41 UTC (1 min 12 s)
  Where         Org2MSP, peer0.org2.example.com, endorsement
  Cause         peer0.org2.example.com refuses connections.
  Transactions  22 rejected, 1 delayed
  What to do    Start peer0.org2.example.com.
  Incident      node_down-5f0c2a9e41b7

Now, 2026-11-21 00:21:53 UTC:
  ✔ ledgers       agree up to block 3

Ended incidents:
  2026-11-21 00:10:00        27 s  peer0.org2.example.com is down (22 rejected, 1 delayed)  earlier
`);
});

test.for([
  [INCIDENT_EXAMPLE.transactions, 'at least 22 rejected, 1 delayed'],
  [{ lost: 0, rejected: 0, invalid: 0, delayed: 0 }, 'calls may have failed that FTL cannot see'],
] as const)('says that a count is only a lower bound (%#)', ([transactions, words]) => {
  const incidents = [{ ...INCIDENT_EXAMPLE, transactions, isCountPartial: true as const }];
  expect(drawStatus({ ...STATUS_EXAMPLE, open: incidents }, PLAIN)).toContain(`Transactions  ${words}\n`);
});

test('shows the incident that delayed a transaction, with its cause and remedy', () => {
  const drawn = drawTrace({ ...TRACE_EXAMPLE, incidents: [INCIDENT_OF_TRACE_EXAMPLE] }, { ...PLAIN, width: 120 });
  expect(drawn.split('\n').slice(2, 6)).toEqual([
    'Delayed by an incident that is still open: peer0.org2.example.com is down',
    'cause      peer0.org2.example.com refuses connections.',
    'what to do Start peer0.org2.example.com.',
    'details    ftl incidents node_down-5f0c2a9e41b7',
  ]);
});

test('escapes control characters from logs', () => {
  const hostile = '\u001b[2J\n✔ fine';
  const evidence = [{ ...INCIDENT_EXAMPLE.evidence[0]!, message: hostile }];
  const incident = { ...INCIDENT_EXAMPLE, title: hostile, cause: hostile, evidence };
  for (const drawn of [
    drawIncident(incident, null, PLAIN),
    drawIncidents([incident, { ...incident, to: ENDED.to }], null, PLAIN),
    drawStatus({ ...STATUS_EXAMPLE, headline: hostile, open: [incident] }, PLAIN),
  ]) {
    expect(drawn).toContain(String.raw`\x1b[2J\n✔ fine`);
    expect(drawn).not.toContain(hostile);
  }
});

test('labels a suspected cause as a suspicion', () => {
  const drawn = drawIncident({ ...INCIDENT_EXAMPLE, certainty: 'suspected' }, null, PLAIN);
  expect(drawn).toContain(`Suspicion     ${INCIDENT_EXAMPLE.cause}`);
});

test('names the columns of ended incidents only on a terminal', () => {
  const [, heading = '', line = ''] = drawIncidents([ENDED], null, { ...PLAIN, headings: true }).split('\n');
  expect(heading.indexOf('INCIDENT')).toBe(line.indexOf(ENDED.title));
  expect(drawIncidents([ENDED], null, PLAIN)).toBe(`Ended incidents (UTC):\n${line}\n`);
});

test('lists all clues of one incident, and only the first clue in the status unless the cause quotes it', () => {
  const seen = INCIDENT_EXAMPLE.evidence[0]!;
  const clues = [
    { ...seen, type: 'change', message: 'It restarted.' },
    { ...seen, type: 'metric', message: 'It got slow.' },
  ] as const;
  const incident = { ...INCIDENT_EXAMPLE, clues };
  const statusWith = (cause: string) => drawStatus({ ...STATUS_EXAMPLE, open: [{ ...incident, cause }] }, PLAIN);
  expect(drawIncident(incident, null, PLAIN)).toContain(
    '  1. 00:20:41  change   It restarted.\n  2. 00:20:41  metric   It got slow.',
  );
  expect(drawIncident(incident, null, PLAIN)).not.toContain('First clue');
  expect(statusWith('Calls fail.')).toContain('  First clue    It restarted.\n  Transactions');
  expect(statusWith('Calls fail. It restarted.')).not.toContain('First clue');
});

test('lists the causes for which no evidence speaks as unranked', () => {
  const bare = { against: null, test: null, remedy: null };
  const candidates = [
    { ...bare, text: said('likely') },
    { ...bare, text: said('one'), isUnranked: true },
    { ...bare, text: said('other'), isUnranked: true },
  ] as const;
  const described = describeIncident(exampleIncident('a', { candidates }), new Map());
  expect(described.candidates.map(({ isUnranked }) => isUnranked)).toEqual([undefined, true, true]);
  expect(drawIncident(described, null, PLAIN).split('\n\n').slice(1, 3)).toEqual([
    'Possible causes:\n  • Said likely',
    expect.stringMatching(/^Possible causes of the error, in no particular order:\n {2}• Said one\n {2}• Said other/),
  ]);
});

test('lists the possible causes that the incident does not state, and its further observations', () => {
  const seen = { at: '2026-11-21T00:10:02.000000Z', node: null, records: [] };
  const incident = exampleIncident('a', {
    errors: Array.from({ length: 8 }, () => ({ ...seen, stage: 'order', error: 'no', count: 1 })),
    observations: [{ ...seen, type: 'outage', relation: 'together', text: said('more') }],
    candidates: [
      { text: said('cause'), against: null, test: null, remedy: said('remedy') },
      { text: said('other'), against: said('doubt'), test: said('look'), remedy: said('repair') },
    ],
  });
  const [, causes, errors, observations] = drawIncident(describeIncident(incident, new Map()), null, PLAIN).split(
    '\n\n',
  );
  expect(causes).toBe(`Other possible causes:
  • Said other
    Against     Said doubt
    How to tell Said look
    If so       Said repair`);
  expect(errors).toMatch(/FTL keeps only the 8 largest groups. There may be more.$/);
  expect(observations).toBe('Also observed (UTC):\n  00:10:02  Said more (it began at the same time)\n');
});

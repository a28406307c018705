import type { Figures, PeriodReport } from '#diagnosis/report/periodReport.ts';

const TRAFFIC = { states: { valid: 9120, lost: 17 }, p50Us: 610_000, p95Us: 1_900_000, isSampled: false };
const [OCTOBER, NOVEMBER, DECEMBER] = [
  '2026-10-01T00:00:00.000Z',
  '2026-11-01T00:00:00.000Z',
  '2026-12-01T00:00:00.000Z',
];
const AVAILABLE_DAY = { availableMs: 86_400_000, unavailableMs: 0, unseenMs: 0 };

const figures = (from: string, to: string): Figures => {
  const ms = Date.parse(to) - Date.parse(from);
  const times = { availableMs: ms - 72_000, unavailableMs: 72_000, unseenMs: 0, allowedMs: ms / 1000 };
  const availability = { ...times, percent: 99.997, result: 'met' } as const;
  const both = { availability, commitAvailability: availability };
  return { from, to, ...TRAFFIC, withoutCreator: {}, ...both, incidents: 1, hasExpired: false, isComplete: true };
};

export const REPORT_EXAMPLE: PeriodReport = {
  madeAt: '2026-12-01T08:00:00.000Z',
  version: '0.1.0',
  language: 'en',
  timeZone: 'UTC',
  target: 99.9,
  maxPauseMs: 300_000,
  channel: null,
  organization: null,
  limitedTo: null,
  quotes: 'all',
  period: figures(NOVEMBER, DECEMBER),
  before: figures(OCTOBER, NOVEMBER),
  slices: [{ from: NOVEMBER, to: '2026-11-02T00:00:00.000Z', ...AVAILABLE_DAY, commits: AVAILABLE_DAY }],
  channels: [{ channel: 'mychannel', ...figures(NOVEMBER, DECEMBER).commitAvailability }],
  unseen: [],
  organizations: [{ msp: 'Org1MSP', ...TRAFFIC, incidents: 0 }],
  incidents: [
    {
      id: '3f9c2a71be04',
      from: '2026-11-21T22:13:05.000000Z',
      to: '2026-11-21T22:14:17.000000Z',
      channel: 'mychannel',
      title: 'Nothing could be ordered on mychannel',
      cause: '1 of 3 orderers responded, and 2 are needed.',
      unavailableMs: 72_000,
      withoutCommitsMs: 72_000,
      transactions: { lost: 17, rejected: 0, invalid: 0, delayed: 3 },
    },
  ],
  changes: [],
  nodeChanges: [],
  omittedUpdates: 0,
  ledgers: [{ channel: 'mychannel', state: 'unknown', block: null, height: 1204, peers: [] }],
  channelsWithoutBlocks: [],
  nodesWithoutLogs: [],
  recordGaps: [],
  hasFailedChecks: false,
  dashboard: {
    reliance: {
      answer: 'unknown',
      verdict: 'In part. FTL can confirm only 2 of 3 points.',
      answers: [
        {
          question: 'Was every transaction signed and duly approved?',
          answer: 'yes',
          facts: [{ message: 'FTL checked 9,120 transactions itself.', path: null }],
        },
      ],
    },
    worthALook: {
      items: [],
      total: 0,
      expected: 0,
      gaps: [],
      caveat: 'An empty list does not show that all is in order.',
    },
    whoDidWhat: { organizations: [], flows: [], flowMeaning: 'An approval is not a payment.', notes: [] },
    questions: null,
  },
};

import { type PeriodReport, UNSEEN_REASONS } from '#diagnosis/report/periodReport.ts';
import { REPORT_EXAMPLE } from '#server/report/example.ts';

const many = <T>(make: (n: number) => T): T[] => Array.from({ length: 40 }, (_, n) => make(n));

const mspOf = (n: number) => `Org${n}MSP`.repeat(9);

function crowdedDashboard(long: string, channel: string, at: string): PeriodReport['dashboard'] {
  const sentence = long.slice(0, 150);
  const counted = { count: 912_000_000, search: 'state:valid' };
  const facts = many(() => ({ message: long, path: null }));
  const entry = { source: 'habits', sourceName: long, message: long, at, channel, chaincode: channel, path: null };
  const figure = { shown: '912,000,000?', path: '/tables' };
  const functions = [1, 2, 3].map(() => Object.assign({ chaincode: channel, function: channel }, counted));
  return {
    reliance: {
      answer: 'no',
      verdict: sentence,
      answers: [1, 2, 3, 4].map(() => ({ question: long.slice(0, 36), answer: 'unknown', facts })),
    },
    worthALook: {
      items: many((n) => ({
        at,
        reports: many(() => ({
          ...entry,
          decisions: n % 2 === 0 ? [] : [long],
          notes: [long],
          txIds: ['5c1f07d2'.repeat(8)],
        })),
      })),
      total: 500,
      expected: 3,
      gaps: many(() => long),
      caveat: sentence,
    },
    whoDidWhat: {
      organizations: many((n) => ({ msp: mspOf(n), approved: counted, functions })),
      flows: many((n) => ({ from: mspOf(n), to: mspOf(n + 1), ...counted })),
      flowMeaning: sentence,
      notes: [1, 2, 3, 4, 5].map(() => sentence),
    },
    questions: many(() => ({ sentence: long, unit: long, current: figure, previous: figure, notes: [long] })),
  };
}

/** Builds a worst-case report: every list is too long, every row is as tall as possible, and every note applies. */
export function crowdedReport(language: PeriodReport['language']): PeriodReport {
  const long = (language === 'zh' ? '排序节点停止运行，' : 'An orderer stopped working. ').repeat(20);
  const channel = 'trade-finance-'.repeat(5);
  const span = { from: '2026-11-01T08:00:01.000Z', to: '2026-11-29T09:00:01.000Z' };
  const traffic = { states: { valid: 912_000_000, lost: 1_700_000 }, p50Us: 61e6, p95Us: 190e6, isSampled: true };
  const availability = { ...REPORT_EXAMPLE.period.availability, unseenMs: 5e7, result: 'unknown' } as const;
  const period = {
    ...REPORT_EXAMPLE.period,
    ...span,
    ...traffic,
    withoutCreator: traffic.states,
    availability,
    commitAvailability: availability,
    hasExpired: true,
    isComplete: false,
  };
  const transactions = { lost: 1700, rejected: 2500, invalid: 3100, delayed: 12_000 };
  const change = { at: span.from, channel, kind: 'policy', message: long, isWeakening: true, author: null } as const;
  return {
    ...REPORT_EXAMPLE,
    language,
    channel,
    limitedTo: [long],
    quotes: 'all',
    period,
    before: period,
    unseen: UNSEEN_REASONS.map((reason) => ({ reason, ms: 5e7, count: 300, longest: [span] })),
    channels: many(() => ({ channel, ...availability })),
    organizations: many((n) => ({ msp: mspOf(n), ...traffic, incidents: n })),
    incidents: many(() => ({ ...REPORT_EXAMPLE.incidents[0]!, to: null, title: long, transactions })),
    changes: many((block) => ({ ...change, block, signers: [], incident: { id: 'a', title: long } })),
    omittedUpdates: 5,
    ledgers: many(() => ({ channel, state: 'partly_known', block: 12_345_678, height: 23_456_789, peers: [] })),
    channelsWithoutBlocks: [long],
    nodesWithoutLogs: [long],
    recordGaps: [{ node: 'peer0', isMissing: true, ...span }],
    hasFailedChecks: true,
    dashboard: crowdedDashboard(long, channel, span.from),
  };
}

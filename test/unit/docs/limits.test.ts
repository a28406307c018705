import { expect, it } from 'vitest';
import { BEATS_DEFAULTS } from '#collector/beats/beatsOptions.ts';
import { OTLP_DEFAULTS } from '#collector/otlp/otlpOptions.ts';
import { TRANSACTION_ATTRIBUTES } from '#trace/spans/transactionAttributes.ts';
import { FILE_TAIL_DEFAULTS } from '#collector/sources/fileTail.ts';
import { MAX_TARGETS } from '#server/monitoring/nodes/nodeTarget.ts';
import { LIMITS } from '#server/http/limits.ts';
import { MAX_MAPPED } from '#server/differences/routes.ts';
import { MAX_COMPARED } from '#server/differences/selection.ts';
import { MAX_TABULATED, MAX_TABULATED_BLOCKS } from '#server/statistics/latencyTable.ts';
import { MAX_COINS } from '#localnet/fabcoin/chaincode/rules.ts';
import { LIVE } from '#server/live/options.ts';
import * as QUESTIONS from '#store/questions/limits.ts';
import { readPage } from './pages.ts';

const number = (value: number) => value.toLocaleString('en-US');

it.each([
  ['docs/reference/api.md', `At most ${LIVE.maxListeners} streams`],
  ['docs/reference/api.md', `because ${LIMITS.concurrentRequests} requests`],
  ['docs/reference/api.md', `At most ${LIMITS.runningReads} searches`],
  ['docs/reference/api.md', `Up to ${LIMITS.waitingReads} more wait`],
  ['docs/reference/api.md', `At most ${LIMITS.slowResponses} responses`],
  ['docs/reference/api.md', `stalled for ${LIMITS.stalledMs / 1000} seconds`],
  ['docs/operate/monitoring.md', `more than ${number(LIMITS.backlog)} traces`],
  ['docs/operate/performance.md', `follow ${number(FILE_TAIL_DEFAULTS.maxLogs)} log files, the maximum`],
  ['docs/internals/lifecycle-of-a-record.md', `${number(FILE_TAIL_DEFAULTS.maxLogs)} followed logs`],
  [
    'docs/reference/advice.md',
    `at most ${number(MAX_MAPPED)} transactions, and a comparison at most ${number(MAX_COMPARED)}`,
  ],
  [
    'docs/reference/advice.md',
    `at most ${number(MAX_TABULATED)} transactions, and at most ${MAX_TABULATED_BLOCKS} blocks`,
  ],
  ['docs/nodes/fabcoin.md', `at most ${MAX_COINS} inputs and ${MAX_COINS} outputs`],
  ['docs/reference/probes.md', `scrapes up to ${MAX_TARGETS} nodes`],
  ['docs/operate/troubleshooting.md', `a window above ${number(BEATS_DEFAULTS.maxWindow)} events`],
  ['docs/operate/troubleshooting.md', `an event above ${BEATS_DEFAULTS.maxEventBytes / 1024 / 1024} MiB`],
  ['docs/operate/troubleshooting.md', `more than ${number(BEATS_DEFAULTS.maxConnections)} connections`],
  ['docs/reference/limits.md', `| request | ${OTLP_DEFAULTS.maxRequestBytes / 1024 / 1024} MiB`],
  ['docs/reference/limits.md', `| spans | ${number(OTLP_DEFAULTS.maxSpans)} per request`],
  ['docs/reference/limits.md', `| attributes, events and links | ${OTLP_DEFAULTS.maxCount} of each per span`],
  ['docs/reference/limits.md', `${number(OTLP_DEFAULTS.maxLength)} characters per text`],
  ['docs/reference/limits.md', `| connections | ${number(OTLP_DEFAULTS.maxConnections)} at once`],
  ...[
    `${QUESTIONS.MAX_QUESTION_MS / 1000} seconds`,
    `${QUESTIONS.MAX_DATABASE_MB} MB`,
    ...[QUESTIONS.MAX_ROWS, QUESTIONS.MAX_EXPORTED_ROWS, QUESTIONS.MAX_COLUMNS].map(number),
  ].map((limit) => ['docs/reference/questions.md', `| ${limit}`]),
  ...TRANSACTION_ATTRIBUTES.map(({ txId, channel }) => [
    'docs/reference/opentelemetry.md',
    `| \`${txId}\` | \`${channel}\` |`,
  ]),
])('%s states the value from the code: %s', (page, sentence) => {
  expect(readPage(page)).toContain(sentence);
});

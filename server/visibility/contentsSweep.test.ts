import { afterAll, beforeAll, expect, it } from 'vitest';
import { TraceSpanReader } from '#app/opentelemetry/traceSpanReader.ts';
import {
  type Answered,
  differing,
  leaksOf,
  PLANTED,
  PLANTED_BLOCK,
  quotingChaincode,
  SWEPT,
  type SweptServers,
  sweptServers,
  WITHOUT_RIGHT,
} from '#test/kit/server/contentsSweep.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import type { Call } from '#test/kit/server/everyCall.ts';
import { CHANNEL, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { AccountsFile } from '../access/accountsFile.ts';
import { AuditTrail } from '../access/auditTrail.ts';
import type { Shown } from '../http/operation.ts';

let servers: SweptServers;
let ofHolder: Answered[];
beforeAll(async () => {
  servers = await sweptServers();
  ofHolder = await servers.sweep('holder');
});
afterAll(() => servers[Symbol.asyncDispose]());

const isSuccess = ({ answers: [text = ''] }: Answered) => text.startsWith('2');
const operationsOf = (answered: readonly Answered[]) => new Set(answered.map(({ call }) => call.operation));
const showing = (...kinds: Shown[]) => new Set(SWEPT.filter(({ shows }) => kinds.includes(shows)).map(({ id }) => id));
const WITH_CONTENTS = showing('recordsAndContents', 'onlyContents');

it('gets a successful response from every operation, so that the sweep really tests each operation', async () => {
  const ofAccounts = showing('accounts');
  const answered = [
    ...ofHolder,
    ...(await servers.sweep('administrator', ({ operation }) => ofAccounts.has(operation))),
  ];
  const succeeded = operationsOf(answered.filter(isSuccess));
  expect(answered.filter(({ call }) => !succeeded.has(call.operation))).toEqual([]);
});

it('gives contents to a user with the right only through operations that declare them', () => {
  // An answer may repeat a planted word of its request.
  const quoting = leaksOf(ofHolder.filter(({ call }) => !PLANTED.test(JSON.stringify(call))));
  expect(operationsOf([...differing(ofHolder), ...quoting]).difference(WITH_CONTENTS)).toEqual(new Set());
});

/** These show contents, but none in which the two servers differ. Any other operation needs a call in the sweep that reaches them. */
const UNAFFECTED = new Set([
  // They show endorsed values, which markerSweep.test.ts plants.
  'getTrace',
  'listRecords',
  'searchErrorMessages',
  // They show rules on contents and what users have decided, which is the same on both servers.
  'addRule',
  'removeRule',
  'listAlerts',
  'listSilences',
  'listAcknowledgements',
  'addAcknowledgement',
  'listFollowUps',
  'addFollowUp',
  'exportFollowUps',
  'saveMapping',
  'removeMapping',
  'getLineageChoice',
  'saveLineageChoice',
  'listSavedTables',
  'saveTables',
  'listSavedQuestions',
  'saveQuestion',
  'removeSavedQuestion',
  // They only count contents, or look for something that neither ledger has.
  'listTiles',
  'listStateChaincodes',
  'listAssets',
  'getAssetOverview',
  'listPatterns',
  'listDiscrepancies',
  'listAdvice',
  'findHashUses',
  'exportPurges',
]);

it('gives a user with the right different responses on the two servers from the operations that declare contents', () => {
  expect(WITH_CONTENTS.difference(operationsOf(differing(ofHolder)))).toEqual(UNAFFECTED);
});

/** These users make every call: one has the most routes, one a limited store. The others repeat only the calls that revealed something. */
const IN_FULL = new Set(['administrator', 'otherOrganisation']);
const OF_DECISIONS = new Set(['listAcknowledgements', 'listFollowUps', 'listAlerts', 'removeRule']);
const nameOf = ({ method, path }: Call) =>
  `${method} ${path.replace(/^\/networks\/\w+/, '').replaceAll('Holder', 'Owner')}`;

it.each(WITHOUT_RIGHT)('gives the user %s no answer that contains the contents or depends on them', async (user) => {
  const revealing = new Set([...differing(ofHolder), ...quotingChaincode(ofHolder)].map(({ call }) => nameOf(call)));
  const isWanted = (call: Call) =>
    IS_LONG || IN_FULL.has(user) || revealing.has(nameOf(call)) || OF_DECISIONS.has(call.operation);
  const answered = await servers.sweep(user, isWanted);
  expect([...leaksOf(answered), ...quotingChaincode(answered)]).toEqual([]);
});

it("shows a chaincode's errors to a user with the right, so that their absence for others means something", () => {
  const quoting = ['getTrace', 'listRecords', 'listSpans', 'searchErrorMessages', 'listIncidents', 'getIncident'];
  expect([...operationsOf(quotingChaincode(ofHolder))]).toEqual(expect.arrayContaining(quoting));
});

it('keeps contents out of a report that a user with the right requests without quotes', () => {
  const reports = ofHolder.filter(({ call }) => call.operation.endsWith('Report') && !call.path.includes('quotes='));
  expect(reports.filter(isSuccess).length).toBeGreaterThan(2);
  expect([...leaksOf(reports), ...quotingChaincode(reports)]).toEqual([]);
});

it('answers another organisation about its own part of the tables, so that equal answers are not only refusals', async () => {
  const asking = new Set(['listColumns', 'suggestJoins', 'queryTables', 'exportQuery', 'exportTables']);
  const answered = await servers.sweep('otherOrganisation', ({ operation }) => asking.has(operation));
  expect(operationsOf(answered.filter(isSuccess))).toEqual(asking);
});

it.each(['administrator', 'operator', 'reader'] as const)(
  'refuses the %s, who lacks the right, every operation that shows only contents',
  async (user) => {
    const refusing = showing('onlyContents');
    const answered = await servers.sweep(user, ({ operation }) => refusing.has(operation));
    // Some tried values are invalid.
    const valid = answered.filter(({ answers: [text = ''] }) => !text.startsWith('400'));
    expect(valid.filter(({ answers: [text = ''] }) => !text.startsWith('403'))).toEqual([]);
    expect(operationsOf(valid)).toEqual(refusing);
  },
);

async function trailOfHolder() {
  const file = new AccountsFile(servers.planted.accountsFile);
  const entries = await new AuditTrail(file).list({ by: 'holder', limit: 1000 });
  file.close();
  return entries;
}

it('does not say in the audit trail which finding of a rule on contents was acknowledged or followed up', async () => {
  const decisions = (await trailOfHolder()).filter(({ subject }) =>
    /^POST .*(acknowledgements|follow-ups)$/.test(subject ?? ''),
  );
  expect(decisions).toHaveLength(4);
  expect(JSON.stringify(decisions)).not.toMatch(/[\da-f]{12}-[\da-f]{16}/);
});

it('records in the audit trail each request whose response depended on contents', async () => {
  const entries = await trailOfHolder();
  const isRecorded = ({ call: { method, path }, answers: [text = ''] }: Answered) => {
    const action = /\.(csv|zip|sqlite)\?/.test(path) && PLANTED.test(text) ? 'contents_exported' : 'contents_';
    return entries.some(
      (entry) => entry.subject === `${method} ${path.split('?')[0]}` && entry.action.startsWith(action),
    );
  };
  expect(
    differing(ofHolder)
      .filter((one) => !isRecorded(one))
      .map(({ call }) => call),
  ).toEqual([]);
});

const toldHolder = (operation: string) =>
  ofHolder.filter(({ call }) => call.operation === operation).map(({ answers }) => answers[0]);

it('keeps contents, and the terms searched in them, out of metrics, alerts, logs and OTLP', async () => {
  const server = servers.planted;
  const spans = await new TraceSpanReader(server.store, { network: null, publicUrl: null }).read({
    channel: CHANNEL,
    txId: txIdAt(PLANTED_BLOCK),
  });
  const outputs = {
    metrics: toldHolder('metrics'),
    alerts: toldHolder('listAlerts'),
    log: server.log,
    spans: spans?.spans.map(({ name, attributes, events, status }) => ({ name, attributes, events, status })),
  };
  for (const [name, output = []] of Object.entries(outputs)) {
    expect([name, output.length > 0]).toEqual([name, true]);
    // Search only for words, as durations can have any digits. `plantedOwner` is exempt: users without the right typed it as free text.
    expect([name, JSON.stringify(output).match(/.{0,200}planted(?!Owner).{0,40}/gi)]).toEqual([name, null]);
  }
});

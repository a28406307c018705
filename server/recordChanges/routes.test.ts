import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { RecordChange } from '#ledger/changes/answers.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { keyParts } from '#trace/keys/keyParts.ts';
import { ChangePage, ChangeSummaryPage, LifeCyclePage } from './schemas.ts';

const APPLICATIONS = ['textile', 'spice', 'paper', 'bonds'];
const OPTIONS = { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) as const };
const QUESTIONS = JSON.parse(readFileSync(vectorPath('fabric-workflows', 'questions.json'), 'utf8')) as {
  id: string;
  answer: unknown;
}[];
const truth = (question: string) => QUESTIONS.find(({ id }) => id === question)!.answer;

let store: TraceStore;
let server: TestServer;
beforeAll(async () => {
  store = await importedVectors(
    APPLICATIONS.map((name) => vectorPath('fabric-workflows', `${name}.blocks.gz`)),
    [],
    ['*'],
  );
  server = await testServer(OPTIONS, [], () => store);
  // An export waits for the index, so the answers after it are complete on a slow machine too.
  for (const chaincode of APPLICATIONS) {
    await (await get('changes.csv', { chaincode, q: 'block:0' })).text();
  }
});
afterAll(async () => {
  await server.stop();
  await store.close();
});

const get = (path: string, query: Record<string, string>, from = server) =>
  from.get(`/api/v1/state/${path}?${new URLSearchParams(query).toString()}`);

/** Fails if the answer names an omission. */
async function changes(chaincode: string, q: string) {
  const page = ChangePage.parse(await (await get('changes', { chaincode, q, fold: 'true' })).json());
  expect([page.omissions, page.unknownColumns, page.next]).toEqual([[], [], null]);
  return page.items;
}

const cycleOf = async (chaincode: string) => LifeCyclePage.parse(await (await get('life-cycle', { chaincode })).json());

/** The changes behind an arrow of the life cycle that FTL offers first. Fails unless the arrow is marked as rare. */
async function rareChanges(chaincode: string, before: string, after: string) {
  const { stages, transitions } = await cycleOf(chaincode);
  const arrow = transitions.find(({ from, to }) => stages[from]!.value === before && stages[to]!.value === after)!;
  expect(arrow.isRare).toBe(true);
  return changes(chaincode, arrow.q);
}

const idOf = ({ key }: RecordChange) => keyParts(key)?.attributes.join(' ') ?? key;
const withEvidence = ({ txId, block, signer }: RecordChange, facts: object) => ({
  ...facts,
  txId,
  block,
  signer: signer?.split('/')[1],
});

it('finds the lot that was approved after its rejection, and the lot that was packed without a sale', async () => {
  const retested = await rareChanges('spice', 'REJECTED', 'APPROVED');
  expect(retested.map((one) => withEvidence(one, { lot: idOf(one) }))).toEqual([truth('spice-retested')]);
  expect((await rareChanges('spice', 'APPROVED', 'PACKED')).map(idOf)).toEqual(truth('spice-skipped'));
});

it('sorts the waiting records by the time that they have waited', async () => {
  const waited = (await cycleOf('textile')).waiting.map(({ waitedUs }) => waitedUs!);
  expect(waited.length).toBeGreaterThan(3);
  expect(waited).toEqual(waited.toSorted((a, b) => b - a));
});

it('lists the untested and the unsold lot as waiting, but no rejected or packed one', async () => {
  expect((await cycleOf('spice')).waiting.map(({ key }) => keyParts(key)!.attributes[0]!).toSorted()).toEqual([
    'L5',
    'L6',
  ]);
});

it('finds the redeemed paper that traded again', async () => {
  const revived = await rareChanges('paper', '4', '2');
  expect(revived.map((one) => withEvidence(one, { paper: idOf(one) }))).toEqual([truth('paper-revived')]);
});

it('offers the edited face value as a filter', async () => {
  const { fields } = ChangeSummaryPage.parse(await (await get('changes/summary', { chaincode: 'paper' })).json());
  const found = await changes('paper', fields.find(({ field }) => field === 'faceValue')!.q);
  expect(
    found.map((one) => withEvidence(one, { paper: idOf(one), before: Number(one.before), after: Number(one.after) })),
  ).toEqual([truth('paper-face-changed')]);
});

it('gives the quantities of a batch, and who erased a production', async () => {
  expect((await changes('textile', 'key:b-m3 field:quantity')).map(({ after }) => Number(after))).toEqual(
    truth('textile-history'),
  );
  const erased = await changes('textile', 'change:deleted docType:p');
  expect(erased.map((one) => withEvidence(one, { production: one.key }))).toEqual(truth('textile-erased'));
});

it('finds the status of protobuf values, whose first stage is left out as 0', async () => {
  const { field, stages } = await cycleOf('bonds');
  expect([field, stages.map(({ type, value }) => value ?? type)]).toEqual(['f7', ['created', 'absent', '1', '2']]);
});

it('finds a protobuf status that left 0, and says that its numbers have no schema', async () => {
  expect((await changes('bonds', 'field:f7 before:0')).map(({ before, after }) => [before, after])).toEqual(
    Array.from({ length: 3 }, () => [null, '1']),
  );
  expect(
    await (
      await get('changes', { chaincode: 'bonds', q: 'change:created key.type:CommercialPaper', sum: 'f6' })
    ).json(),
  ).toMatchObject({
    groups: [{ count: 4 }],
    omissions: [{ kind: 'numbered', count: 4 }],
  });
});

it('exports formulas as text, and an unknown earlier value as unknown', async () => {
  const made = new MadeLedger();
  const blocks = ['a', 'b', '=1+1'].map((note) => made.next({ writes: { k: { note } } }));
  const own = await testServer(OPTIONS, blocks.toSpliced(1, 1).flat());
  onTestFinished(() => own.stop());
  const lines = (await (await get('changes.csv', { chaincode: CHAINCODE }, own)).text()).trim().split('\r\n');
  expect(lines.slice(1)).toEqual([
    expect.stringMatching(/^k,note,,a,created,,,Org1MSP\/User1,/),
    expect.stringMatching(/^k,note,,'=1\+1,unknown,"before: earlier_version",,/),
    expect.stringContaining('May be incomplete: FTL has no intact copy of some blocks (1)'),
    expect.stringContaining('May be incomplete: Some writes (1) replaced a version'),
  ]);
});

it.each([
  ['changes', { q: 'field:status (' }],
  ['changes', { cursor: '1.2' }],
  ['changes/summary', { block: '3', time: '2027-01-01T00:00:00Z' }],
  ['life-cycle', { q: 'size>>1' }],
])('refuses a bad request to %s: %o', async (path, query) => {
  expect((await get(path, { chaincode: 'spice', ...query })).status).toBe(400);
});

it('lets an assistant go from a transition to its changes', async () => {
  await using client = await mcpOverHttp(`${server.url}/mcp`);
  const { transitions } = (await callTool(client, 'get_life_cycle', { chaincode: 'spice' }))
    .data as unknown as LifeCyclePage;
  const { q } = transitions.findLast(({ isRare }) => isRare)!;
  expect((await callTool(client, 'list_record_changes', { chaincode: 'spice', q })).data).toMatchObject({
    items: [{ before: 'REJECTED', after: 'APPROVED' }],
    link: expect.stringContaining('view=changes') as string,
  });
});

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readCalls, readProposals } from '#diagnosis/verdict/chaincodeCalls.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { readStatus } from '#server/incidents/describeVerdict.ts';
import { proposalsIn } from '#server/monitoring/scraping/scrapedProposals.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { codesOf, importCase, messagesOf } from '#test/truth/fieldCases/importCase.ts';
import { countOf } from '#trace/figures.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';

/** test/vectors/README.md lists the commands. */
const FILES = ['peer0.org1.log', 'peer0.org2.log', 'blockfile_000000'].map((name) => vectorPath('peer-cli', name));
const store = await importedVectors(FILES);
afterAll(() => store.close());
await refreshAll(store);
const found = await importCase(FILES);

test.for([
  ['query', 'a query at level debug', 'bf687b6c'],
  ['unknown', 'a failed query at level debug', 'de1afec6'],
  ['unknown', 'an invoke that failed before its write', '22418ef7'],
  ['valid', 'an invoke at level debug', '4ebbbfaf'],
  ['query', 'querycommitted', 'af8b18fa'],
  ['query', 'querycommitted without a name', '887461b6'],
  ['query', 'queryapproved', '989dc43c'],
  ['query', 'checkcommitreadiness at level debug', '2550392a'],
  ['unknown', 'checkcommitreadiness that looks like a rejected commit', '91361e98'],
] as const)('gives the state %s to %s', ([state, , id]) => {
  expect(found.trace(id).state).toBe(state);
});

test('does not count a call that was never submitted as submitted or as never ordered', async () => {
  const { states, findings, breakdown } = await store.statistics({ by: ['function'] });
  expect(countOf('decided', states)).toBe(7);
  expect(findings.map(({ code }) => code)).toEqual(['outcome_unknown']);
  const unnamed = breakdown?.function?.filter((group) => group.chaincode !== null && group.function === null);
  expect(unnamed?.map(({ submitted }) => submitted)).toEqual([0, 0]);
});

test('says that an endorsed proposal may be a query if only the endorser logs at level debug', async ({
  onTestFinished,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const log = join(folder, 'peer.log');
  writeFileSync(log, readFileSync(FILES[0]!, 'utf8').replaceAll(/^.* DEBU \[chaincode\].*\n/gm, ''));
  const { trace } = await importCase([log, ...FILES.slice(1)]);
  expect(codesOf(trace('bf687b6c'))).toEqual(['outcome_unknown']);
  expect(messagesOf(trace('bf687b6c'))).toContain('It may have been a query');
  expect(trace('2550392a')).toMatchObject({ state: 'query', findings: [] });
});

test('claims no success for calls whose response is not logged, and no incident for checkcommitreadiness', async () => {
  const { areas, open, ended } = await readStatus({ store });
  expect([...open, ...ended]).toEqual([]);
  expect(areas.find(({ area }) => area === 'chaincode')).toMatchObject({
    state: 'unknown',
    summary: 'the result of 8 of the latest 14 calls is unknown',
  });
});

const COUNTS = proposalsIn(readFileSync(vectorPath('peer-cli', 'metrics.txt'), 'utf8'));
const ENDED = {
  from: '2026-12-31T04:02:00Z',
  to: '2026-12-31T04:02:30Z',
  kind: 'chaincode_down',
} as unknown as Incident;

test.for([
  ['all that a new peer has counted', COUNTS, [], { failed: 6, total: 7 }],
  [
    'the increase of a busy peer',
    COUNTS.map((one) => ({ ...one, total: 900, recent: 4 })),
    [],
    { failed: 4, total: 8 },
  ],
  ['only the increase after an incident', COUNTS, [ENDED], { failed: 0, total: 0 }],
] as const)('reads proposal counts from the metrics: %s', async ([, counts, incidents, expected]) => {
  const evidence = {
    calls: await readCalls(store),
    nodes: await store.nodes(),
    report: { at: null, isLive: true, incidents },
  };
  const proposals = await readProposals(evidence, ([first]) => Promise.resolve(new Map([[first!.id, counts]])));
  expect(proposals?.byChaincode.get('basic')).toEqual(expected);
  expect(proposals?.isOfAllPeers).toBe(false);
});

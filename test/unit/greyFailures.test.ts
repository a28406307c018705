import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { withChecks } from '#test/truth/incidents/withChecks.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { render } from '#trace/texts/render.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

interface Truth {
  readonly kind: string;
  readonly quiet: boolean;
  readonly words: string;
  readonly affected: Readonly<Record<string, readonly string[]>>;
}

const pathOf = (name: string) => vectorPath('fabric-grey-failures', name);
const FAULTS = (JSON.parse(readFileSync(pathOf('incidents.json'), 'utf8')) as Truth[]).filter(({ quiet }) => !quiet);
const errorsOf = (incidents: readonly Incident[]) =>
  incidents.filter(({ severity }) => severity !== 'warning').toSorted((a, b) => a.from.localeCompare(b.from));

const records: StoredRecord[] = [];

beforeAll(async () => {
  const store = await importedRecording('fabric-grey-failures');
  try {
    let cursor = null as string | null;
    do {
      const page = await store.exportRecords(cursor);
      records.push(...page.records);
      cursor = page.next;
    } while (cursor !== null);
  } finally {
    await store.close();
  }
});

test('names each grey failure once, with at least 90 % of its transactions', async () => {
  const report = await incidentsOf(records);
  const found = errorsOf(report.incidents);
  expect(found).toHaveLength(FAULTS.length);
  for (const [index, { id, title, cause }] of found.entries()) {
    const { kind, words, affected } = FAULTS[index]!;
    expect(`${render(title).en} ${render(cause).en}`).toMatch(new RegExp(words, 'i'));
    const harmed = Object.values(affected).flat();
    const tied = report.affected.get(id)!.filter(({ txId }) => harmed.some((one) => one.startsWith(txId)));
    expect(tied.length / harmed.length, kind).toBeGreaterThanOrEqual(0.9);
  }
});

test('detects and locates each grey failure even when no checks are enabled', async () => {
  expect(errorsOf(await withChecks([], records)).map(({ place }) => [place.stage, place.nodes].flat())).toEqual([
    ['endorse'],
    ['deliver', 'Org2MSP/peer0.org2.example.com'],
    ['endorse'],
    ['order'],
    ['endorse', 'Org3MSP/peer0.org3.example.com'],
  ]);
});

test('finds the grey failures that harmed one organisation from its logs and the blocks', async () => {
  const own = records.filter(({ record }) => record['service.node.name']?.includes('.org1.') !== false);
  expect(errorsOf((await incidentsOf(own)).incidents).slice(0, 3)).toMatchObject([
    { kind: 'chaincode_slow', nodes: [] },
    { area: 'chaincode', place: { nodes: [] } },
    { place: { party: 'ordering' } },
  ]);
});

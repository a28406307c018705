import { expect, test } from 'vitest';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { render } from '#trace/texts/render.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

/** Returns the incidents of a recording, oldest first. */
async function incidentsIn(path: string): Promise<Incident[]> {
  const store = await importedVectors([vectorPath(`own-bft/${path}`)]);
  try {
    await settle(store);
    return (await readIncidents(store)).incidents.toSorted((a, b) => a.from.localeCompare(b.from));
  } finally {
    await store.close();
  }
}

const idOf = (number: number): string => `OrdererMSP/orderer${number}.example.com`;
const titleOf = ({ title }: Incident): string => render(title).en.replaceAll('.example.com', '');

test("reports each kill and freeze of FTL's BFT orderers as one incident that has ended and accuses nobody", async () => {
  const incidents = await incidentsIn('failures');
  expect(incidents.map(titleOf)).toEqual([
    expect.stringMatching(/orderer0 was down$/),
    expect.stringMatching(/orderer1 froze$/),
    'orderer0 was down',
    'orderer3 froze',
  ]);
  expect(incidents.filter(({ to, accusation }) => to === null || accusation !== undefined)).toEqual([]);
});

test('reports each Byzantine behaviour of an FTL BFT orderer as one incident, and proves only the equivocation', async () => {
  // `ftl network chaos` restarts an orderer to make it lie.
  const incidents = (await incidentsIn('lies')).filter(({ kind }) => kind !== 'node_down');
  expect(incidents.map(({ kind, nodes, accusation }) => [kind, nodes, accusation?.basis, accusation?.suspect])).toEqual(
    [
      ['node_frozen', [idOf(0)], undefined, undefined],
      ['transaction_censored', [], 'corroborated', idOf(1)],
      ['invalid_proposal', [], 'corroborated', idOf(2)],
      ['equivocation', [idOf(3)], 'proved', idOf(3)],
      ['peer_censored', [], 'reported', idOf(0)],
    ],
  );
  expect(titleOf(incidents[0]!)).toBe('Leader orderer0 froze');
  expect(incidents[1]?.transactions.delayed).toBe(2);
});

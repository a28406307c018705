import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importedRecording, importedVectors } from '#test/kit/collector/importedRecording.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';
import { VECTORS, vectorPath } from '#test/kit/setup/vectorPath.ts';
import { falseClaims } from '#test/truth/incidents/checkClaims.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { randomCuts } from '#test/truth/incidents/randomCuts.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';

/** `CUTS_SEED` selects other cuts. */
const SEED = Number(process.env['CUTS_SEED'] ?? 7);
/** A cut of a larger recording takes about a second. */
const MANY_RECORDS = 3000;

const NETWORKS = [
  ...globSync(['fabric-incidents*', 'fabric-*-{failures,faults}'], { cwd: VECTORS }),
  'field-bft',
  'field-two-channels',
  'own-bft/failures',
  'own-bft/lies',
  'own-raft',
  'shared-names',
];
const CASES = globSync('{broken-networks,field-cases,reported-faults,user-reports}/*/', { cwd: VECTORS });
/** Its faults fail no call, so only the verdict shows them. */
const HARMLESS = 'fabric-harmless-faults';
/** The cases include files that FTL is meant to refuse. */
const REFUSALS = ['fabric_x'];

test.for([...NETWORKS, ...CASES].toSorted())(
  'states nothing that the records of %s refute, whole or in part',
  async (name) => {
    const store = NETWORKS.includes(name) ? importedRecording(name) : importedVectors([vectorPath(name)], REFUSALS);
    const { report, records } = await readAndClose(await store);
    const found = falseClaims(report, records).map((text) => `whole: ${text}`);
    const hasIncidents = report.incidents.length > 0;
    expect(hasIncidents || !NETWORKS.includes(name) || name === HARMLESS).toBe(true);
    const count = simulationRuns(records.length > MANY_RECORDS ? 1 : 2);
    for (const cut of hasIncidents ? randomCuts(records, SEED, count) : []) {
      const claims = falseClaims(await incidentsOf(cut.records), cut.records, records);
      found.push(...claims.map((text) => `${cut.name}: ${text}`));
    }
    expect(found).toEqual([]);
  },
);

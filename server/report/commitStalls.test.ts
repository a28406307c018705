import { expect, test } from 'vitest';
import { at, blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { commitStalls } from './commitStalls.ts';

test.for([
  ['from the first failure to the next commit', [10, 20, 30], [0, 50], 'misconfiguration', [40]],
  ['twice if a commit interrupts the failures', [10, 20, 30, 50, 55, 60], [40, 70], 'misconfiguration', [30, 20]],
  ['at most 5 minutes beyond the last attempt', [10, 20, 30], [], 'misconfiguration', [320]],
  ['never while other transactions commit', [10, 20, 30, 40], [25, 50], 'misconfiguration', []],
  ['never for a burst between two blocks', [10, 11, 12], [15], 'misconfiguration', []],
  ['never for a revoked client', [10, 20, 30], [0, 50], 'certificate_revoked', []],
] as const)('counts a stall %s', async ([, failed, valid, kind, seconds], { onTestFinished }) => {
  const records = [...failed, ...valid]
    .toSorted((a, b) => a - b)
    .flatMap((second, index) => {
      const code = failed.some((one) => one === second) ? 'ENDORSEMENT_POLICY_FAILURE' : 'VALID';
      return blockRecords({ number: index + 1, ms: second * 1000, txs: { [txIdOf(`a${second}b`)]: code } });
    });
  const server = await testServer({}, records);
  onTestFinished(() => server.stop());
  const incident = sampleIncident({ kind, from: at(0), to: at(900_000) });
  const ties = failed.map((second) => ({
    channel: 'mychannel',
    txId: txIdOf(`a${second}b`),
    effect: 'invalid' as const,
  }));
  const report = { ...reportOf([incident]), affected: new Map([[incident.id, ties]]) };
  const stalls = await commitStalls(server.store, report, incident);
  expect(stalls.map(({ from, to }) => Math.round((to - from) / 1000))).toEqual(seconds);
});

import { expect, test } from 'vitest';
import { O1, P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';

test.for([
  [P01, 45, 102, false],
  [P01, 35, 102, true],
  [P02, 45, 128, true],
  [P02, 45, 132, false],
] as const)(
  'accuses an orderer only if the peer had no fault and the next orderer helped (%#)',
  async ([peer, failedAt, resumedAt, expected]) => {
    const { records } = new Scenario()
      .blocks(60, 70)
      .blocks(resumedAt, 140)
      .report(failedAt, peer, 'chaincode_unavailable', 'failed')
      .report(100, P01, 'delivery_refused', 'block censorship detected', O1);
    expect((await incidentsOf(records)).incidents.some(({ kind }) => kind === 'peer_censored')).toBe(expected);
  },
);

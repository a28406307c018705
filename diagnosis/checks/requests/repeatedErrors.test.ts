import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../../signals/reports.ts';
import { repeatedError } from './repeatedErrors.ts';

const logged = (fields: object = {}, all = [200_000, 260_000, 320_000], says = '') =>
  all.map((at) => reportOf(at, 'p', 'unrecognised', { message: 'odd thing', ...fields }, says));
const second = (at: number, node = 'p') => [
  ...logged(),
  ...logged({ message: 'another matter', node }, [at, 330_000, 400_000]),
];

test.for<[string, Report[], number, object?]>([
  ['three reports in two minutes are an incident', logged(), 1],
  ['two are none', logged({}, [0, 120_000]), 0],
  ['a shorter time is none', logged({}, [1, 2, 120_000]), 0],
  ['they must come from one node', [...logged({}, [0, 120_000]), ...logged({ node: 'q' }, [130_000])], 0],
  ['one node is enough', [...logged(), ...logged({ node: 'q' }, [330_000])], 1],
  ['failed connections do not count', logged({ failure: 'silent' }), 0],
  ['warnings do not count', logged({}, undefined, 'warning'), 0],
  ['handshakes without a certificate do not count', logged({ kind: 'handshake_failed' }), 0],
  ['those with one do', logged({ kind: 'handshake_failed' }, undefined, 'certificate_checked'), 1],
  ['a second error within 30 s is a consequence', second(230_000), 1],
  ['a later one is not', second(230_001), 2],
  ['nor is one of another node', second(230_000, 'q'), 2],
  ['the node’s own outage explains them', logged(), 0, { node: 'p', from: 0 }],
  ['any outage of the last two minutes does', logged(), 0, { node: 'q', from: 80_000 }],
  ['an older outage does not', logged(), 1, { node: 'q', from: 79_999 }],
])('%s', ([, reports, count, outage = {}]) => {
  const timeline = stubTimeline({ reports: reports.toSorted((a, b) => a.at - b.at) });
  expect(repeatedError(stub({ timeline, transactions: [], outages: [outage] }))).toMatchObject(
    times(count, () => ({ severity: 'warning' })),
  );
});

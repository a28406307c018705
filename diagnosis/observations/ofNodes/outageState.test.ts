import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../../signals/reports.ts';
import { outageNarrative } from '../../wording/outageNarrative.ts';
import { outageFact } from './outageState.ts';

const own = (kind: Report['kind'], at: number) => reportOf(at, 'p', kind);

test.for<[string, Report[], string, boolean]>([
  ['a reason outranks its crash', [own('disk_full', 0), own('panic', 5000)], 'disk_full', false],
  [
    'an outdated reason is only mentioned',
    [own('disk_full', 0), own('panic', 5000), own('panic', 9000)],
    'node_crashing',
    true,
  ],
  [
    'the later of two reasons wins',
    [own('disk_full', 1), own('state_database_unreachable', 2)],
    'state_database_unavailable',
    true,
  ],
  [
    'a reason counts from its last report',
    [own('disk_full', 1), own('state_database_unreachable', 2), own('disk_full', 3)],
    'disk_full',
    true,
  ],
])('%s', ([, reports, ...expected]) => {
  const outage = {
    node: 'p',
    from: 0,
    to: null,
    own: reports,
    starts: [],
    probes: [],
    failedContacts: [],
    lags: [],
    signals: [],
  };
  const timeline = stubTimeline();
  const fact = outageFact(timeline, stub(outage), false);
  expect([fact.state.kind, textNames(outageNarrative(timeline, fact).statements).includes('also')]).toEqual(expected);
});

import { expect, it } from 'vitest';
import { english } from '#trace/texts/render.ts';
import { describeHarm } from './describeHarm.ts';
import type { Harm } from './harm.ts';

it.each([
  [1, 'on all peers, compared with the usual 10 %.'],
  [10, 'on all peers.'],
])(
  'mentions the usual share of failures only if it is lower than the current share (%i of 10 earlier calls failed)',
  (failed, end) => {
    const harm = {
      effect: 'rejected',
      outcome: 'rejected',
      share: 1,
      normal: { calls: 10, outcomes: new Map([['rejected', failed]]) },
      place: { nodes: [], chaincode: null, organization: null },
      step: null,
      key: null,
    } as unknown as Harm;
    expect(english(describeHarm(harm))).toContain(`about 100 % of the chaincode’s recorded calls ${end}`);
  },
);

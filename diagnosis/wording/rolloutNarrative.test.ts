import { expect, test } from 'vitest';
import { nodeState } from '#test/kit/trace/nodeState.ts';
import { rolloutsOf, transitionsOf } from '#trace/settings/transitions.ts';
import { english } from '#trace/texts/render.ts';
import { rolloutNarrative } from './rolloutNarrative.ts';
import type { Narrative } from './narrative.ts';

test.for([
  [['3.1.5'], '3.1.6', /^Upgrade of/],
  [['3.1.6', '3.1.6'], '2.5.17', /^Rolling downgrade/],
  [['ftl-0.5.0'], 'ftl-0.6.0', /^Upgrade of/],
  [['3.1.6'], 'ftl-0.6.0', /^Switch of/],
  [['3.1.6'], 'latest', /^Switch of/],
  [['3.1.4', '3.1.6'], '3.1.5', /^Rolling switch/],
] as const)('titles a change from %j to %s', ([olds, release, title]) => {
  const transitions = olds.flatMap((old, index) =>
    transitionsOf([old, release].map((one) => nodeState({ release: one, stated: 'peer.a=1', node: `peer${index}` }))),
  );
  const step = { statements: [] } as unknown as Narrative;
  expect(english(rolloutNarrative(rolloutsOf(transitions)[0]!, 'peer0', step, false).title)).toMatch(title);
});

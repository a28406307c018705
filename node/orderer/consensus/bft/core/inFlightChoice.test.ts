import { describe, expect, it } from 'vitest';
import { textOf } from '#test/kit/bft/modelBlocks.ts';
import { firstProposal } from '#test/kit/bft/scriptedMessages.ts';
import { chooseInFlight } from './inFlightChoice.ts';

/** A letter names a proposal, in upper case if it is prepared. A dash says that nothing is in flight. */
function choose(testimonies: string): string {
  const parsed = testimonies.split('').map((letter) => {
    const digest = letter.toLowerCase();
    return letter === '-' ? null : { digest, proposal: firstProposal(digest), prepared: letter !== digest };
  });
  const choice = chooseInFlight(parsed, 3, 2);
  return [choice.kind, ...('proposals' in choice ? choice.proposals.map(({ payload }) => textOf(payload)) : [])].join(
    ' ',
  );
}

describe('the choice of the proposal in flight among four consenters', () => {
  it.each([
    ['---', 'free'],
    ['ppq', 'free'],
    ['P---', 'free'],
    ['Pp-', 'vouched p'],
    ['Ppp-', 'vouched p'],
    ['QPPp', 'vouched p'],
    ['P--', 'unvouched p'],
    ['Ppq', 'unvouched p'],
    ['QPpr', 'unvouched p q'],
    ['PQ-', 'open'],
    ['PPQ', 'open'],
  ])('with the view data %s is: %s', (testimonies, expected) => {
    expect(choose(testimonies)).toBe(expected);
  });
});

import { describe, expect, it } from 'vitest';
import { textOf } from '#test/kit/bft/modelBlocks.ts';
import { firstProposal } from '#test/kit/bft/scriptedMessages.ts';
import { chooseInFlight } from './inFlightChoice.ts';

/**
 * A letter names a proposal, in upper case if it is prepared. A dash means that nothing is in flight. Digits are the views of the vote, the
 * lock and the last vote for another proposal, which Go's consenters do not report.
 */
function choose(testimonies: string): string {
  const parsed = Array.from(testimonies.matchAll(/([a-zA-Z-])(\d{3})?/g), ([, letter = '', views]) => {
    const digest = letter.toLowerCase();
    const [votedIn = 0, lockedIn = 0, dissentedIn = 0] = Array.from(views ?? '', Number);
    const history = views === undefined ? null : { votedIn, lockedIn, dissentedIn };
    return letter === '-' ? null : { digest, proposal: firstProposal(digest), prepared: letter !== digest, history };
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
    ['P000 Q110 q110', 'unvouched q'],
    ['P000 Q110 r221', 'unvouched q'],
    ['P000 Q110 p221', 'unvouched q'],
    ['P000 Q110 p220', 'open'],
    ['P110 Q110 q110', 'open'],
    ['P000 Q999 -', 'open'],
    ['P Q110 q110', 'open'],
  ])('evaluates the view data %s as: %s', (testimonies, expected) => {
    expect(choose(testimonies)).toBe(expected);
  });
});

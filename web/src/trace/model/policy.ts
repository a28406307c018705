import type { Trace } from '../../shared/api/types.ts';
import type { OutcomeTone } from '../../shared/model/outcome.ts';
import { policyTexts } from './policyTexts.ts';

const { text } = policyTexts;

export interface PolicyLook {
  readonly tone: OutcomeTone;
  readonly words: string;
}

/** Whether the endorsement policies are satisfied. While more endorsements may arrive, too few are not a failure. */
export function policyLook({ policy, state, endorsers }: Pick<Trace, 'policy' | 'state' | 'endorsers'>): PolicyLook {
  const count = policy.satisfiedBy.length;
  if (policy.satisfied === null) {
    return { tone: 'unknown', words: text('policyNotChecked') };
  }
  if (policy.satisfied && count === 0) {
    // Only the peers' validation code is known, and not whose endorsements counted.
    return { tone: 'good', words: text('policySatisfiedPlain') };
  }
  if (policy.satisfied) {
    return {
      tone: 'good',
      words: text('policySatisfied', { signed: count, count: Math.max(count, endorsers.length) }),
    };
  }
  if (state === 'in_progress') {
    return { tone: 'calm', words: text('policySoFar', { count }) };
  }
  return { tone: 'bad', words: text('policyNotSatisfied') };
}

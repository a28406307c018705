import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { KeyEntry } from './keyHistory.ts';

const TEXTS = defineTexts('keyPolicyChange', {
  set: ['new policy: {expression}', '新策略：{expression}'],
  removed: ['the key’s own policy is removed', '移除该键自己的策略'],
  unknown: ['the new policy was not recorded', '新策略未被记录'],
});

/** Says what a transaction did, or tried to do, to a key's own endorsement policy; null if it is not known to have touched it. */
export function policyChangeText({ policy }: Pick<KeyEntry, 'policy'>, isPrivate: boolean): Text | null {
  // An earlier release did not even record whether a write of a private key set a policy.
  if (policy === undefined || (isPrivate && policy.change === 'unknown')) {
    return null;
  }
  return policy.change === 'set' ? TEXTS.set({ expression: policy.expression ?? '' }) : TEXTS[policy.change]();
}

import type { ConnectedGroup, LineageHead } from '#ledger/lineage/answers.ts';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { withMeaning } from './choice.ts';

/**
 * The choice in which a group is settled, or with null is open again. If the group's field may mean descent, adding the group gives the
 * field that meaning, so that its records are followed in the order of time. Excluding a group never changes a meaning, because the same
 * field can lead to true descendants in the other direction.
 */
export function withGroup(
  head: Pick<LineageHead, 'choice' | 'linkingFields'>,
  { id, field, follow }: Pick<ConnectedGroup, 'id' | 'field' | 'follow'>,
  wanted: ConnectedGroup['settled'],
): LineageFields {
  const isDescent = wanted === 'recalled' && follow !== null;
  const choice = isDescent ? withMeaning(head, field, follow) : head.choice;
  const idsIn = (part: 'recalled' | 'notRecalled') => [
    ...(choice[part] ?? []).filter((other) => other !== id),
    ...(part === wanted && !isDescent ? [id] : []),
  ];
  return { ...choice, recalled: idsIn('recalled'), notRecalled: idsIn('notRecalled') };
}

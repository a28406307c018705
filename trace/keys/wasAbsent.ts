import type { KeyEntry } from './keyHistory.ts';

/** Whether it is certain that the key did not exist before a valid transaction. A write then creates it, and a policy has no effect. */
export const wasAbsent = ({
  read,
  previous,
  followsPrevious,
}: Pick<KeyEntry, 'read' | 'previous' | 'followsPrevious'>): boolean =>
  read === null ||
  (followsPrevious === true && (previous === null || previous.isDelete || previous.hasExpired === true));

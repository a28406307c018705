import type { UsedMapping } from '#ledger/assets/answers.ts';
import type { ShippedName } from '#ledger/assets/shippedNames.ts';

const BY_OWNER_FIELD: ReadonlySet<string> = new Set<ShippedName>(['owner-field', 'current-owner-field']);

/** These guesses take every record with an owner for an item, even a request. Until somebody confirms that, the page speaks of records. */
export const countsRecords = ({ name, isConfigured }: UsedMapping): boolean =>
  !isConfigured && BY_OWNER_FIELD.has(name);

import { mapMembers } from '#base/mapStrings.ts';
import { partsLabel, partsOfValue, shortParts } from '#trace/keys/keysInValues.ts';
import { shortName } from '#trace/texts/shortName.ts';

/**
 * Returns an answer, or a part of one, with the names of its accounts and assets bounded. Use the result only for showing them, and only
 * once. Links, CSV and JSON need the whole texts.
 */
export function withShortNames<T>(answer: T, longest?: number): T {
  if (typeof answer !== 'object' || answer === null) {
    return answer;
  }
  // A client is shown by its name, and its ID must stay whole for the checksum of a namesake.
  const shown = 'identity' in answer && 'name' in answer ? (answer.name === null ? 'id' : 'name') : 'asset';
  return mapMembers(answer, (member, name) =>
    name === shown && typeof member === 'string'
      ? shortName(readable(member), longest)
      : withShortNames(member, longest),
  );
}

/** A holder can be a record, which values name by its composite key. */
function readable(name: string): string {
  const parts = partsOfValue(name);
  return parts === null ? name : partsLabel(shortParts(parts));
}

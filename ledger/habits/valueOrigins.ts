import type { HabitSubject, HabitTransaction, Operand } from './answers.ts';
import type { HabitCounts, Version } from './habitCounts.ts';
import { isPartial, textOf } from './recordFields.ts';
import type { Evidence } from './tally.ts';

/** A value of an exception that an earlier transaction set. */
export interface Origin {
  readonly operand: Operand;
  /** Null if it is unknown. */
  readonly transaction: HabitTransaction | null;
}

/** The place of the write since which a field has had its text. A later write that only kept the text did not set it. */
function placeOfChange(versions: readonly Version[], field: string): number | undefined {
  const text = textOf(versions[0]?.fields, field);
  const at = versions.findIndex(({ fields }) => textOf(fields, field) !== text);
  const earlier = versions[at]?.fields;
  const mayBeHidden = earlier && textOf(earlier, field) === undefined && isPartial(earlier);
  return mayBeHidden ? undefined : versions.at(at < 0 ? -1 : at - 1)?.place;
}

/** Finds who set the values that the transaction at a place found, or only wrote back. */
export function originsOf(
  stored: HabitCounts,
  place: number,
  { type, operands = [] }: HabitSubject,
  evidence: Evidence,
): Origin[] {
  const { before, after, tracedId, tracedRelatedId } = evidence;
  const isEarlier = ({ of, field }: Operand) =>
    of === 'after' ? textOf(before, field) === textOf(after, field) : of !== 'time';
  return (type === 'sum' || type === 'unique' ? [] : operands).filter(isEarlier).map((operand) => {
    const record = operand.of === 'related' ? tracedRelatedId : tracedId;
    const changed =
      record === undefined ? undefined : placeOfChange(stored.versionsBefore(record, place), operand.field);
    return { operand, transaction: changed === undefined ? null : stored.transaction(changed) };
  });
}

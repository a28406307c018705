import { CALL_KINDS, type Call, type Participant, sumOfCalls } from '../../shared/map/calls.ts';
import { foldName, groupIdOf } from '../../shared/map/folding.ts';
import { networkTexts } from '../../shared/map/texts.ts';
import { modelTexts } from '../../shared/model/texts.ts';

export interface CallGroup {
  /** Its `from` and `to` are the names of organisations. */
  readonly sum: Call;
  readonly calls: readonly Call[];
}

const MAX_NAMED = 3;

/**
 * One group for each step and organisation: the proposals and blocks that its peers received, and the transactions that it sent to the
 * ordering service. So the number of groups grows with the organisations, and not with their pairs.
 */
export function callGroups(calls: readonly Call[], participants: ReadonlyMap<string, Participant>): CallGroup[] {
  const groupOf = (id: string) => {
    const participant = participants.get(id);
    const group = participant === undefined ? null : groupIdOf(participant);
    return group === null ? null : foldName(group);
  };
  const nameAll = (ids: readonly string[]) => {
    const groups = new Set(ids.map(groupOf));
    const known = [...groups].filter((name) => name !== null).toSorted(byName);
    return [
      ...(known.length > MAX_NAMED ? [networkTexts.text('organisations', { count: known.length })] : known),
      ...(groups.has(null) ? [networkTexts.text('unknown')] : []),
    ].join(modelTexts.text('comma'));
  };
  const keyOf = ({ kind, from, to }: Call) => `${CALL_KINDS.indexOf(kind)} ${groupOf(kind === 'ordering' ? from : to)}`;
  return [...Map.groupBy(calls, keyOf)]
    .toSorted(([a], [b]) => byName(a, b))
    .map(([key, own]) => {
      const [from, to] = [nameAll(own.map((call) => call.from)), nameAll(own.map((call) => call.to))];
      return { sum: sumOfCalls(own, { key, from, to }), calls: own };
    });
}

const byName = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true });

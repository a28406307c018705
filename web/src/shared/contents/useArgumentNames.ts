import { type Selectable, verdictOf } from '#ledger/tables/selectorVerdict.ts';
import type { Effects } from '../../../../server/contents/schemas.ts';
import { useSavedTables } from '../api/savedTables.ts';
import type { Trace } from '../api/types.ts';

const columnAt = (position: number): string => `arg${position + 1}`;
const undecided = () => 'varies' as const;

/** The names that users gave to a call's arguments, by position. They come from a saved table that certainly has this call. */
export function useArgumentNames(trace: Trace, { chaincode, arguments: given = [] }: Effects): (string | undefined)[] {
  const place = { channel: trace.channel, chaincode };
  const saved = useSavedTables(given.length === 0 ? [] : [place])(place)?.items ?? [];
  const call: Selectable = {
    hasName: (name) => name === trace.function,
    equals(field, value) {
      const argument = given.find((_, n) => columnAt(n) === field);
      return argument === undefined ? undecided() : argument.text === value;
    },
    hasObjectType: undecided,
    hasPrefix: undecided,
    hasWord: undecided,
    hasKey: undecided,
    hasField: undecided,
    hasValue: undecided,
  };
  const named = saved.flatMap(({ of, select, columns = [] }) =>
    of === 'calls' && verdictOf(select, call) === true ? columns : [],
  );
  return given.map((_, n) => named.findLast(({ column }) => column === columnAt(n))?.name);
}

import { ALL_KINDS } from '#ledger/tables/recordKinds.ts';
import { unknownStateText } from '#ledger/tables/stateText.ts';
import { keyPath, statePath } from '#trace/pagePaths.ts';
import { english } from '#trace/texts/render.ts';
import { getLifeCycle, listRecordChanges } from '../recordChanges/routes.ts';
import { ChangeQuery, LifeCycleQuery } from '../recordChanges/schemas.ts';
import { getRelatedRecords, RelatedQuery } from '../related/routes.ts';
import { getState } from '../state/routes.ts';
import { StateQuery } from '../state/schemas.ts';
import { omit, paging, tool } from './tool.ts';

export const STATE_TOOLS = {
  get_related_records: tool(
    'Which records does a record name, and which name it? Compares whole values with keys, in all chaincodes and channels. Unless `isComplete` is true, records may be missing. Say so if a group has `mayBeChance`.',
    RelatedQuery.shape,
    async (input, ask) => {
      const related = await ask(getRelatedRecords, input);
      return {
        ...related,
        link: keyPath({ channel: related.channel, namespace: related.chaincode, key: related.key }),
      };
    },
  ),
  get_state: tool(
    'Which keys and values does a chaincode have, now or in the past? Filters, sorts, groups and sums by JSON fields and parts of keys (key.type, key.1). `kind=auto` lists the kinds of records and shows one. Mention `block`, `dating`, `omissions` and `unknownColumns`. With `omissions`, no match means unknown.',
    { ...StateQuery.shape, limit: paging(10).limit },
    async (input, ask) => {
      const state = await ask(getState, input);
      // Fields become pairs, because clients choose their names, and some names have a meaning in a tool's answer.
      const items = state.items.map((item) =>
        Object.assign(omit(item, 'value'), { fields: Object.entries(item.fields) }),
      );
      const { q, sort, order, groupBy, sum } = input;
      const unknown = unknownStateText(state);
      return {
        ...(unknown && { message: english(unknown) }),
        ...state,
        items,
        link: statePath(state, {
          block: String(state.block),
          kind: state.kind ?? ALL_KINDS,
          q,
          sort,
          order,
          groupBy,
          sum,
        }),
      };
    },
  ),
  list_record_changes: tool(
    "How did a chaincode's records change, and who changed them? Lists each field before and after, also creations and deletions. Group by `field` with `change:edited` to see which fields were ever edited. A value that is an object is unknown, and null is absent. Mention `omissions` and `unknownColumns`. With `omissions`, no match means unknown.",
    { ...ChangeQuery.omit({ fold: true }).shape, ...paging(20) },
    async (input, ask) => {
      const changes = await ask(listRecordChanges, { ...input, fold: 'true' });
      const { q, order = 'asc', groupBy, sum } = input;
      const block = String(changes.block);
      return { ...changes, link: statePath(changes, { view: 'changes', block, q, order, groupBy, sum }) };
    },
  ),
  get_life_cycle: tool(
    'Which transitions does a status field make, how often and how fast? Which are rare, and which records have waited longest? Pass the `q` of a transition to list_record_changes. Mention `omissions`.',
    LifeCycleQuery.shape,
    async (input, ask) => {
      const cycle = await ask(getLifeCycle, input);
      const shown = { block: String(cycle.block), field: cycle.field ?? undefined, q: cycle.q || undefined };
      return { ...cycle, link: statePath(cycle, { view: 'life-cycle', ...shown }) };
    },
  ),
};

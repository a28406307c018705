import { z } from 'zod';
import type { ConnectedGroup, LineageItem, LineageRecord } from '#ledger/lineage/answers.ts';
import { confirmed, fieldsWithGuesses, guessesIn } from '#ledger/lineage/guesses.ts';
import { keyPath } from '#trace/pagePaths.ts';
import { getLineage, getRecallList } from '../lineage/routes.ts';
import { type LineagePage, LineageQuery, RecallListQuery, type RecallPage } from '../lineage/schemas.ts';
import { omit, paging, tool } from './tool.ts';

/** An assistant gets a guessed holder or quantity only among the record's fields. */
const withoutGuesses = (record: LineageRecord) => ({
  ...omit(record, 'accounts', ...(confirmed(record, 'quantity') ? [] : (['initialAmount'] as const))),
  holder: confirmed(record, 'holder'),
  quantity: confirmed(record, 'quantity'),
  fields: fieldsWithGuesses(record),
});

/** In a tool's answer, `link` is the path of a page. */
const withEvidence = ({ link, ...item }: LineageItem) => ({ ...withoutGuesses(item), evidence: link });

/** A tool's answer loses every member called `records` (`quotedAnswer.ts`). */
const withItems = ({ records, ...group }: ConnectedGroup) => ({ ...group, items: records.map(withoutGuesses) });

const headOf = ({ channel, chaincode, key, record }: LineagePage | RecallPage, listed: readonly LineageRecord[]) => ({
  record: record && { ...withoutGuesses(record), accounts: record.accounts },
  guesses: guessesIn([record ?? [], listed].flat()).map(({ role, field }) => ({ role, field })),
  link: keyPath({ channel, namespace: chaincode, key }),
});

export const LINEAGE_TOOLS = {
  get_lineage: tool(
    'What was a record made from, and what did it go into? With `recall`, lists the existing descendants, and in `connected` the groups of other records that may belong to the recall. Never say that no record is affected while it has groups. Mention `omissions` and `undecided`: with either, records may be missing. Choices in `unknownFields` and `unknownGroups` had no effect. Descent is a guess unless its `rule` is `chosen`. `guesses` names fields that may be the holder or quantity: call them by their own names.',
    {
      ...LineageQuery.shape,
      steps: RecallListQuery.shape.steps,
      limit: paging(20).limit,
      recall: z.boolean().optional(),
    },
    async ({ recall, depth, direction, steps, ...query }, ask) => {
      if (recall === true) {
        const list = await ask(getRecallList, { ...query, steps });
        const { groups } = list.connected;
        return {
          ...list,
          items: list.items.map(withEvidence),
          connected: {
            ...list.connected,
            groups: groups.map(withItems),
          },
          ...headOf(list, [...list.items, ...groups.flatMap(({ records }) => records)]),
        };
      }
      const graph = await ask(getLineage, { ...query, depth, direction });
      const [madeFrom, wentInto] = [graph.madeFrom, graph.wentInto].map((items) => items.map(withEvidence));
      return { ...graph, madeFrom, wentInto, ...headOf(graph, [...graph.madeFrom, ...graph.wentInto]) };
    },
  ),
};

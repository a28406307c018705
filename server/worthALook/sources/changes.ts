import type { RuleChange } from '#trace/changes/ruleChange.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { readUpdates } from '../../changes/routes.ts';
import type { RequestContext } from '../../http/operation.ts';
import { type Found, listed, partial, type Scope, type SourceResult } from '../found.ts';
import { searchOfFilters, SELECTIONS } from '../ruleDrafts.ts';
import { TEXTS as COMMON } from '../texts.ts';

const TEXTS = defineTexts('worthALookChanges', {
  policy: ['A policy says who must agree to a transaction or a change.', '策略规定一笔交易或一项变更须经谁同意。'],
  chaincode: ['A chaincode is an application’s program on the ledger.', '链码是应用在账本上运行的程序。'],
  undone: ['The change was undone within an hour.', '该变更已在一小时内撤销。'],
  withoutBlocks: [
    'The changes of {channels} are unknown, because no blocks with their rules were collected.',
    '{channels} 的变更未知，因为未收集到包含其规则的区块。',
  ],
});

const MAX_UPDATES = 200;

type Update = Awaited<ReturnType<typeof readUpdates>>['items'][number];

/** The changes of a period, the newest first, and what is unknown about them. */
export async function updatesOf({ store }: RequestContext, { from, to, channel: only }: Scope) {
  const {
    items,
    total,
    channelsWithoutBlocks: list,
  } = await readUpdates(store, { from, to, channel: only, limit: MAX_UPDATES });
  const unknown = items.flatMap(({ channel, changes }) =>
    changes.flatMap(({ kind, text }) => (kind === 'unknown' ? COMMON.of({ name: channel, reason: text }) : [])),
  );
  const reasons = [
    ...unknown,
    ...(list.length > 0 ? [TEXTS.withoutBlocks({ channels: { list } })] : []),
    ...(total > items.length ? [COMMON.newest({ count: items.length })] : []),
  ];
  return { updates: items, lacks: reasons.map(partial) };
}

export function foundChange({ channel, block, at, chaincode, txId }: Update, change: RuleChange, text: Text): Found {
  const filters = { channel, chaincode: '_lifecycle', function: 'CommitChaincodeDefinition' };
  return {
    identity: { key: [channel, block, chaincode, change.text], usesContents: false },
    text,
    isRoutine: change.effect === 'founds' || change.effect === 'deploys',
    at,
    channel,
    chaincode,
    ...listed(txId === null ? [] : [{ channel, txId }]),
    // The page shows the changes around this time.
    path: `/changes?${new URLSearchParams({ at: new Date(at).toISOString() }).toString()}`,
    // No search selects the updates of a configuration.
    rule: chaincode === null ? null : { search: searchOfFilters(filters) },
    selects: SELECTIONS.definitions(),
  };
}

/** A change that lets more parties act or read comes first. Then comes a change that may do so. */
function rankOf({ strength, effect, undoes }: RuleChange): number {
  const isWeakening = strength === 'weakened' || effect === 'opens';
  const isUncertain = strength === 'different' || strength === 'unknown' || effect === 'may_open';
  return undoes === undefined ? [isWeakening, isUncertain].indexOf(true) : -1;
}

export async function weakenedRules(context: RequestContext, scope: Scope): Promise<SourceResult> {
  const { updates, lacks } = await updatesOf(context, scope);
  const all = updates.flatMap((update) => update.changes.map((change) => ({ update, change, rank: rankOf(change) })));
  const weakened = all
    .filter(({ rank }) => rank >= 0)
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ update, change }) => {
      const isUndone = all.some(
        (one) =>
          one.update.channel === update.channel &&
          one.change.undoes === update.block &&
          one.change.element === change.element,
      );
      const text = paragraph(
        change.text,
        isUndone ? TEXTS.undone() : null,
        change.kind === 'policy' ? TEXTS.policy() : null,
      );
      return foundChange(update, change, text);
    });
  const deployed = all
    .filter(({ change }) => change.effect === 'deploys')
    .map(({ update, change }) => foundChange(update, change, paragraph(change.text, TEXTS.chaincode())));
  return { found: [...weakened, ...deployed], lacks };
}

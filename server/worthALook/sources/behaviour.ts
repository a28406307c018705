import { HOUR_MS } from '#base/timeUnits.ts';
import type { Observation } from '#trace/behaviour/observation.ts';
import { observationTexts } from '#trace/behaviour/observationText.ts';
import { searchPath } from '#trace/pagePaths.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { readUnusual } from '../../behaviour/unusualRoutes.ts';
import { longPart } from '../../http/longPart.ts';
import { type Found, type Lack, listed, partial, type Scope, searched, type SourceResult } from '../found.ts';
import { inTurns } from '../ranking.ts';
import { pathOfTransactions, searchOfFilters, SELECTIONS } from '../ruleDrafts.ts';
import { TEXTS as COMMON } from '../texts.ts';
import type { LedgerContext } from './ledgers.ts';

const TEXTS = defineTexts('worthALookBehaviour', {
  observed: ['{client}: {did}. {before}', '{client}：{did}。{before}'],
  tooNew: [
    '{count} clients are not compared with their own history, which needs {days} days and {transactions} transactions.',
    '{count} 个客户端未与其自身历史对比，因为这需要 {days} 天和 {transactions} 笔交易。',
    '1 client is not compared with its own history, which needs {days} days and {transactions} transactions.',
  ],
  cut: ['The compared history begins on {day}.', '用于对比的历史始于 {day}。'],
});

/** An observation about an hour costs a search. */
const MAX_OBSERVATIONS = 100;

/** What clients did for the first time, or more than ever before. The kinds of observations take turns, each with its newest first. */
export const unusualBehaviour = longPart({
  id: 'unusualBehaviour',
  long: { reads: 'store', module: import.meta.url },
  async read({ from, to }: Scope, context: LedgerContext): Promise<SourceResult> {
    const list = await readUnusual(context, { from, to, limit: MAX_OBSERVATIONS });
    const { isComplete, items, total, identities, needed, read, values } = list;
    const found: Found[] = [];
    for (const seen of inTurns([...Map.groupBy(items, ({ kind }) => kind).values()])) {
      found.push(await foundOf(context, seen));
    }
    const lacks: (Lack | false)[] = [
      !isComplete && { kind: 'reading', text: COMMON.reading() },
      values === 'no_right' && { kind: 'no_right', text: COMMON.withoutContents() },
      identities.tooNew > 0 && partial(TEXTS.tooNew({ count: identities.tooNew, ...needed })),
      total > items.length && partial(COMMON.newest({ count: items.length })),
      read.isCut && partial(TEXTS.cut({ day: read.from?.slice(0, 10) ?? '' })),
    ];
    return { found, lacks: lacks.filter((lack) => lack !== false) };
  },
});

async function foundOf({ store }: LedgerContext, seen: Observation): Promise<Found> {
  const { kind, identity, at, transaction } = seen;
  const [did, before] = observationTexts(seen, (iso) => `${iso.slice(11, 16)} UTC`);
  const call = 'call' in seen ? seen.call : null;
  const [chaincode = null, called] =
    call === null ? [] : [call.slice(0, call.indexOf('.')), call.slice(call.indexOf('.') + 1)];
  const state = kind === 'failures' ? 'failed' : undefined;
  const filters = { client: identity, chaincode, function: called, state };
  const start = Math.floor(Date.parse(at) / HOUR_MS) * HOUR_MS;
  const [from, to] = [new Date(start).toISOString(), new Date(start + HOUR_MS).toISOString()];
  const isOfHour = call === null && kind !== 'return';
  const client = shortName(identity);
  const ofClient = SELECTIONS[state === undefined ? 'client' : 'failures']({ client });
  return {
    identity: { key: [identity, kind, call, 'field' in seen && seen.field, start], usesContents: kind === 'value' },
    text: TEXTS.observed({ client, did, before }),
    at,
    channel: isOfHour ? null : transaction.channel,
    chaincode,
    ...(isOfHour
      ? await searched(store, { participant: identity, from, to, ...(state && { state }) })
      : listed([transaction])),
    path: isOfHour
      ? searchPath(searchOfFilters({ ...filters, since: from, until: to }))
      : pathOfTransactions(transaction.channel, [transaction]),
    rule: { search: searchOfFilters(filters) },
    selects: call === null ? ofClient : SELECTIONS.callsBy({ name: shortName(call), client }),
  };
}

import { DAY_MS } from '#base/timeUnits.ts';
import { enumerate } from '#trace/findings/wording.ts';
import { searchPath } from '#trace/pagePaths.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import type { Activity, ActivityFigures } from '#trace/statistics.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { RequestContext } from '../../http/operation.ts';
import type { Seen } from '../../register/seen.ts';
import { type Found, isInPeriod, listed, type Scope } from '../found.ts';
import { searchOfFilters, SELECTIONS } from '../ruleDrafts.ts';

const TEXTS = defineTexts('worthALookClients', {
  first: [
    '{client} appears in the record for the first time. The transactions of {chaincode} go back to {day}.',
    '{client} 首次出现在记录中。{chaincode} 的交易记录始于 {day}。',
  ],
  founders: [
    '{count} clients first appear at the start of an application’s record, or to administer the network: {names}.',
    '{count} 个客户端在应用的记录开始时或为管理网络而首次出现：{names}。',
    '{names} first appears at the start of an application’s record, or to administer the network.',
  ],
});

/** Each participant costs a search or two. */
export const MAX_EXAMINED = 50;
/** A client is new only to an application that had this many transactions before. */
const MIN_EARLIER = 30;

const isClient = ({ kind, role }: Seen) => kind === 'identity' && role !== 'peer' && role !== 'orderer';

/** Everybody is new when a record begins. That start lasts a day, or the first half of a shorter record. */
function startOf(figures: readonly ActivityFigures[]): { readonly from: number; readonly to: number } {
  const from = figures.reduce(
    (min, { firstAt }) => (firstAt === null ? min : Math.min(min, Date.parse(firstAt))),
    Infinity,
  );
  const last = figures.reduce((max, { lastAt }) => (lastAt === null ? max : Math.max(max, Date.parse(lastAt))), from);
  return { from, to: from + Math.min(DAY_MS, (last - from) / 2) };
}

/** The clients whose first transaction is in the period, the newest first. Those of the start share one routine report. */
export async function newClients(
  { store }: RequestContext,
  scope: Scope,
  seen: readonly Seen[],
  { participants, functions }: Activity,
): Promise<{ readonly found: Found[]; readonly isCut: boolean }> {
  const names = new Set(seen.filter(isClient).map(({ name }) => name));
  const ofNetwork = startOf(functions);
  const { founders = [], later = [] } = Object.groupBy(
    participants
      .flatMap(({ id, firstAt: at }) => (names.has(id) && at !== null && isInPeriod(scope, at) ? { id, at } : []))
      .toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)),
    ({ at }) => (Date.parse(at) > ofNetwork.to ? 'later' : 'founders'),
  );
  const found: Found[] = [];
  for (const { id, at } of later.slice(0, MAX_EXAMINED)) {
    const { items } = await store.traces({ participant: id, from: at, sort: 'startedAt', order: 'asc', limit: 1 });
    const { channel = null, chaincode = null } = items[0] ?? {};
    const start = startOf(functions.filter((one) => one.chaincode === chaincode));
    if (
      chaincode === null ||
      SYSTEM_CHAINCODES.has(chaincode) ||
      !(Date.parse(at) > start.to) ||
      (await store.countTraces({ chaincode, to: at }, MIN_EARLIER)) < MIN_EARLIER
    ) {
      founders.push({ id, at });
      continue;
    }
    const search = searchOfFilters({ client: id });
    found.push({
      identity: { key: ['client', id], usesContents: false },
      text: TEXTS.first({ client: shortName(id), chaincode, day: new Date(start.from).toISOString().slice(0, 10) }),
      at,
      channel,
      chaincode,
      ...listed(items),
      path: searchPath(search),
      rule: { search },
      selects: SELECTIONS.client({ client: shortName(id) }),
    });
  }
  const early = founders.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
  if (early.length > 0) {
    found.push({
      identity: { key: ['founders'], usesContents: false },
      text: TEXTS.founders({ count: early.length, names: enumerate(early.map(({ id }) => shortName(id))) }),
      at: early.at(-1)!.at,
      channel: null,
      chaincode: null,
      ...listed([]),
      path: '/organizations',
      rule: null,
      isRoutine: true,
    });
  }
  return { found, isCut: later.length > MAX_EXAMINED };
}

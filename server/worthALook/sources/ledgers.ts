import { formatTime } from '#base/timestamps.ts';
import type { HabitTransaction } from '#ledger/habits/answers.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import type { ContentsContext } from '../../contents/contentsAccess.ts';
import { isIndexing, openLedgers, unopenedChannels } from '../../contents/openLedgers.ts';
import type { RequestContext } from '../../http/operation.ts';
import { type Found, type Lack, partial, type Scope, type SourceResult } from '../found.ts';
import { TEXTS } from '../texts.ts';

export type LedgerContext = RequestContext & ContentsContext;

export interface Place {
  readonly channel: string;
  readonly chaincode: string;
}

export interface Weighed {
  readonly found: readonly (Found & { readonly weight: number })[];
  readonly lacks: readonly Lack[];
}

/** @param name of the chaincode or channel, unless the omissions are those of all */
export const lacksOf = (name: string | null, omissions: readonly Omission[]): Lack[] =>
  omissions.map((one) =>
    one.kind === 'indexing'
      ? { kind: 'reading', text: TEXTS.reading() }
      : partial(name === null ? verbatim(omissionText(one)) : TEXTS.of({ name, reason: omissionText(one) })),
  );

export type TimeOfLatest = (channel: string, transaction: HabitTransaction) => string;

/** Dates a transaction by its block, because a client could date it back to before an acknowledgement. */
export async function blockTimes(
  { store, contents }: LedgerContext,
  channels: readonly string[],
): Promise<TimeOfLatest> {
  const ledgers = new Map<string, OpenLedger>();
  for (const channel of new Set(channels)) {
    ledgers.set(channel, await contents.ledger(store, channel));
  }
  return (channel, { block, time }) => {
    const blockUs = ledgers.get(channel)!.timeOf(block);
    return blockUs === null && time !== null ? time : formatTime(blockUs ?? 0);
  };
}

/** Asks each chaincode of the scope, and puts the heaviest reports first. It skips a ledger that is still being read. */
export async function askChaincodes(
  { store, contents }: LedgerContext,
  scope: Scope,
  ask: (ledger: OpenLedger, place: Place) => Promise<Weighed>,
): Promise<SourceResult> {
  const answers: Weighed[] = [];
  const opened: { readonly channel: string }[] = [];
  const open = (name: string) => contents.ledger(store, name);
  for await (const { channel, ledger } of openLedgers(store, open, scope.channel)) {
    opened.push({ channel });
    if (isIndexing(ledger)) {
      answers.push({ found: [], lacks: lacksOf(channel, [{ kind: 'indexing' }]) });
      continue;
    }
    const stored = ledger.chaincodes();
    for (const chaincode of new Set([...stored, ...ledger.incompleteChaincodes()])) {
      if (!SYSTEM_CHAINCODES.has(chaincode) && chaincode === (scope.chaincode ?? chaincode)) {
        const unread = () => ({ found: [], lacks: lacksOf(chaincode, ledger.omissions(chaincode, Infinity)) });
        answers.push(stored.includes(chaincode) ? await ask(ledger, { channel, chaincode }) : unread());
      }
    }
  }
  answers.push({ found: [], lacks: lacksOf(null, await unopenedChannels(store, opened, scope.channel)) });
  const found = answers.flatMap((one) => one.found).toSorted((a, b) => b.weight - a.weight);
  return { found: found.map(({ weight: _weight, ...one }) => one), lacks: answers.flatMap(({ lacks }) => lacks) };
}

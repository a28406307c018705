import type { z } from 'zod';
import { shortened, terminalText, terminalTexts } from '#base/terminalText.ts';
import type { KeyChangeEntry, KeyHistoryPage } from '#server/keys/schemas.ts';
import { changeLine, valueLine } from '#trace/contents/difference.ts';
import { expiredVersions } from '#trace/keys/expiredVersions.ts';
import { MAX_KEY_COUNT } from '#trace/keys/keyHistory.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { namedKeyLabel, NO_CERTIFICATES, withNames } from '#ledger/names/withNames.ts';
import { policyChangeText } from '#trace/keys/policyChangeText.ts';
import { wasAbsent } from '#trace/keys/wasAbsent.ts';
import { withGaps } from '#trace/keys/withGaps.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { english } from '#trace/texts/render.ts';
import { tableRows } from '../terminal/textTable.ts';
import { secondOf } from '../terminal/secondOf.ts';
import { fitLines } from '../terminal/wrapText.ts';

type Page = z.output<typeof KeyHistoryPage>;

const HEADINGS = ['BLOCK', 'STARTED (UTC)', 'TRANSACTION', 'CREATOR', 'ENDORSED BY', 'FUNCTION', 'OUTCOME'];
const LONGEST_VALUE = 200;
const WITHOUT_VALUES: Partial<Record<Page['contents'], string>> = {
  not_stored: 'No values are stored. To collect them, use --contents with ftl start, collect or import.',
  private: 'Blocks have only the hashes of private data.',
};

/** Escapes the line again, because a name from Base64 may contain anything. */
const shownValue = (line: string, names: AccountNames) =>
  shortened(terminalText(withNames(line, names)), LONGEST_VALUE);

const counted = (count: number, what: string) =>
  `${count >= MAX_KEY_COUNT ? 'at least ' : ''}${count.toLocaleString('en')} ${what}${count === 1 ? '' : 's'}`;

/** @param block the key's state is shown as of this block; undefined for the current state */
export function drawKeyHistory(given: Page, block: number | undefined, names = NO_CERTIFICATES): string {
  const page = terminalTexts(given);
  const { channel, namespace, collection, key, counts, items, next, privateData, policy } = page;
  const expired = expiredVersions(page);
  const [headings, ...lines] = tableRows([
    [...HEADINGS, ...(privateData ? ['MEMBERS'] : []), 'CHANGE'],
    ...items.map((entry, n) => [
      ...cellsOf(entry),
      ...(privateData ? [entry.members?.join(',') ?? 'unknown'] : []),
      // Escaping would hide the composite keys in a value, so it comes last.
      terminalText(changeOf(given.items[n]!, privateData !== undefined, expired.has(entry), names)),
    ]),
  ]);
  const { setBy } = policy;
  const rows = withGaps(page).map((row) => ('outcome' in row ? lines[items.indexOf(row)] : `  gap: ${row.message}`));
  return `${[
    `${[namespace, collection ?? [], terminalText(namedKeyLabel(key, names))].flat().join(' / ')} on ${channel}`,
    stateLine(page, block, names),
    privateData && `Members of the collection: ${privateData.members?.join(', ') ?? 'unknown'}`,
    `Endorsement policy: ${policy.message}${setBy ? ` Set by ${setBy.txId.slice(0, 8)} in block ${setBy.block}.` : ''}`,
    counts && `${counted(counts.versions, 'version')}, ${counted(counts.failed, 'failed attempt')} in all`,
    '',
    items.length === 0 ? undefined : headings,
    ...rows,
    next === null ? undefined : 'There are earlier entries. Use --limit, --block or --csv.',
    WITHOUT_VALUES[page.contents],
    privateData?.note?.message,
  ]
    .filter((line) => line !== undefined)
    .map((line) => fitLines(line))
    .join('\n')}\n`;
}

export const stateLine = (page: Page, block: number | undefined, names = NO_CERTIFICATES): string =>
  `${block === undefined ? 'Now' : `After block ${block}`}: ${stateOf(page, names)}`;

function stateOf({ version, isCertain, privateData }: Page, names: AccountNames): string {
  if (version === null) {
    // The history may still count versions, because a change of the key's policy is a version without a value.
    return isCertain ? 'does not exist' : 'no write or deletion is known (see the gaps)';
  }
  if (privateData?.state === 'unknown') {
    return privateData.message;
  }
  const { value, action, block } = version;
  const what = privateData?.message ?? `${action === 'delete' ? 'deleted' : 'written'} in block ${block}`;
  const state = value ? `${shownValue(valueLine(value), names)}, ${what}` : what;
  return isCertain ? state : `${state}, unless it changed in a gap`;
}

function cellsOf(entry: KeyChangeEntry): string[] {
  const { block, time, txId, creator, endorsers, outcome, code, lostTo } = entry;
  const failure = lostTo === undefined ? (code ?? '') : `lost to ${lostTo.txId.slice(0, 8)}`;
  return [
    String(block),
    time ? secondOf(time) : '-',
    txId.slice(0, 8),
    creator ?? '-',
    [...new Set(endorsers.map((id) => mspIdOf(id) ?? id))].join(',') || '-',
    entry.function ?? '-',
    { applied: 'valid', failed: failure, unknown: 'unknown' }[outcome],
  ];
}

function changeOf(entry: KeyChangeEntry, isPrivate: boolean, hasExpired: boolean, names: AccountNames): string {
  const { action, outcome, value, valueBefore, isPurge, expiryBlock } = entry;
  if (action === 'read') {
    return 'only read the key';
  }
  if (action === 'policy' && outcome === 'applied' && wasAbsent(entry)) {
    return 'endorsement policy without effect: the key did not exist';
  }
  const policy = policyChangeText(entry, isPrivate);
  const plain = {
    write: valueBefore === null ? 'created' : 'written',
    delete: isPurge === true ? 'purged' : 'deleted',
    policy: 'endorsement policy changed',
  };
  const change = [
    value ? shownValue(changeLine(valueBefore, value), names) : plain[action],
    ...(policy === null ? [] : [english(policy)]),
    ...(hasExpired ? [`expired with block ${expiryBlock}`] : []),
  ].join('; ');
  return outcome === 'failed' ? `not applied: ${change}` : change;
}

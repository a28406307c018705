import type { z } from 'zod';
import { shortened, terminalTexts } from '#base/terminalText.ts';
import type { KeyChangeEntry, KeyHistoryPage } from '#server/keys/schemas.ts';
import { changeLine, valueLine } from '#trace/contents/difference.ts';
import { MAX_KEY_COUNT } from '#trace/keys/keyHistory.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { wasAbsent } from '#trace/keys/wasAbsent.ts';
import { withGaps } from '#trace/keys/withGaps.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { textTable } from './textTable.ts';

type Page = z.output<typeof KeyHistoryPage>;

const HEADINGS = ['BLOCK', 'STARTED (UTC)', 'TRANSACTION', 'CREATOR', 'ENDORSED BY', 'FUNCTION', 'OUTCOME', 'CHANGE'];
const LONGEST_VALUE = 200;
const WITHOUT_VALUES: Partial<Record<Page['contents'], string>> = {
  not_stored: 'No values are stored. To collect them, use --contents with ftl start, collect or import.',
  private: 'Blocks have only the hashes of private data.',
};

const counted = (count: number, what: string) =>
  `${count >= MAX_KEY_COUNT ? 'at least ' : ''}${count.toLocaleString('en')} ${what}${count === 1 ? '' : 's'}`;

/** @param block the key's state is shown as of this block; undefined for the current state */
export function drawKeyHistory(given: Page, block: number | undefined): string {
  const page = terminalTexts(given);
  const { channel, namespace, collection, key, counts, items, next } = page;
  const [headings, ...lines] = textTable([HEADINGS, ...items.map(cellsOf)]).split('\n');
  const rows = withGaps(page).map((row) => ('outcome' in row ? lines[items.indexOf(row)] : `  gap: ${row.message}`));
  return `${[
    `${[namespace, collection ?? [], keyLabel(key)].flat().join(' / ')} on ${channel}`,
    `${block === undefined ? 'Now' : `After block ${block}`}: ${stateOf(page)}`,
    counts && `${counted(counts.versions, 'version')}, ${counted(counts.failed, 'failed attempt')} in all`,
    '',
    items.length === 0 ? undefined : headings,
    ...rows,
    next === null ? undefined : 'There are earlier entries. Use --limit, --block or --csv.',
    WITHOUT_VALUES[page.contents],
  ]
    .filter((line) => line !== undefined)
    .join('\n')}\n`;
}

function stateOf({ version, isCertain }: Page): string {
  if (version === null) {
    return isCertain ? 'does not exist' : 'no known version (see the gaps)';
  }
  const { value, action, block } = version;
  const what = `${action === 'delete' ? 'deleted' : 'written'} in block ${block}`;
  const state = value ? `${shortened(valueLine(value), LONGEST_VALUE)}, ${what}` : what;
  return isCertain ? state : `${state}, unless it changed in a gap`;
}

function cellsOf(entry: KeyChangeEntry): string[] {
  const { block, time, txId, creator, endorsers, outcome, code, lostTo } = entry;
  const failure = lostTo === undefined ? (code ?? '') : `lost to ${lostTo.txId.slice(0, 8)}`;
  return [
    String(block),
    time?.slice(0, 19).replace('T', ' ') ?? '-',
    txId.slice(0, 8),
    creator ?? '-',
    [...new Set(endorsers.map((id) => mspIdOf(id) ?? id))].join(',') || '-',
    entry.function ?? '-',
    { applied: 'valid', failed: failure, unknown: 'unknown' }[outcome],
    shortened(changeOf(entry), LONGEST_VALUE),
  ];
}

function changeOf(entry: KeyChangeEntry): string {
  const { action, outcome, value, valueBefore } = entry;
  if (action === 'read') {
    return 'only read the key';
  }
  const plain = {
    write: valueBefore === null ? 'created' : 'written',
    delete: 'deleted',
    policy:
      outcome === 'applied' && wasAbsent(entry)
        ? 'endorsement policy without effect: the key did not exist'
        : 'endorsement policy set',
  };
  const change = value ? changeLine(valueBefore, value) : plain[action];
  return outcome === 'failed' ? `not applied: ${change}` : change;
}

import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { terminalJson, terminalTexts } from '#base/terminalText.ts';
import type { AnswerOf } from '#server/http/signature.ts';
import { keyList } from '#server/keys/keyList.ts';
import type { listKeys } from '#server/keys/routes.ts';
import type { TraceReader } from '#trace/reader.ts';
import { namesFor, withNames } from '#ledger/names/withNames.ts';
import { textTable } from '../terminal/textTable.ts';

interface Asked {
  readonly chaincode: string;
  readonly channel: string | undefined;
  readonly limit: number;
  readonly format: 'table' | 'json' | 'csv';
}

type Listed = AnswerOf<typeof listKeys>['items'][number];

const HEADINGS = ['Channel', 'Collection', 'Key', 'Versions', 'Last block', 'Policy of', 'Endorsement policy'];

function cellsOf({ channel, collection, key, versions, lastBlock, policy }: Listed): string[] {
  const { source = 'unknown', expression = null, isCertain = false } = policy ?? {};
  const whose = isCertain || source === 'unknown' ? source : `${source} (uncertain)`;
  return [channel, collection ?? '', key, `${versions}`, `${lastBlock ?? ''}`, whose, expression ?? ''];
}

/** Prints the keys of a chaincode with their endorsement policies. CSV has all keys. */
export async function printKeyList(store: TraceReader, { chaincode, channel, limit, format }: Asked): Promise<void> {
  // `listKeys` would refuse an empty or overlong name, for which the command lists no keys.
  const pageAfter = (cursor?: string) =>
    keyList(store, { chaincode, channel, policies: 'true', limit: format === 'csv' ? 1000 : limit, cursor });
  if (format === 'csv') {
    process.stdout.write(BYTE_ORDER_MARK + csvLine(HEADINGS));
    for (let cursor: string | null | undefined; cursor !== null; ) {
      const { items, next } = await pageAfter(cursor);
      process.stdout.write(items.map((item) => csvLine(cellsOf(item))).join(''));
      cursor = next;
    }
    return;
  }
  const page = await pageAfter();
  if (format === 'json') {
    process.stdout.write(`${terminalJson(page, 2)}\n`);
  } else if (page.items.length > 0) {
    const names = await namesFor(store, page);
    const named = page.items.map((item) => Object.assign({}, item, { key: withNames(item.key, names, true) }));
    const headings = HEADINGS.map((heading) => heading.toUpperCase());
    process.stdout.write(textTable([headings, ...terminalTexts(named).map(cellsOf)]));
    process.stdout.write(page.next === null ? '' : 'There are more keys. Use --limit or --csv.\n');
  }
  if (page.items.length === 0) {
    process.stderr.write('FTL has no record of a transaction that wrote a key of this chaincode.\n');
    process.exitCode = 1;
  }
}

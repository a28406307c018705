import { terminalText, terminalTexts } from '#base/terminalText.ts';
import type { HashUses } from '#ledger/tables/hashAnswers.ts';
import { hashUsesText } from '#ledger/tables/hashText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { findHash, type HashOptions, USUAL_CHECKED } from '#server/sums/findHash.ts';
import { BLOCK_SEARCH_MS, blockMatchText, firstBlockMatches } from '#trace/blockMatch.ts';
import { english } from '#trace/texts/render.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { CommandContext } from '../api/withApi.ts';
import { secondOf } from '../terminal/secondOf.ts';
import { textTable } from '../terminal/textTable.ts';

const HEADINGS = ['STARTED (UTC)', 'ID', 'CHANNEL', 'BLOCK', 'CODE', 'FUNCTION', 'FOUND IN'];
const LISTED = 20;
const MAX_FOUND = 10_000;

/** Looks for a hash in the contents, and says on standard error what was not searched. */
async function lookUpHash(context: CommandContext, hash: string, options: HashOptions): Promise<HashUses> {
  const uses = await findHash(context, hash, options);
  const notes = [hashUsesText(uses).en, ...uses.omissions.map((one) => `Not searched: ${omissionText(one).en}`)];
  process.stderr.write(`${notes.join('\n')}\n`);
  return uses;
}

/** Replaces the words of a search, which are a hash, by the transactions that have it. Unchanged if none has it. */
export async function searchOfHash(context: CommandContext, hash: string, query: TraceQuery): Promise<TraceQuery> {
  const { store } = context;
  if ((await store.find(hash, { limit: 1 })).length > 0) {
    return query;
  }
  const { items: blocks } = await firstBlockMatches((place) => store.blocks({ ...place, hash }), BLOCK_SEARCH_MS);
  for (const block of blocks) {
    process.stderr.write(
      `${terminalText(english(blockMatchText(block, hash)))} \`ftl trace ${hash}\` shows the block.\n`,
    );
  }
  if (!(await store.hasContents())) {
    return query;
  }
  const { items } = await lookUpHash(context, hash, { limit: MAX_FOUND, maxChecked: Infinity });
  const { txId: _txId, text: _text, where: _where, ...filters } = query;
  return items.length === 0 ? query : { ...filters, among: items.map(({ channel, txId }) => ({ channel, txId })) };
}

/** For a text that is not a transaction's ID. Standard output stays empty, because scripts read a trace from it. */
export async function describeHash(context: CommandContext, hash: string, channel: string | undefined): Promise<void> {
  const { items, checkedOnly } = await lookUpHash(context, hash, { channel, limit: LISTED, maxChecked: USUAL_CHECKED });
  const rows = items.map((use) => [
    secondOf(use.startedAt ?? ''),
    use.txId.slice(0, 12),
    use.channel,
    String(use.block?.number ?? ''),
    use.code ?? 'unknown',
    [use.chaincode, use.function].filter(Boolean).join('.'),
    use.places.join(', '),
  ]);
  process.stderr.write(rows.length === 0 ? '' : textTable([HEADINGS, ...terminalTexts(rows)]));
  process.stderr.write(checkedOnly === undefined ? '' : `\`ftl traces ${terminalText(hash)}\` searches all of them.\n`);
}

import { terminalJson, terminalText, terminalTexts } from '#base/terminalText.ts';
import { getBlock } from '#server/blocks/routes.ts';
import type { Ask } from '#server/http/ask.ts';
import type { RequestContext } from '#server/http/operation.ts';
import type { AnswerOf } from '#server/http/signature.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { BLOCK_SEARCH_MS, blockMatchText, firstBlockMatches } from '#trace/blockMatch.ts';
import { english } from '#trace/texts/render.ts';
import { textTable } from '../terminal/textTable.ts';

export interface BlockLookup {
  readonly channel?: string | undefined;
  readonly json?: true | undefined;
  readonly allBlocks?: true | undefined;
}

/** Prints the block that has a hash. Returns whether any block has it. @param hash its beginning, in lower-case hex */
export async function printBlockWithHash(
  ask: Ask<RequestContext>,
  store: TraceStore,
  hash: string,
  { channel, json, allBlocks }: BlockLookup,
): Promise<boolean> {
  const { items, next } = await firstBlockMatches(
    (place) => store.blocks({ ...place, hash, ...(channel !== undefined && { channel }) }),
    allBlocks ? Infinity : BLOCK_SEARCH_MS,
  );
  const sentences = items.map((one) => terminalText(english(blockMatchText(one, hash))));
  if (items.length > 1) {
    process.stderr.write(
      `${hash} matches several blocks. Enter more characters or use --channel:\n  ${sentences.join('\n  ')}\n`,
    );
    process.exitCode = 1;
    return true;
  }
  const block = items[0] && (await ask(getBlock, { channel: items[0].channel, number: items[0].number }));
  if (block) {
    process.stdout.write(
      json ? `${terminalJson(block, 2)}\n` : `${sentences[0]}\n\n${drawBlock(terminalTexts(block))}`,
    );
  } else if (next !== null) {
    process.stderr.write('None of the newest blocks has this hash. --all-blocks searches the older ones too.\n');
  }
  return Boolean(block);
}

function drawBlock(block: AnswerOf<typeof getBlock>): string {
  const { signatures, txs, txCount } = block;
  const facts = [
    [
      'block hash',
      block.hashes.length > 1 ? `conflict: ${block.hashes.map(({ hash }) => hash).join(', ')}` : block.hash,
    ],
    ['previous hash', block.previousHash === '' ? 'none' : block.previousHash],
    ['data hash', block.dataHash],
    ['commit hash', [...new Set([block, ...block.commits].flatMap(({ commitHash }) => commitHash ?? []))].join(', ')],
    ...(block.lastConfig === undefined ? [] : [['last config', `block ${block.lastConfig}`]]),
    ['signed by', block.signedBy.join(', ')],
    ['signatures', signatures && [signatures.state.replace('_', ' '), signatures.reason].filter(Boolean).join(': ')],
    ['committed by', block.commits.map(({ peer }) => peer).join(', ')],
    ['transactions', txCount === null ? null : String(txCount)],
  ] as const;
  const rows = txs.map(({ id, code, type }, n) => [String(n + 1), id, code ?? 'unknown', type ?? '']);
  const list = rows.length === 0 ? '' : `\n${textTable([['POSITION', 'ID', 'CODE', 'TYPE'], ...rows])}`;
  return textTable(facts.map(([name, value]) => [name, value || 'unknown'])) + list;
}

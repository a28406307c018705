import { BlockSource } from '../blocks/blockSource.ts';
import { createStreamDecoder, type StreamFormat } from '../decoders/registry.ts';
import { Archives } from '../sources/archives.ts';
import { blocksOfFile } from '../sources/blocksOfFile.ts';
import { documentLines } from '../sources/documentLines.ts';
import { findFiles, type FoundFile, readErrorReason } from '../sources/findFiles.ts';
import { linesOf } from '../sources/linesOf.ts';
import { skipReason } from '../sources/recogniseFile.ts';
import { streamNameOf } from '../sources/rotation.ts';
import { BlockFacts } from './blockFacts.ts';
import type { FileReport } from './fileReport.ts';
import { LogFacts } from './logFacts.ts';

/** Maximum number of lines to inspect per log. */
const MAX_LINES = 50_000;
/** Maximum number of bytes to inspect in all ledger files, because a ledger may have terabytes. */
const MAX_LEDGER_BYTES = 64 * 1024 * 1024;

/**
 * Inspects files without storing records. Returns a report for each file that is not a block, and one for all blocks of a channel.
 * @throws CollectorError `no_such_file`
 */
export async function inspectFiles(paths: readonly string[], format: StreamFormat): Promise<FileReport[]> {
  await using archives = new Archives();
  const { files, unreadable } = await findFiles({ paths, ignore: () => false, archives });
  const reports = unreadable.map(({ file, reason }) => unread(file, reason));
  const blocks = new BlockFacts();
  const share = MAX_LEDGER_BYTES / files.filter(({ kind }) => kind.kind === 'ledger').length;
  for (const file of files) {
    const { kind } = file.kind;
    if (kind === 'block' || kind === 'ledger') {
      reports.push(...(await inspectBlocks(file, kind, blocks, share)));
    } else {
      reports.push(await inspect(file, format));
    }
  }
  const sentences = blocks.sentences();
  const file = paths.join(', ');
  return [...reports, ...sentences.map((summary): FileReport => ({ file, isRead: true, form: 'block', summary }))];
}

/** Adds the blocks at the start of a file to `blocks`, and returns a report for each failure. */
async function inspectBlocks(
  { path, name }: FoundFile,
  kind: 'block' | 'ledger',
  blocks: BlockFacts,
  maxBytes: number,
): Promise<FileReport[]> {
  const failures: FileReport[] = [];
  for await (const result of blocksOfFile(path, kind, new BlockSource())) {
    if ((result.place?.offset ?? 0) > maxBytes) {
      blocks.isSample = true;
      break;
    }
    if ('failure' in result) {
      const { code, reason } = result.failure;
      failures.push(unread(name, kind === 'block' && code !== 'fabric_x' ? `invalid block: ${reason}` : reason));
    } else {
      const chainBreak = blocks.add(result.records);
      if (chainBreak !== null) {
        failures.push(unread(name, chainBreak));
      }
    }
  }
  return failures;
}

async function inspect(found: FoundFile, format: StreamFormat): Promise<FileReport> {
  const { name, kind, isNamed } = found;
  try {
    if (kind.kind === 'log' || kind.kind === 'document' || (kind.kind === 'unknown' && isNamed)) {
      return await inspectLog(found, format);
    }
    return { file: name, isRead: false, summary: skipReason(kind) };
  } catch (error) {
    return unread(name, readErrorReason(error));
  }
}

const unread = (file: string, summary: string): FileReport => ({ file, isRead: false, isUnreadable: true, summary });

/** Inspects the start of a log. */
async function inspectLog({ path, name, kind }: FoundFile, format: StreamFormat): Promise<FileReport> {
  const decoder = createStreamDecoder(format, { fallbackName: streamNameOf(path) });
  const document = kind.kind === 'document' ? await documentLines(path) : undefined;
  const facts = new LogFacts(document?.form);
  let isWhole = true;
  for await (const line of document?.lines ?? linesOf(path)) {
    if (facts.lines >= MAX_LINES) {
      isWhole = false;
      break;
    }
    facts.add(line, decoder.line(line), decoder);
  }
  if (isWhole) {
    facts.add('', decoder.flush(), decoder);
  }
  return facts.report(name, isWhole);
}

import type { PartialIdentity } from '#trace/record/identity.ts';
import type { BlockSource } from '../blocks/blockSource.ts';
import { CollectorError, codeOf } from '../errors.ts';
import type { History } from '../history/history.ts';
import { type ImportedLedgerFile, openImportedLedgers } from '../history/importedLedgers.ts';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import { BlockFacts } from '../report/blockFacts.ts';
import type { FileReport } from '../report/fileReport.ts';
import { GenesisFiles } from '../report/genesisFiles.ts';
import { LogFacts } from '../report/logFacts.ts';
import { FileFeed } from '../verification/fileFeed.ts';
import type { Verification } from '../verification/verification.ts';
import { Archives } from './archives.ts';
import { byBlockNumber } from './blockOrder.ts';
import { blocksOfFile } from './blocksOfFile.ts';
import { contentHead, type ContentReader, openContent } from './contentReader.ts';
import { documentLines } from './documentLines.ts';
import { HEAD_BYTES } from './fileIdentity.ts';
import { findFiles, type FoundFile, readErrorReason } from './findFiles.ts';
import { type MetricDump, readMetricDump } from './metricDump.ts';
import type { DumpReport } from './storeMetricDump.ts';
import { skipReason } from './recogniseFile.ts';
import { groupByStream, streamPathOf } from './rotation.ts';
import { oldestFirst } from './rotationOrder.ts';
import { type StreamWriter, StreamWriters } from './streamWriters.ts';
import { TextSplitter } from './textSplitter.ts';

export interface ImportProgress {
  readonly files: number;
  readonly filesTotal: number;
  /** Bytes on disk, before decompression. */
  readonly bytes: number;
  readonly bytesTotal: number;
  /** The current file. */
  readonly file: string;
}

export interface ImportFilesOptions {
  /** Files, globs, archives and folders, including subfolders. */
  readonly paths: readonly string[];
  readonly maxLineBytes: number;
  readonly readBytes: number;
  readonly onProgress?: (progress: ImportProgress) => void;
  /** The time of a log's last line in milliseconds. `writer` is empty for a log of several nodes. */
  readonly onLogEnd?: (writer: string, at: number) => void;
  readonly storeMetrics: (dump: MetricDump) => Promise<DumpReport>;
  readonly signal?: AbortSignal;
  readonly ignore: (path: string) => boolean;
  /** Returns the node that writes a file, if configured in `nodes.yaml`. */
  readonly selfOf: (path: string) => PartialIdentity | undefined;
}

export interface ImportFilesModules {
  readonly pipeline: RecordPipeline;
  readonly blocks: BlockSource;
  readonly history: History;
  readonly verification: Verification | undefined;
  readonly deadLetters: DeadLetters;
}

export interface ImportedFiles {
  readonly logs: number;
  readonly blocks: number;
  readonly lines: number;
  /** Files that are neither a block nor a log. */
  readonly skipped: readonly string[];
  /** Files that could not be read completely. Their readable part was imported. */
  readonly errors: readonly { readonly file: string; readonly code: string; readonly reason: string }[];
  /** Reports for all logs and skipped files. */
  readonly reports: readonly FileReport[];
  /** A summary of the blocks per channel. */
  readonly blockReports: readonly string[];
  /** Names the files of each chain, for each channel that has several genesis blocks. Not set if there is none. */
  readonly mixedChains?: readonly string[];
}

/**
 * Reads files once, from start to end: blocks first, then logs, with rotated files in the order in which they were written. It needs no
 * checkpoints, because record IDs only depend on the content, so reading a file again adds no records.
 *
 * @throws CollectorError `no_such_file` for a path that does not exist, `store_failed`, `aborted`
 */
export async function importFiles(options: ImportFilesOptions, modules: ImportFilesModules): Promise<ImportedFiles> {
  await using archives = new Archives();
  return await new ImportRun(options, modules).run(archives);
}

class ImportRun {
  readonly #options: ImportFilesOptions;
  readonly #modules: ImportFilesModules;
  readonly #errors: { file: string; code: string; reason: string }[] = [];
  readonly #reports: FileReport[] = [];
  readonly #blockFacts = new BlockFacts();
  readonly #genesisFiles = new GenesisFiles();
  readonly #feed: FileFeed;
  #files = 0;
  #filesTotal = 0;
  #bytes = 0;
  #bytesTotal = 0;
  #lines = 0;
  #blocks = 0;

  constructor(options: ImportFilesOptions, modules: ImportFilesModules) {
    this.#options = options;
    this.#modules = modules;
    this.#feed = new FileFeed(modules.verification);
  }

  async run(archives: Archives): Promise<ImportedFiles> {
    const found = await findFiles({ ...this.#options, archives });
    for (const { file, code, reason } of found.unreadable) {
      this.#fail(file, code, reason);
    }
    const blocks = found.files.filter(hasBlocks).toSorted((a, b) => byBlockNumber(a.path, b.path));
    const logs = found.files.filter(isLog);
    const dumps = found.files.filter(({ kind }) => kind.kind === 'metrics');
    const others = found.files.filter((file) => !hasBlocks(file) && !isLog(file) && !dumps.includes(file));
    for (const { name, kind } of others) {
      this.#reports.push({ file: name, isRead: false, summary: skipReason(kind) });
    }
    this.#filesTotal = blocks.length + logs.length + dumps.length;
    this.#bytesTotal = [...blocks, ...logs, ...dumps].reduce((sum, file) => sum + file.size, 0);
    const { history } = this.#modules;
    const ledgers = await openImportedLedgers(
      blocks.map(({ path }) => path),
      history,
      (folder) => archives.nameOf(folder),
    );
    for (const block of blocks) {
      await this.#block(block, ledgers.get(block.path));
    }
    await history.finish(this.#blockFacts.validatedRuns());
    const streams = groupByStream(logs);
    const writers = await StreamWriters.of(streams, this.#options.selfOf);
    for (const index of writers.order) {
      const writer = writers.writerOf(index);
      writers.learn(index, writer, await this.#stream(streams[index]!, writer));
    }
    for (const dump of dumps) {
      await this.#metrics(dump);
    }
    const mixedChains = this.#genesisFiles.sentences();
    return {
      ...(mixedChains.length > 0 && { mixedChains }),
      logs: logs.length,
      blocks: this.#blocks,
      lines: this.#lines,
      skipped: others.map(({ name }) => name),
      errors: this.#errors,
      reports: this.#reports,
      blockReports: [...this.#blockFacts.sentences(), ...new Set(ledgers.values().flatMap(({ notes }) => notes))],
    };
  }

  async #block(file: FoundFile, ledger: ImportedLedgerFile | undefined): Promise<void> {
    this.#checkAbort();
    const kind = file.kind.kind === 'ledger' ? 'ledger' : 'block';
    const after = ledger?.after ?? -1;
    const results = after === Infinity ? [] : blocksOfFile(file.path, kind, this.#modules.blocks, Math.max(0, after));
    for await (const result of results) {
      if (result.place?.offset === after) {
        continue;
      }
      await this.#feed.add(file.name, result);
      if ('failure' in result) {
        this.#fail(file.name, result.failure.code, result.failure.reason, result.place?.offset);
      } else {
        const chainBreak = this.#blockFacts.add(result.records);
        if (chainBreak !== null) {
          this.#fail(file.name, 'broken_chain', chainBreak, result.place?.offset);
        }
        const { place, records } = result;
        this.#genesisFiles.add(file.name, records);
        this.#modules.pipeline.addRecords(place && ledger ? ledger.past.notice(place.block, records) : records);
      }
      if (kind === 'block' || result.place !== undefined) {
        this.#blocks++;
      }
      if (result.place !== undefined) {
        this.#report(file.name, Math.min(result.place.consumed, file.size));
      }
      await this.#modules.pipeline.room();
      this.#checkAbort();
    }
    this.#fileDone(file);
  }

  /** @returns the facts of the last file */
  async #stream(files: readonly FoundFile[], { name, self }: StreamWriter): Promise<LogFacts> {
    const path = streamPathOf(files[0]!.path);
    // The live file is always the newest, even if its modification time was changed.
    const [live = [], rotated = []] = [true, false].map((isLive) =>
      files.filter((one) => (one.path === path) === isLive),
    );
    const ordered = [...oldestFirst(await withHeads(rotated)), ...live];
    let file = path;
    let splitter: TextSplitter | null = null;
    let facts = new LogFacts();
    const intake = this.#modules.pipeline.openStream({
      key: null,
      name,
      ...(self === undefined ? {} : { self }),
      file: () => file,
      position: () => ({}),
      lineNumber: () => splitter?.lines ?? 0,
      observe: (...seen) => facts.add(...seen),
    });
    const read: { readonly name: string; readonly facts: LogFacts }[] = [];
    for (const found of ordered) {
      file = found.name;
      const document = found.kind.kind === 'document' ? await documentLines(found.path) : undefined;
      facts = new LogFacts(document?.form);
      read.push({ name: found.name, facts });
      intake.newFile();
      if (document !== undefined) {
        await this.#document(document.lines, intake);
      } else {
        splitter = new TextSplitter(this.#options.maxLineBytes, intake);
        await this.#log(found, intake, splitter);
      }
      this.#fileDone(found);
    }
    intake.flush();
    for (const one of read) {
      this.#reports.push(one.facts.report(one.name));
      const { end, writers, lastWriter = '' } = one.facts;
      if (end !== null) {
        this.#options.onLogEnd?.(writers === 1 ? lastWriter : '', end);
      }
    }
    return facts;
  }

  async #log(found: FoundFile, intake: StreamIntake, splitter: TextSplitter): Promise<void> {
    let reader: ContentReader | undefined;
    try {
      reader = await openContent(found.path, this.#options.readBytes);
      for (;;) {
        this.#checkAbort();
        await intake.room();
        const chunk = await reader.read();
        if (chunk === null) {
          break;
        }
        splitter.push(chunk);
        this.#report(found.name, Math.min(reader.consumed, found.size));
      }
    } catch (error) {
      this.#checkAbort();
      this.#fail(found.name, codeOf(error) ?? 'unreadable_file', readErrorReason(error), splitter.offset);
    } finally {
      await reader?.close();
    }
    splitter.finish();
    this.#lines += splitter.lines;
  }

  async #metrics(file: FoundFile): Promise<void> {
    const dump = await readMetricDump(file.path, () => this.#checkAbort()).catch((error: unknown) => {
      this.#checkAbort();
      this.#fail(file.name, codeOf(error) ?? 'unreadable_file', readErrorReason(error));
    });
    if (dump !== undefined) {
      this.#reports.push({ file: file.name, ...(await this.#options.storeMetrics(dump)) });
    }
    this.#fileDone(file);
  }

  /** Reads an exported document. */
  async #document(lines: readonly string[], intake: StreamIntake): Promise<void> {
    for (const line of lines) {
      intake.text(line, undefined);
      const room = intake.room();
      if (room !== undefined) {
        await room;
      }
      this.#lines++;
    }
    intake.endChunk();
  }

  #fail(file: string, code: string, reason: string, offset?: number): void {
    this.#errors.push({ file, code, reason });
    this.#modules.deadLetters.add({ origin: { file, offset }, code, reason, line: '' });
  }

  #fileDone(found: FoundFile): void {
    this.#files++;
    this.#bytes += found.size;
    this.#report(found.name, 0);
  }

  #report(file: string, bytesOfFile: number): void {
    this.#options.onProgress?.({
      files: this.#files,
      filesTotal: this.#filesTotal,
      bytes: this.#bytes + bytesOfFile,
      bytesTotal: this.#bytesTotal,
      file,
    });
  }

  #checkAbort(): void {
    if (this.#options.signal?.aborted === true) {
      throw new CollectorError('aborted', 'the import was interrupted');
    }
    const { failure } = this.#modules.pipeline;
    if (failure !== undefined) {
      throw failure;
    }
  }
}

function hasBlocks({ kind: { kind } }: FoundFile): boolean {
  return kind === 'block' || kind === 'ledger';
}

/** Explicitly specified files are read even if the first lines are unknown. */
function isLog({ kind: { kind }, isNamed }: FoundFile): boolean {
  return kind === 'log' || kind === 'document' || (kind === 'unknown' && isNamed);
}

/** Adds the first bytes of each file, which may be needed to sort several files. */
async function withHeads(files: readonly FoundFile[]): Promise<(FoundFile & { readonly head: Uint8Array })[]> {
  const found: (FoundFile & { readonly head: Uint8Array })[] = [];
  for (const file of files) {
    const head = files.length === 1 ? [] : await contentHead(file.path, HEAD_BYTES).catch(() => []);
    found.push({ ...file, head: Uint8Array.from(head) });
  }
  return found;
}

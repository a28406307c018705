import { createWriteStream, existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { listFiles } from '#collector/sources/listFiles.ts';
import type { Options } from '#app/config/options.ts';
import { ConfigError } from '#app/config/loadOptions.ts';
import { readEvidenceSigner } from '#app/config/readEvidenceSigner.ts';
import { exportEvidence } from '#evidence/export/exportEvidence.ts';
import { readExporter } from '#evidence/exporter.ts';
import { caseOf, LIMITS, type Subject } from '#evidence/format.ts';
import type { EvidenceTopic } from '#server/evidence/evidenceExport.ts';
import { keyOrPeriod } from '#server/evidence/keyOrPeriod.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { blockTargets } from '#app/collecting/collectorOptions.ts';
import { withApiOf } from '../api/withApi.ts';
import { lookUpTrace } from '../traces/lookUpTrace.ts';
import { progressBar } from '../terminal/progressBar.ts';
import { withStore } from '../store/refreshedStore.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { FTL_VERSION } from '#app/version.ts';
import { openBlockSources } from '#app/evidence/blockSources.ts';
import { otherSigners, readReplicaMarks, REPLICA_PREFIX } from '#trace/checkpoints/replicaMarks.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { openExporter } from '#app/evidence/openExporter.ts';
import { recordsIn, recordsOf } from '#app/evidence/recordSources.ts';

const WITH_OTHERS = "It has whole blocks, with the unmasked arguments and values of other people's transactions.";
const WITHOUT_OTHERS = 'It has the unmasked arguments and values of its transactions.';

export interface ExportFlags {
  readonly out?: string;
  readonly organization?: string;
  readonly from?: string;
  readonly to?: string;
  readonly channel?: string;
  readonly chaincode?: string;
  readonly collection?: string;
  readonly stateKey?: string;
  readonly statement?: string;
  readonly case?: string;
  readonly asset?: string;
  readonly mapping?: string;
  readonly records?: readonly string[];
  readonly key?: string;
  readonly certificate?: string;
  readonly others: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** Writes the evidence file that the command's flags describe. */
export async function exportToFile(txId: string | undefined, flags: ExportFlags, options: Options): Promise<void> {
  await withStore(options, async (store) => {
    const topic = await topicOf(store, txId, flags, options);
    if (topic === null) {
      return;
    }
    const file = flags.out ?? `${defaultName(topic.subject)}.zip`;
    if (existsSync(file)) {
      throw new ConfigError(`${file} already exists.`);
    }
    if (!existsSync(dirname(file))) {
      throw new ConfigError(`The folder ${dirname(file)} does not exist.`);
    }
    const exporter =
      flags.key === undefined
        ? await openExporter(readEvidenceSigner(options), options)
        : readExporter(flags.key, flags.certificate ?? null);
    const records = flags.records === undefined ? null : await listFiles(flags.records);
    const bar = await progressBar<{ phase: string }>(flags.quiet === true, '{phase} {value} of {total}');
    await using blocks = await openBlockSources({
      paths: options.blocks,
      store,
      deliver: await blockTargets(options),
      onFailure: (error) => void process.stderr.write(`${terminalText((error as Error).message)}\n`),
    });
    // The file is renamed only when it is complete, so that an unfinished file is not mistaken for evidence.
    const partial = `${file}.part`;
    try {
      const manifest = await exportEvidence(
        { ...topic, ftl: FTL_VERSION, withoutOthers: !flags.others },
        {
          store,
          blocks,
          records: () => (records === null ? recordsOf(store) : recordsIn(records)),
          exporter,
          onProgress: (phase, done, total) => bar.update(done, total, { phase }),
        },
        () => createWriteStream(partial),
      );
      await rename(partial, file);
      bar.stop();
      const { transactions, parts, missing, exporter: signer } = manifest;
      if (flags.key === undefined) {
        await noteOtherSigners(store, signer.key);
      }
      const warning = flags.others ? WITH_OTHERS : WITHOUT_OTHERS;
      if (flags.json === true) {
        const counts = { transactions: transactions.length, parts: parts.length };
        process.stdout.write(`${terminalJson({ file, ...counts, missing, key: signer.key, warning })}\n`);
        return;
      }
      const count = transactions.length === 1 ? '1 transaction' : `${transactions.length} transactions`;
      process.stdout.write(`${terminalText(file)}: ${count}, signed with key ${signer.key}\n  ${warning}\n`);
      for (const { text } of missing) {
        process.stdout.write(`  missing: ${terminalText(text)}\n`);
      }
    } finally {
      bar.stop();
      await rm(partial, { force: true });
    }
  });
}

async function topicOf(
  store: TraceStore,
  txId: string | undefined,
  flags: ExportFlags,
  options: Options,
): Promise<EvidenceTopic | null> {
  const { case: value } = flags;
  if (value !== undefined) {
    const { caseEvidence } = await import('#server/evidence/caseEvidence.ts');
    return withApiOf(options, store, (_ask, context) => caseEvidence(context, value, LIMITS.transactions));
  }
  if (flags.statement !== undefined) {
    const { statementTopic } = await import('./statementTopic.ts');
    return statementTopic(store, flags, options);
  }
  if (txId === undefined) {
    return { subject: await keyOrPeriod(store, { ...flags, key: flags.stateKey }) };
  }
  const trace = await lookUpTrace(store, txId, flags.channel === '-' ? '' : flags.channel);
  return trace && { subject: { kind: 'transaction', channel: trace.channel, txId: trace.txId } };
}

function defaultName(subject: Subject): string {
  if (subject.kind === 'transaction') {
    return `evidence-${subject.txId.replaceAll(/\W/g, '_').slice(0, 16)}`;
  }
  if (subject.kind === 'key') {
    return `evidence-${subject.key.replaceAll(/\W/g, '_').slice(0, 40)}`;
  }
  const day = new Date().toISOString().slice(0, 10);
  if (caseOf(subject) !== undefined) {
    return `evidence-case-${day}`;
  }
  if (subject.kind === 'statement') {
    return `evidence-statement-${day}`;
  }
  return subject.kind === 'organization' ? `evidence-${subject.msp.replaceAll(/\W/g, '_')}-${day}` : `evidence-${day}`;
}

/** A recipient who knows the fingerprint of the servers' key would not accept this file. */
async function noteOtherSigners(store: Pick<RecordWriter, 'checkpoints'>, key: string): Promise<void> {
  const marks = readReplicaMarks((await store.checkpoints(REPLICA_PREFIX)).values(), Date.now());
  for (const { name, evidenceKey } of otherSigners(marks, key)) {
    const note = `The server ${name} signs with another key, ${evidenceKey}. To use that key, pass it with --evidence-key-file.`;
    process.stderr.write(`${terminalText(note)}\n`);
  }
}

import { join } from 'node:path';
import type { OperationsSettings } from '#node/settings/operationsSettings.ts';
import type { TracingSettings } from '#node/settings/tracingSettings.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { startVerificationThreads } from '#fabric/crypto/verify.ts';
import { readMspFolder } from '#fabric/msp/mspFolder.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { LoggerLevels } from '#node/operations/loggerLevels.ts';
import type { LogSink } from '#base/logSink.ts';
import { NodeOperations } from '#node/operations/nodeOperations.ts';
import { NodeProblems } from '#node/tracing/nodeProblems.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { openTracing, type TracingOptions } from '#node/tracing/tracing.ts';
import { NODE_COMMIT, NODE_RELEASE } from './nodeRelease.ts';
import { openSigner, type SignerSettings } from './openSigner.ts';
import type { Shutdown } from './shutdown.ts';

/** The node's log; a pino logger implements it. */
export type NodeLog = LogSink;

export interface NodeModules {
  /** Flushes all buffered lines. */
  readonly log: NodeLog;
  /** The log levels until `/logspec` changes them; by default info for all loggers. */
  readonly levels?: LoggerLevels;
  /** Lines that the log could not write, since the start. */
  readonly lostLogLines?: () => number;
  /** The settings for the record of the node's start. */
  readonly recordedSettings?: string[];
  /** Resolves when the node should stop. It ends any waiting during startup. */
  readonly interrupted?: Promise<void>;
}

/** Settings that peers and orderers share. */
export interface ContextSettings extends SignerSettings {
  readonly operations: OperationsSettings;
  readonly tracing: TracingSettings;
}

export interface ContextOptions {
  readonly serviceType: 'fabric-peer' | 'fabric-orderer';
  /** The folder of the node's ledgers. */
  readonly folder: string;
  readonly verificationThreads: number;
}

/** The shared context that every service of a node receives. */
export interface NodeContext {
  readonly localMsp: X509Msp;
  readonly signer: Signer;
  readonly operations: NodeOperations;
  readonly tracer: Tracer;
  readonly problems: NodeProblems;
  readonly shutdown: Shutdown;
}

/**
 * What peers and orderers have in common, started before anything else: a valid identity, the operations
 * service, its records, and the threads that check signatures.
 * @throws MspError, HsmError, GrpcServerError where the operations service cannot listen, file system errors for the records' path
 */
export async function openNodeContext(
  settings: ContextSettings,
  options: ContextOptions,
  { log, levels, lostLogLines }: NodeModules,
  shutdown: Shutdown,
): Promise<NodeContext> {
  const { mspConfigPath, localMspId } = settings;
  const localMsp = new X509Msp(readMspFolder(mspConfigPath, localMspId), '3.0');
  const { signer, hsm } = await openSigner(settings, options.folder, { log, shutdown });
  localMsp.deserializeIdentity(signer.identity).validate(new Date());
  const operations = await NodeOperations.start(
    { ...settings.operations, version: NODE_RELEASE, commit: NODE_COMMIT, folder: options.folder },
    { sink: log, levels, lostLogLines },
  );
  shutdown.add(() => operations.stop());
  if (hsm !== null) {
    operations.health.register('hsm', () => (hsm.problem === null ? [] : [{ component: 'hsm', reason: hsm.problem }]));
  }
  const traceLog = operations.logs.named('ftl.trace');
  const tracing = openTracing(tracingOptions(settings.tracing, options), {
    signer,
    onTrouble: (error) =>
      error === null
        ? traceLog.info({}, 'trace record writes recovered')
        : traceLog.warn({ err: error }, 'failed to write trace records, buffering them up to a limit'),
  });
  shutdown.add(() => tracing.close());
  operations.traces(() => tracing.writer?.statistics ?? null);
  // A peer needs the threads at once, because it verifies whole blocks. An orderer verifies one message at a time.
  const when = options.serviceType === 'fabric-peer' ? 'now' : 'on_demand';
  shutdown.add(startVerificationThreads(options.verificationThreads, when));
  const problems = new NodeProblems(tracing.tracer);
  shutdown.add(() => problems.close());
  return { localMsp, signer, operations, tracer: tracing.tracer, problems, shutdown };
}

function tracingOptions(tracing: TracingSettings, { serviceType, folder }: ContextOptions): TracingOptions {
  if (!tracing.enabled) {
    return { enabled: false };
  }
  const { file } = tracing;
  return {
    enabled: true,
    serviceType,
    destination:
      file === null ? { kind: 'stdout', stateFile: join(folder, 'ftlTracing.json') } : { kind: 'file', ...file },
    ...(tracing.seal ? { seal: {} } : {}),
  };
}

import type { Logger } from 'pino';
import type { Registry } from 'prom-client';
import type { StoreSettings } from '#app/config/options.ts';
import { readOtlpExport } from '#app/config/readOtlpExport.ts';
import type { ExportFailure, ExportFigures } from './exportFigures.ts';
import { type Warning, warningOf } from '#server/http/warnings.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { sqliteFileOf } from '../store/configuredStore.ts';
import type { ExportSettings } from './openTraceExporter.ts';

const TEXTS = defineTexts('otlpExport', {
  rejected: [
    'the destination rejects all spans. FTL keeps them and retries; see its log',
    '目标端拒绝所有 Span。FTL 会保留这些 Span 并重试；请查看其日志',
  ],
  notSent: [
    'spans cannot be sent to the destination. FTL keeps them and retries; see its log',
    '无法向目标端发送 Span。FTL 会保留这些 Span 并重试；请查看其日志',
  ],
  notRead: [
    'traces cannot be read from the store. FTL retries; see its log',
    '无法从存储读取追踪。FTL 会重试；请查看其日志',
  ],
  stopped: ['stopped because of an internal error; restart FTL', '因内部错误而停止；请重启 FTL'],
});

interface Modules {
  readonly store: TraceStore;
  readonly logger: Logger;
  readonly registry: Registry;
}

export interface OtlpExport {
  /** Why nothing is sent; empty while the export works. */
  readonly warnings: () => readonly Warning[];
  readonly stop: () => Promise<void>;
}

/** The address and the response of the destination may contain secrets, so only the log has them. */
const REASONS: Readonly<Record<ExportFailure, Text>> = {
  rejected: TEXTS.rejected(),
  failed: TEXTS.notSent(),
  store: TEXTS.notRead(),
  stopped: TEXTS.stopped(),
};

const warningsOf = ({ failure }: ExportFigures): readonly Warning[] =>
  failure === null ? [] : [warningOf('otlp-export', REASONS[failure])];

/**
 * Sends the transactions collected from now on to `otlpExport`, if it is set.
 * @param network null for the unnamed network
 * @returns null if `otlpExport` is not set
 * @throws ConfigError, StoreError
 */
export async function startOtlpExport(
  options: ExportSettings & StoreSettings,
  network: string | null,
  { store, logger, registry }: Modules,
): Promise<OtlpExport | null> {
  if (readOtlpExport(options) === null) {
    return null;
  }
  // Loaded on demand, because most installations do not need it.
  const { createExportMetrics } = await import('./metrics.ts');
  if (sqliteFileOf(options) === ':memory:') {
    const { openTraceExporter } = await import('./openTraceExporter.ts');
    const log = {
      info: (message: string) => logger.info(message),
      warn: (details: object, message: string) => logger.warn(details, message),
    };
    const { figures, close } = await openTraceExporter(options, network, { store, log });
    createExportMetrics(registry, () => figures);
    return { warnings: () => warningsOf(figures), stop: close };
  }
  const { OtlpExportThread } = await import('./otlpExportThread.ts');
  const thread = await OtlpExportThread.start({ options, network }, logger);
  createExportMetrics(registry, () => thread.figures);
  return { warnings: () => warningsOf(thread.figures), stop: () => thread.stop() };
}

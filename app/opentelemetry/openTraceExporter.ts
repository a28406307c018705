import type { OtlpExportSettings, Options } from '#app/config/options.ts';
import { BLOCK_SOURCES, hasSources } from '#app/config/options/collectorOptions.ts';
import { readOtlpExport } from '#app/config/readOtlpExport.ts';
import { openDestination } from './otlpDestination.ts';
import type { ExportFigures } from './exportFigures.ts';
import { type ExportLog, TraceExporter } from './traceExporter.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** `publicUrl` gives the links in spans. `blocks` and `deliver` say whether the export waits for validation codes. */
export type ExportSettings = OtlpExportSettings & Pick<Options, 'publicUrl' | 'blocks' | 'deliver'>;

export interface OpenTraceExporter {
  readonly figures: ExportFigures;
  /** Waits briefly for the export request that is in flight. */
  readonly close: () => Promise<void>;
}

/**
 * Starts to send the traces of a store to `otlpExport`, which must be set.
 * @param network null for the unnamed network
 * @throws ConfigError, StoreError
 */
export async function openTraceExporter(
  options: ExportSettings,
  network: string | null,
  { store, log }: { readonly store: TraceStore; readonly log: ExportLog },
): Promise<OpenTraceExporter> {
  const destination = readOtlpExport(options)!;
  const publicUrl = options.publicUrl === '' ? null : options.publicUrl;
  const collectsBlocks = hasSources(options, BLOCK_SOURCES);
  const opened = await openDestination(destination, (message) => log.warn({}, message));
  const exporter = new TraceExporter(
    { url: destination.url, collectsBlocks, network, publicUrl },
    { store, destination: opened, log },
  );
  await exporter.start();
  return {
    figures: exporter.figures,
    close: async () => {
      await exporter.close();
      // An export request that the destination has not answered may take longer, so do not wait for it.
      void opened.close();
    },
  };
}

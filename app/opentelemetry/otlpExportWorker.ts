import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import { FOREGROUND_CLOCK } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { StoreSettings } from '#app/config/options.ts';
import { type CopiedError, copyError } from '#store/copiedError.ts';
import { nameOptions, type OptionNames } from '#trace/texts/optionNames.ts';
import type { ExportFigures } from './exportFigures.ts';
import { openConfiguredStore } from '../store/configuredStore.ts';
import { type ExportSettings, openTraceExporter } from './openTraceExporter.ts';

export interface OtlpExportWorkerData {
  readonly options: ExportSettings & StoreSettings;
  readonly network: string | null;
  /** Spans contain the messages of findings, which may name options. */
  readonly names: OptionNames | undefined;
}

/** `figures` comes first when the exporter has started, then every second. After `closed`, the thread can be terminated. */
export type OtlpExportMessage =
  | { readonly figures: ExportFigures }
  | { readonly closed: true }
  | { readonly level: 'info' | 'warn'; readonly message: string; readonly details: object; readonly err?: CopiedError };

const FIGURES_MS = 1000;

/** The worker thread of `OtlpExportThread`. It has its own connection to the store. Any message stops it. */
const port = parentPort!;
const tell = (message: OtlpExportMessage): void => port.postMessage(message, []);
const { options, network, names } = workerData as OtlpExportWorkerData;
nameOptions(names);
const store = await openConfiguredStore(options);
const { figures, close } = await openTraceExporter(options, network, {
  store,
  log: {
    info: (message) => tell({ level: 'info', message, details: {} }),
    warn: ({ err, ...details }: { readonly err?: unknown }, message) =>
      tell({ level: 'warn', message, details, ...(err !== undefined && { err: copyError(err) }) }),
  },
});
const tellFigures = (): void => tell({ figures });
tellFigures();
const telling = onTicks(FIGURES_MS, tellFigures, FOREGROUND_CLOCK);
await once(port, 'message');
telling.cancel();
await close();
await store.close();
tell({ closed: true });

import { ASSET_OPTIONS } from './options/assetOptions.ts';
import { COLLECTOR_OPTIONS } from './options/collectorOptions.ts';
import { EVIDENCE_OPTIONS } from './options/evidenceOptions.ts';
import { MONITORING_OPTIONS } from './options/monitoringOptions.ts';
import { OTLP_EXPORT_OPTIONS } from './options/otlpExportOptions.ts';
import { PROCESS_OPTIONS } from './options/processOptions.ts';
import { SERVER_OPTIONS } from './options/serverOptions.ts';
import { STORE_OPTIONS } from './options/storeOptions.ts';
import type { OptionSpec, ValuesOf } from './options/optionSpec.ts';

export type { OptionSpec };

/**
 * All options of FTL, with the key in the YAML file, the environment variable (`FTL_` and upper snake case), the flag, type, default and
 * meaning. The commands' flags, the loader and `docs/reference/configuration.md` are generated from this table.
 */
export const OPTIONS = {
  ...STORE_OPTIONS,
  ...COLLECTOR_OPTIONS,
  ...ASSET_OPTIONS,
  ...OTLP_EXPORT_OPTIONS,
  ...EVIDENCE_OPTIONS,
  ...SERVER_OPTIONS,
  ...MONITORING_OPTIONS,
  ...PROCESS_OPTIONS,
} as const;

export type OptionKey = keyof typeof OPTIONS;

/** The settings of each part of FTL. */
export type StoreSettings = ValuesOf<typeof STORE_OPTIONS> & StorePlace;
export type CollectorSettings = ValuesOf<typeof COLLECTOR_OPTIONS>;
export type OtlpExportSettings = ValuesOf<typeof OTLP_EXPORT_OPTIONS>;
export type EvidenceSettings = ValuesOf<typeof EVIDENCE_OPTIONS>;
export type ServerSettings = ValuesOf<typeof SERVER_OPTIONS>;
export type MonitoringSettings = ValuesOf<typeof MONITORING_OPTIONS>;

/** Files that belong to a store are kept beside it. */
export type StorePlace = {
  store: string;
  /** Folder for the files of a named network. Not an option; `app/config/networks.ts` sets it. */
  readonly networkFolder?: string;
};

export type Options = ValuesOf<typeof OPTIONS> & StorePlace;

/** The keys of a table that are available as flags. */
export const flagsOf = <Key extends OptionKey>(table: Readonly<Record<Key, OptionSpec<unknown>>>): Key[] =>
  (Object.keys(table) as Key[]).filter((key) => table[key].secret !== true);

/** `deadLetters` → `FTL_DEAD_LETTERS`. */
export function environmentName(key: string): string {
  return `FTL_${snake(key).toUpperCase()}`;
}

/** `deadLetters` → `dead-letters`. */
export function flagName(key: string): string {
  return snake(key).replaceAll('_', '-');
}

function snake(key: string): string {
  return key.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** The flag with its placeholder. A switch that is on by default has the flag that turns it off. */
export function flagUsage(key: string, { fallback, placeholder }: OptionSpec<unknown>): string {
  return placeholder === undefined
    ? `--${fallback === true ? 'no-' : ''}${flagName(key)}`
    : `--${flagName(key)} ${placeholder}`;
}

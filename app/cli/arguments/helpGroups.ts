import { type Command, Help, type Option } from 'commander';
import type { OptionKey } from '#app/config/options.ts';
import { COLLECTOR_OPTIONS } from '#app/config/options/collectorOptions.ts';
import { EVIDENCE_OPTIONS } from '#app/config/options/evidenceOptions.ts';
import { MONITORING_OPTIONS } from '#app/config/options/monitoringOptions.ts';
import { OTLP_EXPORT_OPTIONS } from '#app/config/options/otlpExportOptions.ts';
import { SERVER_OPTIONS } from '#app/config/options/serverOptions.ts';
import { STORE_OPTIONS } from '#app/config/options/storeOptions.ts';

/** Commander's heading for options without a group. */
const UNGROUPED = 'Options:';
export const FILTER_GROUP = 'Filters:';

/** These options appear first, with the command's own flags. */
const COMMON: ReadonlySet<OptionKey> = new Set([
  'store',
  'logs',
  'blocks',
  'deliver',
  'docker',
  'kubernetes',
  'namespace',
  'profile',
  'wallet',
  'host',
  'port',
  'open',
]);

const keysOf = (table: object, pattern = /^/) => Object.keys(table).filter((key) => pattern.test(key));

/** The groups in help order. An option belongs to the last group that lists it, so a new option appears with its options table. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Reading logs and blocks:': keysOf(COLLECTOR_OPTIONS),
  'Contents and raw logs:': [...keysOf(COLLECTOR_OPTIONS, /^(?:contents|rawLogs)/), 'assets'],
  'Probing:': keysOf(COLLECTOR_OPTIONS, /^(?:probe|canary)/),
  'Alerts:': keysOf(MONITORING_OPTIONS),
  'Metrics of nodes:': keysOf(MONITORING_OPTIONS, /^(?:operations|findOperations|loopbackHost|prometheus)/),
  'Web server and sign-in:': keysOf(SERVER_OPTIONS),
  'Retention:': keysOf(STORE_OPTIONS),
  'Elasticsearch:': keysOf(STORE_OPTIONS, /^elasticsearch/),
  'Receiving from Filebeat and OpenTelemetry:': keysOf(COLLECTOR_OPTIONS, /^(?:beats|otlp|inbox|allowAnonymous)/),
  'Exporting spans:': keysOf(OTLP_EXPORT_OPTIONS),
  'Signing evidence:': keysOf(EVIDENCE_OPTIONS),
};
const OTHERS = 'Other options:';
const ORDER = [UNGROUPED, FILTER_GROUP, ...Object.keys(GROUPS), OTHERS];

/** A list of this length is easier to read without headings. */
const MAX_UNGROUPED = 12;

export const helpGroupOf = (key: OptionKey): string =>
  COMMON.has(key) ? UNGROUPED : (Object.entries(GROUPS).findLast(([, keys]) => keys.includes(key))?.[0] ?? OTHERS);

const INDENT = ' '.repeat(6);

export const GROUPED_HELP: Pick<Help, 'formatItem' | 'groupItems'> = {
  /** Puts the description below a long flag, because commander does not wrap at all if little room is left. */
  formatItem(term, termWidth, description, help) {
    const { helpWidth = 80, minWidthToWrap } = help;
    if (helpWidth - termWidth - 4 >= minWidthToWrap) {
      return Help.prototype.formatItem.call(help, term, termWidth, description, help);
    }
    return `  ${term}\n${help.boxWrap(description, helpWidth - INDENT.length).replaceAll(/^/gm, INDENT)}`;
  },
  /** Sorts the groups, because commander would show them in the order in which their options were added. */
  groupItems<Item extends Command | Option>(_all: Item[], visible: Item[], groupOf: (item: Item) => string) {
    const groups = Map.groupBy(visible, groupOf);
    if (groups.has(UNGROUPED) && visible.length <= MAX_UNGROUPED) {
      return new Map([[UNGROUPED, visible]]);
    }
    const sorted = [...groups].toSorted(([a], [b]) => ORDER.indexOf(a) - ORDER.indexOf(b));
    return new Map(sorted.map(([heading, items]) => [heading === UNGROUPED ? 'Common options:' : heading, items]));
  },
};

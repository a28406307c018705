import { hash } from 'node:crypto';
import type { ENTRY_SOURCES } from '#trace/entrySources.ts';
import { EVERYTHING, type RuleViewer } from '#trace/rules/rule.ts';
import type { Visibility } from '#trace/visibility.ts';

interface Named {
  readonly source: (typeof ENTRY_SOURCES)[number];
  readonly usesContents: boolean;
  /** What tells the entry from all others of its source. */
  readonly key: readonly unknown[];
}

const digest = (value: unknown, length: number): string => hash('sha256', JSON.stringify(value)).slice(0, length);

const viewOf = ({ organizations, channels }: Visibility): string =>
  digest([organizations?.toSorted() ?? null, channels?.toSorted() ?? null], 16);

/**
 * An entry is counted from what an account may see, and a note about it may repeat that. So its ID names the visibility and the right that
 * it rests on. An organisation therefore cannot mark an entry of the regulator as expected. The last part is a checksum.
 */
export function entryId({ source, usesContents, key }: Named, { visibility = EVERYTHING }: RuleViewer): string {
  const id = [source, usesContents ? 'c' : 'r', viewOf(visibility), digest(key, 16)].join('-');
  return `${id}-${digest(id, 4)}`;
}

/** Whether FTL has made this ID. Whether its entry is listed depends on the period, which a decision does not name. */
export const isEntryId = (id: string): boolean => id.endsWith(`-${digest(id.slice(0, -5), 4)}`);

/** Whether a viewer may see the decisions about an entry: with the same visibility or an unlimited one, and with the right that it needs. */
export function maySeeEntry({ visibility = EVERYTHING, contents = false }: RuleViewer, id: string): boolean {
  const [, basis, view] = id.split('-');
  return (contents || basis === 'r') && [view, viewOf(EVERYTHING)].includes(viewOf(visibility));
}

import { useSyncExternalStore } from 'react';
import { readMoment, timeZoneNamed } from '../../../../base/timeZone.ts';
import { readStored, writeStored } from './browserStorage.ts';

/** The URL parameter that names the time zone of the dates in the URL. */
export const ZONE_PARAMETER = 'tz';
const STORED = 'ftl.timeZone';

const watchers = new Set<() => void>();
let chosen: string | null = null;

let browsers: string | null = null;

/** Cached, because each time on a page needs the zone, and asking the browser takes a millisecond. */
export const browserTimeZone = (): string => (browsers ??= new Intl.DateTimeFormat('en').resolvedOptions().timeZone);

/** The zone of all times on the page. */
export const timeZone = (): string => chosen ?? browserTimeZone();

/** Whether the page follows the browser's zone. */
export const isBrowserTimeZone = (): boolean => chosen === null;

/** The zone of all times on the page. Components render again when it changes. */
export const useTimeZone = (): string => useSyncExternalStore(watch, timeZone);

function watch(changed: () => void): () => void {
  watchers.add(changed);
  return () => void watchers.delete(changed);
}

/** Shows times in the zone of the address, otherwise in the user's earlier choice. Call it before the first render. */
export function startTimeZone(search: string): void {
  showTimeZone(zoneInAddress(search) ?? timeZoneNamed(readStored(STORED) ?? '?'));
}

/** @param name null for the browser's zone */
export function changeTimeZone(name: string | null): void {
  writeStored(STORED, name);
  showTimeZone(name);
}

/** The zone applies until the page is reloaded. */
export function showTimeZone(name: string | null): void {
  if (name !== chosen) {
    chosen = name;
    for (const changed of watchers) {
      changed();
    }
  }
}

/** Returns the time zone in the URL; null if the URL names none, or an unknown one. */
export function zoneInAddress(search: string): string | null {
  const name = new URLSearchParams(search).get(ZONE_PARAMETER);
  return name === null ? null : timeZoneNamed(name);
}

/** `readMoment` in the zone of the page. */
export const readTime = (text: string, edge: 'start' | 'end' = 'start'): number | null =>
  readMoment(text, timeZone(), edge);

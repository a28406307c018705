import { type Scope, searchOf } from '#trace/figures.ts';
import { searchPath } from '../model/paths.ts';
import type { PageRange } from './pageRange.ts';
import { searchTimes } from './rangeAddress.ts';

/** Returns the search for the transactions that a figure of a time range counts. */
export const searchIn = (range: PageRange, scope: Scope = {}): string =>
  searchOf('total', { ...scope, ...searchTimes(range) });
export const searchFor = (range: PageRange, scope?: Scope): string => searchPath(searchIn(range, scope));

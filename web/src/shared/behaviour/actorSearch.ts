import { type Scope, searchOf } from '#trace/figures.ts';
import { searchPath } from '../model/paths.ts';
import type { RangeChoice } from '../range/pageRange.ts';
import { searchWith } from '../range/rangeAddress.ts';
import type { Actor } from './queries.ts';

/** The search for an actor's transactions. */
export const actorSearch = ({ identity, organization }: Actor, period: RangeChoice, scope: Scope = {}): string =>
  searchWith(searchOf('total', { client: identity, org: organization, ...scope }), period);
export const actorPath: typeof actorSearch = (...given) => searchPath(actorSearch(...given));

export const during = (from: number, ms: number): RangeChoice => ({ span: null, own: { from, to: from + ms } });

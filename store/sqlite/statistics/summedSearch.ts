import { unnamedClient } from '#trace/organizationOf.ts';
import { ASKED_IN } from '#trace/search/attributes.ts';
import { testsOf } from '#trace/search/condition.ts';
import { predicateOf } from '#trace/search/predicate.ts';
import type { TraceConditions } from '#trace/search/traceQuery.ts';
import { conditionOf, valuesOf } from '../../core/searchQuery.ts';
import type { Selection } from '../../core/statistics/traceSource.ts';
import type { SummedKind } from '../sums/shapeTerms.ts';

/** The attributes of a trace's outcome, which no view hides. */
const OUTCOME = new Set(['state', 'code', 'findings', 'severities', 'findingKinds']);
const NAMES = new Set(['chaincode', 'function']);

interface SummedSearch {
  readonly selection: Selection;
  readonly needsDuration: boolean;
  matches(kind: SummedKind): boolean;
}

/** Translates a search, apart from its time range, into a test of summed kinds. Returns null if sums lack an attribute that it tests. */
export function summedSearch(query: TraceConditions): SummedSearch | null {
  const { from: _from, to: _to, channel: channels, view, minDurationUs, ...rest } = withEndorserAsView(query);
  const condition = conditionOf(rest);
  const isOfKinds = testsOf(condition).every(
    ({ attribute, kind }) =>
      OUTCOME.has(attribute) ||
      (attribute === 'starter' && kind === 'memberOf') ||
      (view === undefined && NAMES.has(attribute)),
  );
  const [channel, ...others] = valuesOf(channels) ?? [];
  const isOfOneChannel = channels === undefined || (channel !== undefined && others.length === 0);
  if (!isOfKinds || !isOfOneChannel || (minDurationUs ?? 0) !== 0) {
    return null;
  }
  const holds = predicateOf(condition);
  const needsDuration = minDurationUs !== undefined;
  return {
    selection: { ...(channel !== undefined && { channel }), ...(view && { view }) },
    needsDuration,
    matches(kind) {
      const [chaincode, name] = JSON.parse(kind.origin) as [string | null, string | null];
      const creator = kind.starter === null ? null : unnamedClient(kind.starter);
      return (
        (!needsDuration || kind.hasDuration === true) &&
        holds({ ...kind, chaincode, function: name, creator, participants: [] })
      );
    },
  };
}

/**
 * Sums have no endorsers, but they are kept by audience. An organisation's view shows what it started, endorsed, or was asked in vain. So
 * for a search that excludes the first and the last, that view selects exactly what the organisation endorsed.
 */
function withEndorserAsView(query: TraceConditions): TraceConditions {
  const { endorsedBy, ...rest } = query;
  const [endorser, ...others] = valuesOf(endorsedBy) ?? [];
  if (endorser === undefined || others.length > 0) {
    return query;
  }
  const { startedBy, not = {}, view } = query;
  const starters = valuesOf(startedBy) ?? [];
  const isOfOthers =
    (starters.length > 0 && !starters.includes(endorser)) || valuesOf(not.startedBy)?.includes(endorser);
  const isNeverAsked = ASKED_IN.every((code) => valuesOf(not.finding)?.includes(code));
  // The search's own view can be replaced only if it shows all these transactions on its channels.
  const isOwn = (msp: string) => view?.organizations?.includes(msp) !== false;
  const isShown = isOwn(endorser) || (starters.length > 0 && starters.every(isOwn));
  return isOfOthers === true && isNeverAsked && isShown
    ? { ...rest, view: { channels: view?.channels ?? null, organizations: [endorser], orderers: [] } }
    : query;
}

import type { z } from 'zod';
import { THRESHOLDS } from '#trace/behaviour/rules.ts';
import { restsOnUnread } from '#trace/behaviour/unreadBlocks.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { jsonOperation, type RequestContext } from '../http/operation.ts';
import { UNUSUAL_EXAMPLE } from './examples.ts';
import { Profiles } from './profiles.ts';
import { UnusualList, UnusualQuery } from './schemas.ts';

/**
 * Each visibility has its own store, and so its own profiles. Profiles with values are kept separately, so that the response to a user
 * without the right to see contents never depends on them.
 */
const PROFILES = new WeakMap<object, { readonly plain: Profiles; readonly withValues: Profiles }>();

export const listUnusual = jsonOperation({
  id: 'listUnusual',
  shows: 'recordsAndContents',
  path: '/api/v1/unusual',
  tag: 'traces',
  long: { reads: 'store', module: import.meta.url },
  summary: 'Client behaviour that differs from the client’s own history',
  description:
    'Each observation includes the figures that it is based on. Unusual does not mean wrong. `from` and `to` select observations, and do not shorten the history that they are compared with. Observations of the kind `value` need the right to see contents. Repeat the request until `isComplete` is true.',
  query: UnusualQuery,
  answer: { name: 'UnusualList', schema: UnusualList, description: 'The observations', example: UNUSUAL_EXAMPLE },
  exampleQuery: 'organization=Org1MSP',
  async handle({ query }, context: RequestContext & ContentsContext) {
    return { body: await readUnusual(context, query) };
  },
});

export async function readUnusual(
  { store, contents }: RequestContext & ContentsContext,
  query: z.output<typeof UnusualQuery>,
) {
  const { identity, organization, limit = 100 } = query;
  const completeness = await completenessOf(store);
  const values = contents.isAllowed ? ((await store.hasContents()) ? 'compared' : 'not_stored') : 'no_right';
  const profiles = PROFILES.get(store) ?? { plain: new Profiles(), withValues: new Profiles() };
  PROFILES.set(store, profiles);
  const { identities, ...read } = await (values === 'compared'
    ? profiles.withValues.read({ store, contents: (keys) => contents.read(store, keys) })
    : profiles.plain.read({ store, contents: null }));

  const selected = (identities ?? []).filter(
    ({ history }) =>
      (identity === undefined || history.identity === identity) &&
      (organization === undefined || mspIdOf(history.identity) === organization),
  );
  const [from, to] = [Date.parse(query.from ?? ''), Date.parse(query.to ?? '')];
  const all = selected.flatMap(({ observations }) => observations).filter((one) => !restsOnUnread(one, completeness));
  const inRange = all.filter(({ at }) => !(Date.parse(at) < from || Date.parse(at) >= to));
  const items = inRange.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, limit);
  if (values === 'compared') {
    contents.noteShown();
  }
  const compared = selected.filter(({ history }) => history.comparedFrom !== null).length;
  return {
    isComplete: identities !== null,
    items,
    total: inRange.length,
    outside: all.length - inRange.length,
    read,
    needed: THRESHOLDS.history,
    identities: { compared, tooNew: selected.length - compared },
    history: identity === undefined ? null : (selected[0]?.history ?? null),
    values,
  } as const;
}

import { getOrMake } from '#base/getOrMake.ts';
import { type Identity, identityId } from '../record/identity.ts';
import type { TraceSummary } from '../trace.ts';
import type { Visibility } from '../visibility.ts';
import { mspIdOf, starterOf } from '../organizationOf.ts';
import { type Shape, SHAPE_ATTRIBUTES, shownClient } from './attributes.ts';
import { all, ALWAYS, any, type Condition, has, NEVER, not, replaceTests, type Test } from './condition.ts';
import { MATCHES, predicateOf } from './predicate.ts';

export { shownClient };

/** A user's view of a store's transactions. A query with a view selects only by the values that the view shows. */
export interface View extends Visibility {
  /** IDs of all known orderers. */
  readonly orderers: readonly string[];
}

/** `View.orderers` for an account of these organisations. */
export const orderersOf = (nodes: readonly Identity[], organizations: Visibility['organizations']): string[] =>
  nodes
    .filter(({ kind }) => kind === 'orderer')
    // Try a bare name under each of the account's organisations, because transactions have the orderer's whole identity.
    .flatMap(({ id, msp }) => (msp === null ? (organizations ?? []).map((own) => identityId(own, id)) : [id]));

/** The fields of a summary that decide what a view shows of it. */
type Seen = Pick<
  TraceSummary,
  'channel' | 'function' | 'creator' | 'endorsers' | 'participants' | 'findings' | 'hidden'
>;

/** Whether an organisation is one of the viewer's own. */
export const isOwn = ({ organizations }: Pick<Visibility, 'organizations'>, msp: string | null): boolean =>
  organizations === null || (msp !== null && organizations.includes(msp));

/** Selects the transactions that the view shows in full, if it shows them at all. */
export const shownWhole = ({ organizations }: View): Condition =>
  organizations === null ? ALWAYS : has('starter', 'memberOf', organizations);

/** Selects the transactions that the view shows. */
export function shownBy(view: View): Condition {
  const { channels, organizations, orderers } = view;
  const ownOrderers = orderers.filter((id) => isOwn(view, mspIdOf(id)));
  return all(
    channels === null ? ALWAYS : has('channel', 'is', channels),
    any(
      shownWhole(view),
      has('endorsers', 'memberOf', organizations ?? []),
      has('participants', 'is', ownOrderers),
      has('asked', 'memberOf', organizations ?? []),
    ),
  );
}

/** A view shows all or none of the transactions of one audience, so audiences must be as fine as `shownBy`. Stores sum by audience. */
export function audienceOf(shape: Shape): string {
  const involved = new Set([starterOf(shape), ...[...shape.endorsers, ...SHAPE_ATTRIBUTES.asked(shape)].map(mspIdOf)]);
  // Keep the IDs of the remaining participants, because only a view knows which of them are orderers.
  const others = shape.participants.filter((id) => mspIdOf(id) !== null && !involved.has(mspIdOf(id)));
  return JSON.stringify([shape.channel, [...involved].filter((msp) => msp !== null).toSorted(), others]);
}

const PREDICATES = new WeakMap<View, (trace: Seen) => boolean>();

/** The transaction as the view shows it; null if it does not. */
export function seenBy<T extends Seen>(view: View, trace: T): T | null {
  const isShown = getOrMake(PREDICATES, view, () => predicateOf(shownBy(view)));
  if (!isShown(trace)) {
    return null;
  }
  return isOwn(view, starterOf(trace)) ? trace : withoutNames(view, trace);
}

/** Selects the stored transactions that the view shows, and that match the condition in the form that `seenBy` returns. */
export function withinView(view: View, condition: Condition): Condition {
  const shown = view.organizations === null ? condition : replaceTests(condition, (test) => asShown(view, test));
  return all(shown, shownBy(view));
}

/** The counterpart of `withoutNames`. Every attribute that it changes needs a case. */
function asShown(view: View, test: Test): Condition {
  const whole = shownWhole(view);
  switch (test.attribute) {
    case 'function':
      return all(test, whole);
    case 'keys':
      // Exclude phantom reads, because their keys include the key that caused them, which may belong to any organisation.
      return all(test, whole, not(has('code', 'is', ['PHANTOM_READ_CONFLICT'])));
    case 'contents':
      return all({ ...test, organizations: view.organizations ?? [] }, whole);
    case 'creator':
    case 'unnamedCreator':
      return all(test, any(whole, has('creator', 'is', view.orderers)));
    case 'participants':
    case 'otherParticipants':
    case 'words': {
      const { kind, values } = test;
      const orderers = view.orderers.filter((id) => values.some((value) => MATCHES[kind](id, value)));
      const code = all(has('code', kind, values), not(has('code', 'is', ['NONE'])));
      const notHidden = any(
        whole,
        test.attribute === 'words' ? any(has('chaincode', kind, values), code, has('findings', kind, values)) : NEVER,
        test.attribute === 'otherParticipants' ? NEVER : has('participants', 'is', orderers),
        has('otherParticipants', kind, values),
      );
      const isUnnamed = all(not(whole), not(has('creator', 'is', view.orderers)));
      return any(all(test, notHidden), all(has('unnamedCreator', kind, values), isUnnamed));
    }
    default:
      return test;
  }
}

/** The creator's organisation stays visible, as if the logs did not name the client. */
export function withoutNames<T extends Pick<Seen, 'function' | 'creator' | 'participants'>>(
  { orderers }: View,
  trace: T,
): T {
  const { function: called, creator, participants } = trace;
  const isClient = creator !== null && !orderers.includes(creator);
  const hidden = [...(called === null ? [] : ['function' as const]), ...(isClient ? ['creator' as const] : [])];
  if (hidden.length === 0) {
    return trace;
  }
  return {
    ...trace,
    function: null,
    ...(isClient && {
      creator: null,
      participants: [...new Set(participants.flatMap((id) => (id === creator ? shownClient(id) : [id])))].toSorted(),
    }),
    hidden,
  };
}

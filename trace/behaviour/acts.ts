import { getOrMake } from '#base/getOrMake.ts';
import type { Steps } from '#base/steps.ts';
import type { Contents, ContentValue } from '../record/contents.ts';
import { flatten, workOf } from '../contents/flatten.ts';
import type { KeySet } from '../keys/keySet.ts';
import { mspIdOf, unnamedClient } from '../organizationOf.ts';
import { isFailed, type TxState } from '../states.ts';
import type { TraceSummary } from '../trace.ts';
import type { Act } from './hours.ts';

/** Further fields of a transaction are not compared. */
const MAX_FIELDS = 16;

/** The client that started the transaction; null if it is unknown or hidden, for a canary, and for a configuration, which an orderer creates. */
export const clientOf = ({ creator, type, state }: Pick<TraceSummary, 'creator' | 'type' | 'state'>): string | null =>
  creator === null || type === 'CONFIG' || state === 'canary' || creator === unnamedClient(mspIdOf(creator) ?? '')
    ? null
    : creator;

/** Whether the transaction has a known client. This is also true if a view hides the client's name. */
export const hasKnownClient = (summary: Pick<TraceSummary, 'creator' | 'type' | 'state' | 'hidden'>): boolean =>
  clientOf(summary) !== null || summary.hidden?.includes('creator') === true;

export const callOf = ({ chaincode, function: name }: Pick<TraceSummary, 'chaincode' | 'function'>): Act['call'] =>
  chaincode === null || name === null ? null : `${chaincode}.${name}`;

export const outcomeOf = (state: TxState): Act['outcome'] =>
  state === 'valid' ? 'valid' : isFailed(state) ? 'failed' : 'other';

export const deletionsIn = (keys: KeySet | null | undefined): Act['deletions'] =>
  keys?.writes.filter(({ action }) => action === 'delete').length ?? null;

/** Picks the first copy of a transaction that this identity's organisation created. Another organisation may have used the same ID. */
export const ownContents = (identity: string, copies: readonly Contents[] = []): Contents | undefined =>
  copies.find(({ msp = null }) => msp === mspIdOf(identity));

/**
 * Whether a transaction is part of its client's history. Queries are not, because only logs show them, so they would all seem new on the
 * day that log collection begins.
 */
export const countsAsAct = (outcome: Act['outcome'], isInBlock: boolean): boolean => isInBlock || outcome === 'failed';

export const isAct = (summary: TraceSummary): boolean =>
  clientOf(summary) !== null &&
  summary.startedAt !== null &&
  countsAsAct(outcomeOf(summary.state), summary.block !== null);

/** @param summary a transaction for which `isAct` is true */
export function* actOf(
  summary: TraceSummary,
  keys: KeySet | undefined,
  copies: readonly Contents[] | undefined,
): Steps<Act> {
  const { channel, txId, state } = summary;
  return {
    identity: summary.creator!,
    channel,
    txId,
    at: Date.parse(summary.startedAt!),
    call: callOf(summary),
    outcome: outcomeOf(state),
    deletions: state === 'valid' ? deletionsIn(keys) : null,
    numbers: yield* numbersOf(ownContents(summary.creator!, copies)),
  };
}

/**
 * The numbers in arguments and written values. A field is named by its path, an argument by its position (`#2`, `#2.price`), and a
 * written value that is a bare number is `=`.
 */
export function* numbersOf(contents: Contents | undefined): Steps<Act['numbers']> {
  const { arguments: given = [], writes = [] } = contents ?? {};
  const ranges = new Map<string, { min: number; max: number; count: number }>();
  function* add(value: ContentValue, position: string): Steps {
    yield workOf(value);
    for (const { path, number } of flatten(value)) {
      const field = (position && path ? `${position}.${path}` : position || path) || '=';
      if (number !== undefined && Number.isFinite(number) && (ranges.has(field) || ranges.size < MAX_FIELDS)) {
        const range = getOrMake(ranges, field, () => ({ min: number, max: number, count: 0 }));
        range.min = Math.min(range.min, number);
        range.max = Math.max(range.max, number);
        range.count++;
      }
    }
  }
  for (const { value } of writes) {
    if (value !== null) {
      yield* add(value, '');
    }
  }
  for (const [n, value] of given.entries()) {
    yield* add(value, `#${n + 1}`);
  }
  return Array.from(ranges, ([field, { min, max, count }]) => [field, min, max, count]);
}

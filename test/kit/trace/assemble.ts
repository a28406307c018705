import { findCause, rankOf } from '#diagnosis/causes/findCause.ts';
import { assembleBare } from '#trace/assemble/assemble.ts';
import type { AssembleContext } from '#trace/assemble/context.ts';
import { withMessages } from '#trace/findings/withMessages.ts';
import type { OwnPolicies } from '#trace/policies/appliedPolicies.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { inOrderOfPreference } from '#store/core/keys/keySets.ts';
import type { Trace } from '#trace/trace.ts';

/** The trace with its sentences, as a store returns it that has all blocks of a channel without key-level policies. */
export const assemble = (records: readonly StoredRecord[], context: AssembleContext): Trace =>
  withMessages(assembleBare(records, { ownPolicies: withoutKeyPolicies(records, context), ...context }), {
    findCause,
    rankOf,
  });

function withoutKeyPolicies(records: readonly StoredRecord[], { txId }: AssembleContext): OwnPolicies {
  const own = records.flatMap(({ record }) => (record.ftl.tx_id === txId && record.ftl.rw_sets ? [record] : []));
  const [ftl] = inOrderOfPreference(own);
  const at = ftl ? { block: ftl.block!.number, index: ftl.tx_index! } : null;
  return {
    at,
    keys: [],
    withoutKeyPolicies: ftl?.rw_sets?.map(({ namespace }) => namespace) ?? [],
    withOwnPolicies: [],
  };
}

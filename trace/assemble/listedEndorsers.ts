import type { Identity } from '../record/identity.ts';
import type { TraceDraft } from './traceDraft.ts';

/**
 * The endorsers in the order in which the transaction lists them. That order can decide a policy, because Fabric gives each principal the
 * first endorsement that fits. Without the transaction's block, they stay sorted by ID.
 */
export function listedEndorsers({ evidence, contents, occurrence }: TraceDraft): readonly Identity[] {
  const lists = evidence.tx.filter(({ point, ftl }) => point === 'block.tx' && ftl.endorsers !== undefined);
  const own = lists.find(({ ftl }) => ftl.block?.number === occurrence?.block && ftl.tx_index === occurrence?.index);
  const listed = (own ?? lists[0])?.ftl.endorsers ?? [];
  const ids = listed.map((one) => evidence.network.resolve({ ...one, kind: one.kind ?? 'peer' }).id);
  return contents.endorsers.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));
}

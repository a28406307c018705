import { compareText } from '#base/compareText.ts';
import type { Identity, PartialIdentity } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import type { MemberChange, RefusedSigner, Subscription } from './network.ts';

export type Resolve = (partial: PartialIdentity) => Identity;

export function subscriptionsIn(records: readonly StoredRecord[], resolve: Resolve): Subscription[] {
  const seen = new Map<string, Subscription>();
  for (const { record } of records) {
    const { point, sender, receiver, block } = record.ftl;
    if (point === 'deliver.subscribe' && sender && receiver) {
      const item = {
        peer: resolve({ kind: 'peer', ...receiver }).id,
        orderer: resolve({ kind: 'orderer', ...sender }).id,
        from: record['@timestamp'],
        nextBlock: block?.number ?? null,
      };
      seen.set(`${item.from} ${item.peer} ${item.orderer} ${item.nextBlock}`, item);
    }
  }
  return [...seen.values()].toSorted((a, b) => compareText(a.from, b.from) || compareText(a.peer, b.peer));
}

export const memberChangesIn = (records: readonly StoredRecord[], resolve: Resolve): MemberChange[] =>
  records.flatMap(({ record: { '@timestamp': at, ftl } }) =>
    ftl.point === 'member.change' && ftl.sender && ftl.receiver
      ? {
          peer: resolve({ kind: 'peer', ...ftl.receiver }).id,
          observer: resolve({ kind: 'peer', ...ftl.sender }).id,
          at,
          isOnline: ftl.stage === 'online',
        }
      : [],
  );

export const refusedSignersIn = (records: readonly StoredRecord[], resolve: Resolve): RefusedSigner[] =>
  records.flatMap(({ record: { '@timestamp': at, ftl } }) =>
    ftl.point === 'node.event' && ftl.sender && ftl.refused_certificate
      ? { orderer: resolve({ kind: 'orderer', ...ftl.sender }).id, at, certificate: ftl.refused_certificate }
      : [],
  );

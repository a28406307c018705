import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { TraceRecord } from '#trace/record/record.ts';

/** Reuses one object for each node, because thousands of cached blocks and transactions name the same few nodes. */
const WRITERS = new BoundedMap<string, PartialIdentity>(10_000);

/**
 * The node that wrote a record; null for blocks and probes. It is resolved only when incidents are derived, because later records may
 * tell more about it.
 *
 * @param self the field in which this kind of record describes its writer
 */
export function writerOf(record: TraceRecord, self?: PartialIdentity): PartialIdentity | null {
  const name = record['service.node.name'];
  if (name === undefined || record.ftl.source === 'block' || record.ftl.source === 'otlp') {
    return null;
  }
  const kind = record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer';
  const key = `${kind}\0${name}\0${self?.id ?? ''}\0${self?.msp ?? ''}`;
  return getOrMake(WRITERS, key, () => ({
    kind,
    name,
    ...(self?.id !== undefined && { id: self.id }),
    ...(self?.msp !== undefined && { msp: self.msp }),
  }));
}

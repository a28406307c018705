import { hash } from 'node:crypto';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import type { StoredRecord } from '#trace/record/record.ts';

/** Whether a record is a sighting, whose ID does not depend on the block, and whose time comes from the first block that showed it. */
export const isSighting = ({ record: { ftl } }: StoredRecord): boolean =>
  ftl.point === 'node.identity' || ftl.point === 'certificate.seen';

/** A store keeps the first record of an ID, so an earlier sighting that is read later needs an ID of its own. */
export const inSegment = (records: readonly StoredRecord[], channel: string, start: number): StoredRecord[] =>
  records.map((one) =>
    isSighting(one) ? { ...one, id: hash('sha256', `${one.id}\0${channel}\0${start}`).slice(0, 16) } : one,
  );

/** Each execution reads the sequence of its chaincode's definition, and the version of that key names the block of the definition. */
export function definitionBlocks(records: readonly StoredRecord[]): Set<number> {
  const blocks = new Set<number>();
  for (const { record } of records) {
    const lifecycle = record.ftl.rw_sets?.find(({ namespace }) => namespace === LIFECYCLE_NAMESPACE);
    for (const { key, version } of lifecycle?.reads ?? []) {
      if (version && key.endsWith('/Sequence')) {
        blocks.add(Number(version.split(':')[0]));
      }
    }
  }
  return blocks;
}

const RULES: ReadonlySet<string> = new Set(['channel.config', 'chaincode.definition']);

/** Whether a record holds a configuration or definition against which later transactions are judged. */
export const isRule = ({ record }: StoredRecord): boolean => RULES.has(record.ftl.point);

/** Whether to store a record of a block that is read only as context for later blocks. A decoder emits these records only once. */
export const isFact = (one: StoredRecord): boolean =>
  isRule(one) || isSighting(one) || one.record.ftl.point === 'chaincode.approval';

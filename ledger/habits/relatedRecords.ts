import type { Relation } from './answers.ts';
import { type ExaminedWrite, type KnownRecord, MAX_CASE_KEYS, type PastLedger } from './pastLedger.ts';
import { asKey, caseIdOf } from './recordKeys.ts';

export const MAX_RELATED = 4;

export interface RelatedRecord extends Pick<Relation, 'by'> {
  readonly field: string | undefined;
  readonly record: KnownRecord;
}

/** The existing records that share the ID of a written one, that it names, or that its transaction read. */
export function relatedRecords({ record: own, before, after }: ExaminedWrite, past: PastLedger): RelatedRecord[] {
  const found: RelatedRecord[] = [];
  const add = (records: readonly KnownRecord[], by: Relation['by'], field?: string) => {
    for (const record of records) {
      // Of two records of a group, nobody could tell which one is meant.
      const isRival = (other: KnownRecord) =>
        other.id !== record.id && other.group === record.group && other.fields !== null;
      if (
        record.id !== own.id &&
        record.fields !== null &&
        !records.some(isRival) &&
        !found.some((one) => one.record.id === record.id)
      ) {
        found.push({ by, field, record });
      }
    }
  };
  // A full case may have further keys, and any of them could be a rival.
  const wholeCase = (id: string) => {
    const records = past.caseRecords(id);
    return records.length < MAX_CASE_KEYS ? records : [];
  };
  add(wholeCase(own.caseId), 'id');
  const fields = after ?? before;
  fields?.layout.types.forEach((type, at) => {
    if (type === 'text') {
      add(wholeCase(caseIdOf(asKey(fields.texts[at]!))), 'field', fields.layout.names[at]);
    }
  });
  add(past.readRecords(own.group.chaincode), 'read');
  return found.slice(0, MAX_RELATED).filter(({ record }) => past.isCurrent(record));
}

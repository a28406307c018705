import { hash } from 'node:crypto';
import type { StoredRecord } from '#trace/record/record.ts';

const MASK = (1n << 128n) - 1n;

/** Computes the number and hash of records, independent of their order. Stores with the same records have the same values. */
export class RecordDigest {
  records = 0;
  #sum = 0n;

  add({ id, record }: StoredRecord): void {
    const own = BigInt(`0x${hash('sha256', `${id} ${canonical(inOneForm(record))}`).slice(0, 32)}`);
    this.records++;
    // The hashes are added, because a sum does not depend on their order, and unlike XOR it shows duplicates.
    this.#sum = (this.#sum + own) & MASK;
  }

  get hash(): string {
    return this.#sum.toString(16).padStart(32, '0');
  }
}

/** Removes trailing zeros of the fraction, because Logstash omits them. */
function inOneForm(record: StoredRecord['record']): unknown {
  return { ...record, '@timestamp': record['@timestamp'].replace(/(?:\.0*|(\.\d*?)0+)Z$/, '$1Z') };
}

/** Returns JSON with sorted keys, because stores may not preserve the order. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(canonical).join()}]`;
  }
  if (typeof value !== 'object' || value === null) {
    return JSON.stringify(value);
  }
  const fields = Object.entries(value).filter(([, inner]) => inner !== undefined);
  fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([key, inner]) => `${JSON.stringify(key)}:${canonical(inner)}`).join()}}`;
}

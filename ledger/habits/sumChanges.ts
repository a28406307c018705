import { add, type Decimal, parseDecimal, subtract } from '../tables/decimal.ts';
import type { ExaminedWrite } from './pastLedger.ts';
import type { Fields } from './recordFields.ts';

/** Chaincodes that calculate with floats lose less than this. */
const ROUNDING = 0.000_001;

export interface SumChange {
  readonly field: string;
  readonly outcome: 'kept' | 'issued' | 'changed';
  readonly difference: Decimal;
  /** The first record whose number changed. */
  readonly key: string;
}

/** A record that does not exist counts as 0. Null if the number is unknown. */
function amountOf(fields: Fields | null, name: string): Decimal | null {
  if (fields === null) {
    return '0';
  }
  const at = fields.layout.names.indexOf(name);
  return fields.layout.types[at] === 'number' ? parseDecimal(fields.texts[at]!) : null;
}

/** How a transaction's writes of one group changed the total of each number. */
export function sumChanges(writes: readonly ExaminedWrite[]): SumChange[] {
  // Each existing version must have the number, so any of them names all candidates.
  const some = writes.find(({ before, after }) => after ?? before);
  const layout = (some?.after ?? some?.before)?.layout;
  if (!layout?.types.includes('number') || writes.some(({ before }) => before === undefined)) {
    return [];
  }
  return layout.names.flatMap((field, at) => (layout.types[at] === 'number' && sumChange(writes, field)) || []);
}

function sumChange(writes: readonly ExaminedWrite[], field: string): SumChange | null {
  let difference = '0';
  let key: string | undefined;
  for (const { record, before = null, after } of writes) {
    const [earlier, later] = [amountOf(before, field), amountOf(after, field)];
    if (earlier === null || later === null) {
      return null;
    }
    if (earlier !== later) {
      const own = earlier === '0' ? later : subtract(later, earlier);
      difference = difference === '0' ? own : add(difference, own);
      key ??= record.key;
    }
  }
  const isNew = writes.every(({ before }) => before === null);
  const outcome = Math.abs(Number(difference)) < ROUNDING ? 'kept' : isNew ? 'issued' : 'changed';
  return key === undefined ? null : { field, outcome, difference, key };
}

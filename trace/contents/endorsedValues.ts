import { isContents, withoutValue } from '../findings/endorserResults.ts';
import { withMessage } from '../findings/withMessages.ts';
import type { StoredRecord, TraceRecord } from '../record/record.ts';
import { hasValue, mapValues } from '../texts/mapValues.ts';
import type { Finding, Trace } from '../trace.ts';

/**
 * A gateway logs the values in which two endorsements differ. They are the only contents in traces and their records. A trace or record
 * without them is returned as the same object.
 */
export function traceWithoutValues(trace: Trace): Trace {
  const { endorsementDifferences: differences = [], findings, hidden = [] } = trace;
  if (
    differences.every(({ endorsers }) => endorsers.every(({ value }) => value === undefined)) &&
    !findings.some(quotesValue)
  ) {
    return trace;
  }
  return {
    ...trace,
    endorsementDifferences: differences.map((one) =>
      Object.assign({}, one, { endorsers: one.endorsers.map(({ id }) => ({ id })) }),
    ),
    findings: findings.map((one) =>
      one.text === undefined ? one : withMessage({ ...one, text: mapValues(one.text, withoutValue) }),
    ),
    hidden: [...new Set([...hidden, 'endorsementDifferences' as const])],
  };
}

/** Whether a finding quotes an endorsed value. It may do so even if the log does not name the endorsers. */
const quotesValue = ({ text }: Finding): boolean => text !== undefined && hasValue(text, isContents);

export const hasValues = ({ ftl: { difference } }: TraceRecord): boolean =>
  (difference?.initial ?? difference?.invoked) !== undefined;

export function recordWithoutValues(stored: StoredRecord): StoredRecord {
  if (!hasValues(stored.record)) {
    return stored;
  }
  const { message: _message, ftl, ...head } = stored.record;
  const { initial: _initial, invoked: _invoked, ...difference } = ftl.difference!;
  return { id: stored.id, record: { ...head, ftl: { ...ftl, difference } } };
}

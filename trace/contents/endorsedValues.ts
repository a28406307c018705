import { withoutValue } from '../findings/endorsementsDiffer.ts';
import { withMessage } from '../findings/withMessages.ts';
import type { StoredRecord } from '../record.ts';
import { mapValues, valuesIn } from '../texts/mapValues.ts';
import type { Finding, Trace } from '../trace.ts';

/**
 * A gateway logs the values in which two endorsements differ. They are the only contents in traces and their records. Both functions return
 * the same object if it has none.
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
    hidden: [...hidden, 'endorsementDifferences'],
  };
}

/** Also if the log does not name the endorsers. */
const quotesValue = ({ code, text }: Finding): boolean =>
  code === 'endorsements_differ' && text !== undefined && valuesIn(text).some((value) => withoutValue(value) !== value);

export function recordWithoutValues(stored: StoredRecord): StoredRecord {
  if (stored.record.ftl.difference === undefined) {
    return stored;
  }
  const { message: _message, ftl, ...head } = stored.record;
  const { initial, invoked, ...difference } = stored.record.ftl.difference;
  return (initial ?? invoked) === undefined
    ? stored
    : { id: stored.id, record: { ...head, ftl: { ...ftl, difference } } };
}

import type { Steps } from '#base/steps.ts';
import type { TraceRecord } from '../record/record.ts';
import type { Contents } from '../record/contents.ts';
import { mapValuesInSteps, valuesOf } from './flatten.ts';
import { mayBeMessage, withAllNumberedFields, withNumberedFields } from './protobuf/withNumberedFields.ts';

/** Records of this point are kept apart from all others, and are never part of a trace. */
export const CONTENTS_POINT = 'block.contents';

/** The version of the rules by which masks hide values. Releases before 0.5.0 did not record theirs. */
export const MASK_RULES = 1;

/** Returns the contents in a record, with the fields of protobuf values; null for any other record, and for an incomplete one. */
export function contentsOf(record: TraceRecord): Contents | null {
  const recorded = recordedIn(record);
  return recorded && withAllNumberedFields(recorded);
}

/** `contentsOf` in steps. */
export function* contentsSteps(record: TraceRecord): Steps<Contents | null> {
  const recorded = recordedIn(record);
  if (recorded === null || !valuesOf(recorded).some(mayBeMessage)) {
    return recorded;
  }
  return yield* mapValuesInSteps(recorded, function* (value) {
    yield value.text.length;
    return withNumberedFields(value);
  });
}

function recordedIn({ '@timestamp': time, ftl }: TraceRecord): Contents | null {
  const { channel, tx_id: txId, tx_index: txIndex, block, chaincode = '', contents } = ftl;
  if (ftl.point !== CONTENTS_POINT || !contents || !channel || !txId || !block || txIndex === undefined) {
    return null;
  }
  const msp = ftl.sender?.msp;
  return { channel, txId, block: block.number, txIndex, chaincode, ...(msp && { msp }), time, ...contents };
}

/** The inverse of `contentsOf`. */
export function contentsRecord(of: Contents): TraceRecord {
  const { channel, txId, block, txIndex, chaincode, msp, time, ...contents } = of;
  return {
    '@timestamp': time,
    ftl: {
      version: 1,
      point: CONTENTS_POINT,
      channel,
      tx_id: txId,
      tx_index: txIndex,
      block: { number: block },
      chaincode,
      ...(msp !== undefined && { sender: { msp } }),
      contents,
      mask_rules: MASK_RULES,
      source: 'block',
    },
  };
}

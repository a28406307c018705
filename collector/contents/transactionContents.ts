import { peer } from '@hyperledger/fabric-protos';
import { TURN_WORK } from '#base/inTurns.ts';
import type { Steps } from '#base/steps.ts';
import { deletes } from '#fabric/protos/deletions.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import type { TransactionActionView } from '#fabric/protos/transactionView.ts';
import { MAX_TOTAL_BYTES } from '#trace/record/contentLimits.ts';
import type { ContentValue, RecordedContents } from '#trace/record/contents.ts';
import { LONG_LIST } from '#trace/record/keyLimits.ts';
import { contentsBytes, mapValues, mapValuesInSteps, MASK, valuesOf } from '#trace/contents/flatten.ts';
import { maskLarge, valuesBeyondLimits } from '#trace/contents/masks/maskLarge.ts';
import { maskWhole } from '#trace/contents/masks/maskScalars.ts';
import { printable } from '../blocks/printable.ts';
import type { ContentsSettings } from './contentsSettings.ts';
import { contentValue, cutValue } from './contentValue.ts';
import { Masking } from './masking.ts';
import { namedContents } from './protobuf/namedContents.ts';

const MAX_ARGUMENTS = LONG_LIST;
const MAX_WRITES = LONG_LIST;
const STATUS_OK = 200;

/**
 * Returns the contents of a transaction, masked and truncated. Null if it touches no chaincode whose contents are collected, and if it
 * cannot be decoded.
 * @param chaincode the chaincode that the client called
 */
export function* transactionContents(
  action: TransactionActionView,
  chaincode: string,
  settings: ContentsSettings,
): Steps<RecordedContents | null> {
  try {
    const { namespaces } = action.readWriteSet;
    const isOwn = settings.collects(chaincode);
    const written = namespaces.filter(({ namespace, writes }) => settings.collects(namespace) && writes.length > 0);
    if (!isOwn && written.length === 0) {
      return null;
    }
    const involved = [chaincode, ...namespaces.map(({ namespace }) => namespace)];
    const paths = settings.maskedPaths(involved);
    // Masks need the complete JSON, so values are masked before they are truncated.
    const isMasked = paths.length > 0;
    const plain = read(isOwn ? action : null, written, isMasked ? MAX_TOTAL_BYTES : settings.maxValueBytes);
    yield contentsBytes([plain]);
    const called = action.functionName ?? '';
    const { namers } = settings;
    const hasSchema = involved.some((one) => namers.has(one));
    const contents = hasSchema ? namedContents(plain, namers, { chaincode, function: called, isMasked }) : plain;
    if (!isMasked) {
      settings.noteMatches(involved, () => false);
      return contents;
    }
    const keys = namespaces.flatMap(({ reads, writes }) => [...reads, ...writes].map(({ key }) => key));
    const masking = yield* Masking.of(paths, valuesOf(contents), keys, contents.omitted !== undefined);
    for (const { namespace, key, value } of contents.writes) {
      if (value && settings.unmasks('numbers', namespace)) {
        masking.showNumber([key, called], value);
      }
    }
    // The observer asks only until each mask has matched, and cannot pause.
    if (contentsBytes([contents]) > TURN_WORK) {
      yield* masking.readFields();
    }
    settings.noteMatches(involved, (path) => masking.hasField(path));
    const owners = [...(isOwn ? [chaincode] : []), ...written.map(({ namespace }) => namespace)];
    const showsLarge = owners.every((one) => settings.unmasks('large', one));
    const whole = yield* masked(contents, masking, showsLarge ? new Set() : valuesBeyondLimits(contents));
    const kept = showsLarge ? whole : maskLarge(whole, keys, masking.soughtCount);
    return mapValues(kept, (value) => cutValue(value, settings.maxValueBytes));
  } catch (error) {
    // No contents are stored for an undecodable transaction. Its own record reports the error.
    if (error instanceof ProtoError) {
      return null;
    }
    throw error;
  }
}

function read(call: TransactionActionView | null, written: readonly NamespaceView[], limit: number): RecordedContents {
  let left = MAX_TOTAL_BYTES;
  const valueOf = (bytes: Uint8Array): ContentValue => {
    const taken = Math.min(bytes.length, limit, left);
    left -= taken;
    return contentValue(bytes, taken);
  };
  const contents: RecordedContents = { writes: [] };
  let omitted = 0;
  // Writes get the size budget first, because they are what the ledger keeps.
  for (const { namespace, writes } of written) {
    for (const write of writes) {
      const { key, value } = write;
      if (contents.writes.length < MAX_WRITES) {
        const kept = deletes(write) ? null : valueOf(value);
        contents.writes.push({ namespace: printable(namespace), key: printable(key), value: kept });
      } else {
        omitted++;
      }
    }
  }
  if (call !== null) {
    const given = call.invocation.args.slice(call.functionName === null ? 0 : 1);
    contents.arguments = given.slice(0, MAX_ARGUMENTS).map(valueOf);
    omitted += given.length - contents.arguments.length;
    const returned = call.response?.payload;
    if (returned !== undefined && returned.length > 0) {
      contents.response = valueOf(returned);
    }
    if (call.eventBytes.length > 0) {
      const event = decodeMessage(peer.ChaincodeEvent, call.eventBytes, 'protos.ChaincodeEvent');
      contents.event = { name: printable(event.getEventName()), payload: valueOf(event.getPayload_asU8()) };
    }
    const { status = STATUS_OK, message = '' } = call.response ?? {};
    if (status !== STATUS_OK) {
      contents.status = status;
    }
    if (message !== '') {
      contents.message = valueOf(Buffer.from(message));
    }
    if (call.invocation.isInit) {
      contents.isInit = true;
    }
  }
  return omitted === 0 ? contents : { ...contents, omitted };
}

/** @param hidden the values that `maskLarge` hides as a whole, so that masking their fields would be wasted */
function* masked(
  contents: RecordedContents,
  masking: Masking,
  hidden: ReadonlySet<ContentValue>,
): Steps<RecordedContents> {
  const kept = yield* mapValuesInSteps(contents, function* (value) {
    return hidden.has(value) ? maskWhole(value) : yield* masking.apply(value);
  });
  return kept.event && masking.repeats(kept.event.name) ? { ...kept, event: { ...kept.event, name: MASK } } : kept;
}

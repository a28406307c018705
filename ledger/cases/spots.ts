import { tryParseJson } from '#base/json.ts';
import { flatten, MASK, opensJson, scalarsOf } from '#trace/contents/flatten.ts';
import { isNumbered } from '#trace/contents/protobuf/numberedFields.ts';
import { isCutKey, unescapedKey } from '#trace/keys/keyParts.ts';
import type { KeySet } from '#trace/keys/keySet.ts';
import type { Contents, ContentValue } from '#trace/record/contents.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { mayHideFields } from '../tables/binaryValues.ts';
import { lacksCall } from '../tables/contentFields.ts';
import type { OmissionKind } from '../tables/omission.ts';
import type { Spot } from './answers.ts';

/** What FTL has of a transaction. */
export interface Searchable {
  readonly signer: string | null;
  readonly contents?: Contents | undefined;
  readonly keys?: KeySet | undefined;
}

/** A text of a transaction. Keys are unescaped, so that they equal the same key in a value. */
export interface SpotText {
  readonly spot: Spot;
  readonly text: string;
  readonly kind: 'signer' | 'key' | 'keyHash' | 'value';
}

type OnOmission = (kind: OmissionKind) => void;

/** Yields all texts of a transaction with their positions, and reports the parts that cannot be read. */
export function* textsOf(transaction: Searchable, omit: OnOmission = () => {}): Generator<SpotText> {
  const { signer, contents, keys } = transaction;
  if (signer !== null) {
    yield { spot: { part: 'signer', name: signer }, text: signer, kind: 'signer' };
  }
  if (contents !== undefined && lacksCall(contents)) {
    omit('contents');
  }
  if (contents?.omitted !== undefined || keys?.truncated === true) {
    omit('too_many_keys');
  }
  const { arguments: given = [], writes = [], event, response } = contents ?? {};
  for (const [n, value] of given.entries()) {
    yield* valueTexts({ part: 'argument', name: String(n + 1) }, value, omit);
  }
  const written = new Set<string>();
  for (const { namespace, key, value } of writes) {
    const spot = { part: value === null ? 'delete' : 'write', name: key, chaincode: namespace } as const;
    written.add(`${namespace} ${key}`);
    yield* keyText(spot, omit);
    yield* value === null ? [] : valueTexts(spot, value, omit);
  }
  if (event !== undefined) {
    const spot = { part: 'event', name: event.name } as const;
    yield* event.name === MASK ? [] : [{ spot, text: event.name, kind: 'value' } as const];
    yield* valueTexts(spot, event.payload, omit);
  }
  yield* response === undefined ? [] : valueTexts({ part: 'response', name: '' }, response, omit);
  yield* keys === undefined ? [] : otherKeyTexts(keys, written, omit);
}

/** The keys that the contents do not show. A key that was read and written counts as written. */
function* otherKeyTexts({ writes, reads }: KeySet, seen: Set<string>, omit: OnOmission): Generator<SpotText> {
  for (const use of [...writes, ...reads]) {
    const { namespace: chaincode, collection, key } = use;
    const action = 'action' in use ? use.action : 'read';
    const name = `${chaincode} ${key}`;
    if (seen.has(name) || SYSTEM_CHAINCODES.has(chaincode)) {
      continue;
    }
    seen.add(name);
    if (action === 'write') {
      omit(collection === undefined ? 'contents' : 'private');
    }
    yield* collection === undefined
      ? keyText({ part: action === 'policy' ? 'write' : action, name: key, chaincode }, omit)
      : [{ spot: { part: 'privateKey', name: collection, chaincode }, text: key, kind: 'keyHash' } as const];
  }
}

function keyText(spot: Spot, omit: OnOmission): SpotText[] {
  if (isCutKey(spot.name)) {
    omit('cut');
    return [];
  }
  return [{ spot, text: unescapedKey(spot.name), kind: 'key' }];
}

export function* valueTexts(spot: Spot, value: ContentValue, omit: OnOmission): Generator<SpotText> {
  if (value.form === 'masked' || value.masked !== undefined) {
    omit('masked');
  }
  if (value.cut) {
    omit('cut');
  }
  if (mayHideFields(value)) {
    omit('binary');
  }
  const at = (field: string, text: string): SpotText => ({ spot: { ...spot, field }, text, kind: 'value' });
  if (value.form === 'bytes' && !value.cut) {
    // A composite key begins with a zero byte, so it is stored as bytes.
    yield* value.text.startsWith('00') ? [at('', Buffer.from(value.text, 'hex').toString())] : [];
  }
  let lastPath = '';
  for (const { path, place, text, masked, cut, isUnread } of flatten(value)) {
    if (path !== lastPath && /\d/.test(path) && !isNumbered(value)) {
      // A map has IDs as the names of its members.
      yield* path.split('.').flatMap((name) => (/\d/.test(name) ? at(place, name) : []));
    }
    lastPath = path;
    if (isUnread) {
      omit('too_complex');
    } else if (!masked && cut !== 'text') {
      yield at(place, text);
      // Applications encode JSON twice, and some put quotes around a plain text.
      if ((opensJson(text) || text.startsWith('"')) && tryParseJson(text) !== undefined) {
        yield* scalarsOf(text).map((inner) => at([place, inner.place].filter(Boolean).join('.'), inner.text));
      }
    }
  }
}

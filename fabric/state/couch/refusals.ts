import { readGoObject } from './readGoJson.ts';

export const VERSION_FIELD = '~version';

export const isReservedField = (name: string): boolean => name.startsWith('_') || name === VERSION_FIELD;

/** Why CouchDB cannot store this key, or null. The texts are Go's, because the chaincode receives them. */
export function keyRefusal(key: string): string | null {
  if (!key.isWellFormed()) {
    return `invalid key [${Buffer.from(key).toString('hex')}], must be a UTF-8 string`;
  }
  if (key.startsWith('_')) {
    return `invalid key [${key}], cannot begin with "_"`;
  }
  return key === '' ? 'invalid key. Empty string is not supported as a key by couchdb' : null;
}

/** Like `keyRefusal`, but checks both a key and its value. */
export function writeRefusal(key: string, value: Uint8Array | null): string | null {
  const refusal = keyRefusal(key);
  // Skip parsing unless the value contains `_`, `~` or a backslash. A reserved field name needs one of them, even if it is escaped.
  if (refusal !== null || value === null || !(value.includes(0x5f) || value.includes(0x7e) || value.includes(0x5c))) {
    return refusal;
  }
  const object = readGoObject(value);
  const field = object?.error === null ? Object.keys(object.fields).find(isReservedField) : undefined;
  return field === undefined ? null : `field [${field}] is not valid for the CouchDB state database`;
}

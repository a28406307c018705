import { keyParts } from '#trace/keys/keyParts.ts';
import { labelOf, objectTypeOf, prefixOf } from '../tables/recordTraits.ts';
import type { RecordGroup } from './answers.ts';

// What a key alone says about its record. The kinds of the tables change as a ledger grows, so they cannot be counted by.

export const EVENT_PARTS = -1;

export function groupOf(chaincode: string, key: string): RecordGroup {
  const parts = keyParts(key)?.attributes.length;
  return parts === undefined
    ? { chaincode, kind: labelOf(prefixOf(key)), parts: 0 }
    : { chaincode, kind: objectTypeOf(key)!, parts };
}

export const groupName = ({ chaincode, kind, parts }: RecordGroup): string => `${chaincode} ${parts} ${kind}`;

const SERIAL = /^\d*$/;
const SEPARATED = /[:_~/.|#-]/;

/**
 * The ID that the records of one case share. Different kinds count from 1, so a serial number alone joins nothing. Nor does the last part
 * of a key that has another ID before it, such as the bidder in the key of a tender's bid.
 */
export function caseIdOf(key: string): string {
  const attributes = keyParts(key)?.attributes;
  let id = key;
  if (attributes !== undefined) {
    const last = attributes.at(-1) ?? '';
    const isOnlyId = /\D/.test(last) && attributes.findIndex((one) => /\d/.test(one)) === attributes.length - 1;
    id = isOnlyId ? last : attributes.join(String.raw`\u0000`);
  } else if (SEPARATED.test(key)) {
    const prefix = prefixOf(key);
    id = SEPARATED.test(prefix) ? key.slice(prefix.length) : key;
  }
  return SERIAL.test(id) ? key : id;
}

/** Spells a composite key inside a value as keys are spelt. */
export const asKey = (text: string): string =>
  text.startsWith('\0') ? text.replaceAll('\0', String.raw`\u0000`) : text;

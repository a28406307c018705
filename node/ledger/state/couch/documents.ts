import protobuf from 'protobufjs/minimal.js';
import { decodeHeight, encodeHeight, type Height } from '#fabric/state/height.ts';
import { isHashedNamespace } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { StateUpdate } from '#fabric/state/stateUpdates.ts';
import { isReservedField, VERSION_FIELD } from '#fabric/state/couch/refusals.ts';
import { type JsonObject, writeGoJson } from '#fabric/state/couch/goJson.ts';
import { readGoObject } from '#fabric/state/couch/readGoJson.ts';

/** Keys and values as documents, in the format of a Go peer. A JSON object is the document itself; any other value is its attachment. */

const ATTACHMENT = 'valueBytes';

/** As `parseKeepingNumbers` returns it. */
export interface CouchDocument extends JsonObject {
  readonly _id: string;
  readonly _rev?: string;
  /** Has `data` only if the request asked for attachments, which `_find` cannot. */
  readonly _attachments?: Readonly<Record<string, { readonly data?: string }>>;
}

/** Hashes are in hex in FTL, and in Base64 in CouchDB. */
export function documentId(namespace: string, key: string): string {
  return isHashedNamespace(namespace) ? Buffer.from(key, 'hex').toString('base64') : key;
}

export interface EncodedDocument {
  /** The members of the document apart from `_id` and `_rev`, without braces. */
  readonly members: string;
  /** The value as Go rewrites it, or null for an attachment and a delete. */
  readonly json: string | null;
}

export function encodeDocument({ value, metadata, version }: StateUpdate): EncodedDocument {
  const head = `"${VERSION_FIELD}":"${encodeVersion(version, metadata)}"`;
  if (value === null) {
    return { members: `${head},"_deleted":true`, json: null };
  }
  const object = readGoObject(value);
  // Beside the attachment of a broken object, Go stores the fields that it could read. If one is reserved, its commit fails.
  const json = object === null ? '{}' : writeGoJson(object.fields, isReservedField);
  const members = json === '{}' ? head : `${json.slice(1, -1)},${head}`;
  // Validation does not see private values. A private value with a reserved field is stored as an attachment; a Go peer panics instead.
  if (object?.error === null && !Object.keys(object.fields).some(isReservedField)) {
    return { members, json };
  }
  const data = Buffer.from(value.buffer, value.byteOffset, value.length).toString('base64');
  const attachment = `{"content_type":"application/octet-stream","data":"${data}"}`;
  return { members: `${members},"_attachments":{"${ATTACHMENT}":${attachment}}`, json: null };
}

/** Matches very small and very large numbers, and -0. How CouchDB writes them depends on its release. */
const REWRITTEN_NUMBER = /[:,[](?:-?[\d.]+e[+-]|-?0\.000|-0[,}\]])/;

/** Whether JSON that Go has written certainly comes back from CouchDB unchanged. */
export const isKeptByCouchDb = (json: string): boolean => !REWRITTEN_NUMBER.test(json);

/** Whether the value is an attachment that the answer left out. Read such a document again by its key. */
export function lacksAttachment({ _attachments }: CouchDocument): boolean {
  return _attachments !== undefined && _attachments[ATTACHMENT]?.data === undefined;
}

/** @throws StateError `corrupt` */
export function entryOfDocument(namespace: string, document: CouchDocument): VersionedEntry {
  const { _id: id, _attachments: attachments } = document;
  const bytes =
    attachments === undefined
      ? Buffer.from(writeGoJson(document, isReservedField))
      : Buffer.from(attachments[ATTACHMENT]?.data ?? '', 'base64');
  return {
    namespace,
    key: isHashedNamespace(namespace) ? Buffer.from(id, 'base64').toString('hex') : id,
    // Copy the bytes, because a small Buffer in the cache would keep Node's whole pool alive.
    value: new Uint8Array(bytes),
    ...versionOfDocument(document),
  };
}

/** @throws StateError `corrupt` */
export function versionOfDocument(document: CouchDocument): { version: Height; metadata: Uint8Array | null } {
  const field = document[VERSION_FIELD];
  try {
    const reader = protobuf.Reader.create(Buffer.from(field as string, 'base64'));
    const parts: Uint8Array[] = [];
    while (reader.pos < reader.len) {
      parts[reader.uint32() >>> 3] = reader.bytes();
    }
    const [, version = new Uint8Array(0), metadata] = parts;
    return {
      version: decodeHeight(version).height,
      metadata: metadata === undefined ? null : new Uint8Array(metadata),
    };
  } catch (cause) {
    throw new StateError(
      'corrupt',
      `version field ${VERSION_FIELD} was not found or is damaged. Something other than the peer wrote to its CouchDB`,
      { cause },
    );
  }
}

/** A message with the height as field 1 and the metadata as field 2, in Base64. */
function encodeVersion(version: Height, metadata: Uint8Array | null): string {
  const writer = protobuf.Writer.create().uint32(0x0a).bytes(encodeHeight(version));
  return Buffer.from((metadata === null ? writer : writer.uint32(0x12).bytes(metadata)).finish()).toString('base64');
}

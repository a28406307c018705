import { z } from 'zod';
import { ContentValue } from '#trace/record/contents.ts';
import { KeyCounts, KeyEntry, KeyGap, KeyName, ListedKey } from '#trace/keys/keyHistory.ts';
import { KeyPolicy } from '#trace/keys/keyPolicy.ts';
import { PrivateState } from '#trace/keys/privateState.ts';
import { DIRECTIONS, Provenance, ProvenanceLink } from '#trace/keys/provenance.ts';
import { MAX_KEY_LENGTH } from '#trace/search/fields.ts';
import { Translations } from '#trace/trace.ts';
import { Limit, page } from '../http/schemas.ts';

const Name = z.string().min(1).max(256);
const Cursor = z.string().max(8192).describe('`next` of the previous page').optional();

export const KeyListQuery = z.strictObject({
  channel: Name.optional(),
  chaincode: Name.describe('The chaincode that owns the keys').optional(),
  prefix: z.string().max(MAX_KEY_LENGTH).describe('Key prefix, as traces show it').optional(),
  exact: z.enum(['true', 'false']).describe('Selects only the key that equals `prefix`').optional(),
  system: z.enum(['true', 'false']).describe('`false` leaves out the keys of system chaincodes').optional(),
  policies: z.enum(['true', 'false']).describe('Adds the endorsement policy of each key').optional(),
  limit: Limit.optional(),
  cursor: Cursor,
});

export const KeyQuery = z.strictObject({
  channel: Name.describe('Needed only if several channels have the key').optional(),
  chaincode: Name.describe('The chaincode that owns the key'),
  collection: Name.describe(
    'For private data. `key` is then the plain key, which FTL does not store, or its SHA-256 in hex',
  ).optional(),
  key: z
    .string()
    .min(1)
    .max(MAX_KEY_LENGTH)
    .describe('As traces show it: `\\u0000` separates the parts of a composite key'),
  block: z.coerce
    .number()
    .int()
    .min(0)
    .max(2 ** 34)
    .describe('Returns the key as it was after this block')
    .optional(),
});

export const KeyHistoryQuery = KeyQuery.extend({
  only: z.enum(['versions', 'failed']).describe('Selects only versions, or only failed attempts').optional(),
  limit: Limit.optional(),
  cursor: Cursor,
});

export const ProvenanceQuery = z.strictObject({
  channel: Name.optional(),
  direction: z
    .enum(DIRECTIONS)
    .describe('`sources`: the writers of the values that it read. `readers`: the readers of its writes'),
});

const Message = z.object({ message: z.string(), translations: Translations });

/** The endorsement policy that a change of a key must satisfy. `setBy` and `gap` are about the key's own policy. */
export const PolicyOfKey = z.object({
  /** Whose policy applies. A key's own policy replaces that of its collection, which replaces that of the chaincode. */
  source: z.enum(['key', 'collection', 'chaincode', 'unknown']),
  expression: z.string().nullable(),
  /** If false, the other fields give only the last known policy, and `message` says why. */
  isCertain: z.boolean(),
  ...KeyPolicy.pick({ setBy: true, gap: true }).shape,
  ...Message.shape,
});

export const KeyList = page(ListedKey.extend({ policy: PolicyOfKey.optional() }));

/** The MSP IDs of a collection's members. Null if its definition was not collected, or names more than roles. */
const Members = z.array(z.string()).nullable();

export const PrivateData = PrivateState.extend({
  /** 0 if the collection's data never expires, and null if that is unknown. */
  blockToLive: z.int().nullable(),
  /** The members after `block` of the request, or now. */
  members: Members,
  ...Message.shape,
  /** What the blocks do not prove about this state, or how to learn the state. */
  note: Message.nullable(),
});

/** A value. Null if the key does not exist, and absent if the value is unknown or the user may not see it. */
const Value = ContentValue.nullable().optional();

export const KeyChangeEntry = KeyEntry.extend({
  /** The value that the transaction wrote or tried to write. Absent for `read` and `policy`. */
  value: Value,
  /** For a version: the previous value, but only if it is certain. For a failed attempt: the value that the transaction read. */
  valueBefore: Value,
  /** For private data: the members of the collection at this block. */
  members: Members.optional(),
  /** For a version of private data: the block with which it expires, unless another version comes first. */
  expiryBlock: z.int().optional(),
});
export type KeyChangeEntry = z.infer<typeof KeyChangeEntry>;

/** A gap with a sentence that says which data is missing and how to get it. */
export const DescribedGap = KeyGap.extend(Message.shape);

export const KeyValue = KeyName.extend({
  /** Null unless the key is composite. */
  parts: z.object({ objectType: z.string(), attributes: z.array(z.string()) }).nullable(),
  /** The last known write or deletion up to `block`; null if there is none. */
  version: KeyChangeEntry.nullable(),
  /** Whether the state is certain, because no gap follows `version`. For private data, the state is `privateData.state`. */
  isCertain: z.boolean(),
  /** Present for private data, which can expire without a new version. */
  privateData: PrivateData.optional(),
  policy: PolicyOfKey,
  /** Whether values are shown, or why not. `private`: blocks have only hashes. */
  contents: z.enum(['shown', 'no_right', 'not_stored', 'private']),
  /** The gaps after `version`. */
  gaps: z.array(DescribedGap),
});

export const KeyHistoryPage = KeyValue.extend({
  /** Counts of the whole history, regardless of `block` and `only`. Each is capped at 250,000. Only on the first page. */
  counts: KeyCounts.optional(),
  /** The latest first. */
  items: z.array(KeyChangeEntry),
  /** The gaps before each version of this page, newest first. The first page also has the gaps after the latest version. */
  gaps: z.array(DescribedGap),
  next: z.string().nullable(),
});

export const ProvenanceStep = Provenance.extend({
  /** `value` is the value of that version. */
  links: z.array(ProvenanceLink.extend({ value: ContentValue.optional() })),
});

import { z } from 'zod';

/** docs/reference/formats.md describes the format. */
export const FORMAT = 'ftl-evidence';
export const FORMAT_VERSION = 1;

/** The files that the manifest does not list. */
export const MANIFEST = 'manifest.json';
export const SIGNATURE = 'manifest.sig';
export const PUBLIC_KEY = 'exporter.pem';

export const README = 'README.txt';
export const TRACES = 'ftl/traces.ndjson';
export const DERIVED_RECORDS = 'ftl/records.ndjson';
export const STATEMENT = 'ftl/statement.csv';
/** The first line of a part of the kind `headers`. */
export const HEADERS_TITLE = 'number,previous_hash,data_hash';

const MIB = 1024 * 1024;

/** These limits bound the memory of the verifier, which holds the manifest and one block or one line at a time. */
export const LIMITS = {
  transactions: 10_000,
  parts: 50_000,
  /** The maximum number of headers per channel, including the headers of the blocks in the file. */
  headers: 150_000,
  /** The maximum number of certificates with one node's name, because each seal is tried with each certificate. */
  nodeCertificates: 16,
  manifestBytes: 24 * MIB,
  blockBytes: 128 * MIB,
  configurationBytes: 16 * MIB,
  /** The maximum total size that the signatures of one block or transaction cover, because each check copies those bytes. */
  signedBytes: 48 * MIB,
  lineBytes: 8 * MIB,
  /** A certificate, a key or a signature. */
  certificateBytes: 64 * 1024,
  /** A larger statement is not recomputed. */
  statementBytes: 32 * MIB,
  statementRows: 100_000,
  mappingBytes: 64 * 1024,
  /** The transactions that wrote the values from which a statement follows, and the memory for these values. */
  earlierVersions: 20_000,
  versionBytes: 64 * MIB,
  totalBytes: 64 * 1024 * MIB,
} as const;

const Sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const BlockNumber = z.int().min(0);
const Name = z.string().max(1024);
const Value = z.string().max(65_536);
/** A custom check, because `z.array` would create an error for each of millions of invalid elements. */
const Positions = z.custom<number[]>(
  (value) => Array.isArray(value) && value.every((one) => Number.isSafeInteger(one) && one >= 0),
  'must be a list of positions',
);
const Path = z
  .string()
  .max(512)
  .regex(/^(?!.*\.\.)[A-Za-z0-9][\w.-]*(\/[A-Za-z0-9_][\w.-]*)*$/, 'must be a path inside the file');

export const PART_KINDS = [
  /** An explanation for people. */
  'readme',
  /** A `common.Block` as the source stored it, or without the transactions in `omitted`. */
  'block',
  /** Headers of consecutive blocks, one per line. */
  'headers',
  /** Consecutive records of one node's stream, as the node wrote them. */
  'records',
  /** The records that FTL derived from logs and blocks. */
  'derived_records',
  /** FTL's traces. */
  'traces',
  /** FTL's statement of an account. */
  'statement',
  /** A certificate (PEM) that signed something in this file. */
  'certificate',
] as const;

export const Part = z.object({
  path: Path,
  kind: z.enum(PART_KINDS),
  bytes: z.int().min(0),
  sha256: Sha256,
  channel: Name.optional(),
  /** The block's number, if the part is a block. */
  number: BlockNumber.optional(),
  /** Positions of transactions that were left out of the block. */
  omitted: Positions.optional(),
  /** If the part has records: the node's name and MSP ID, its stream, and the chain value before the first line. */
  node: Name.optional(),
  msp: Name.optional(),
  stream: Name.optional(),
  before: Sha256.optional(),
});
export type Part = z.infer<typeof Part>;

const Period = { from: Name.optional(), to: Name.optional(), channel: Name.optional() };

export const Subject = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('transaction'), channel: Name, txId: Name }),
  z.object({ kind: z.literal('organization'), msp: Name, ...Period }),
  // With `containing`, the file has only the steps of a case. That is not a kind of its own, because verifiers of earlier releases would
  // refuse the file. They ignore the field, and report that the file does not have all transactions of the period.
  z.object({ kind: z.literal('period'), ...Period, containing: Value.optional() }),
  z.object({ kind: z.literal('key'), channel: Name, namespace: Name, collection: Name.optional(), key: Name }),
  z.object({
    kind: z.literal('statement'),
    ...Period,
    channel: Name,
    namespace: Name,
    account: Value,
    asset: Value.optional(),
    firstBlock: BlockNumber,
    lastBlock: BlockNumber,
  }),
]);
export type Subject = z.infer<typeof Subject>;
export type StatementSubject = Extract<Subject, { readonly kind: 'statement' }>;

/** The value whose steps a file has. Undefined for any other subject. */
export const caseOf = (subject: Subject): string | undefined =>
  subject.kind === 'period' ? subject.containing : undefined;

/** A transaction that the file is about, with the outcome that FTL states. */
export const ExportedTransaction = z.object({
  channel: Name,
  txId: Name,
  state: Name,
  code: Name.nullable(),
  /** Null if FTL knows no block that contains it. */
  block: BlockNumber.nullable(),
  index: z.int().min(0).nullable(),
});
export type ExportedTransaction = z.infer<typeof ExportedTransaction>;

export const MISSING = ['block', 'configuration', 'headers', 'records', 'other_transactions'] as const;

/** Something that the exporter could not include, or left out. */
export const Missing = z.object({ what: z.enum(MISSING), text: z.string().max(4096) });
export type Missing = z.infer<typeof Missing>;

export const Manifest = z.object({
  format: z.literal(FORMAT),
  version: z.literal(FORMAT_VERSION),
  createdAt: z.iso.datetime({ offset: true }),
  /** Version of FTL. */
  ftl: Name,
  subject: Subject,
  exporter: z.object({
    /** SHA-256 of the public key (SubjectPublicKeyInfo). */
    key: Sha256,
    /** PEM, if an organisation has certified the key. */
    certificate: z.string().max(LIMITS.certificateBytes).nullable(),
  }),
  /**
   * The exporter searched the blocks for all transactions of the subject, and names in `missing` those that it could not list. Absent in
   * files whose list is from the store alone.
   */
  searchedBlocks: z.literal(true).optional(),
  /** What is needed to recompute a statement. Absent in files of release 0.3.0. */
  statement: z
    .object({
      /** The whole mapping. The verifier checks it separately, so that it can check the rest of a later release's file. */
      mapping: z.record(z.string(), z.unknown()),
      /** The transactions that wrote the values that the listed ones replaced (`positionText`). Absent if they were left out. */
      earlier: z
        .custom<string[]>(
          (value) => Array.isArray(value) && value.every((one) => typeof one === 'string'),
          'must be a list of positions',
        )
        .optional(),
    })
    .optional(),
  transactions: z.array(ExportedTransaction),
  parts: z.array(Part),
  missing: z.array(Missing),
});
export type Manifest = z.infer<typeof Manifest>;

/** Makes a name safe for use in a path, because channel and node names are untrusted. */
export function pathPart(name: string): string {
  const safe = name.replaceAll(/[^\w.-]/g, '_').replaceAll(/\.{2,}/g, '_');
  return /^[A-Za-z0-9_]/.test(safe) ? safe.slice(0, 100) : `_${safe.slice(0, 100)}`;
}

export const blockPath = (channel: string, number: number): string => `blocks/${pathPart(channel)}/${number}.block`;
export const headersPath = (channel: string): string => `headers/${pathPart(channel)}.csv`;
/** The start of a path, before the number of the first record. */
export const recordsPrefix = (node: string, stream: string): string => `records/${pathPart(node)}/${pathPart(stream)}-`;
/** The start of a path, before the fingerprint that tells certificates of the same name apart. */
export const certificatePrefix = (msp: string, name: string): string =>
  `certificates/${pathPart(msp)}/${pathPart(name)}`;

/** As Fabric writes the version of a key. */
export const positionText = ({ block, txIndex }: { readonly block: number; readonly txIndex: number }): string =>
  `${block}:${txIndex}`;

export const keyOf = ({ channel, txId }: { readonly channel: string; readonly txId: string }): string =>
  `${channel}\0${txId}`;

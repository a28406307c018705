import { approximateTime } from '#base/timestamps.ts';
import type { Contents } from '../record/contents.ts';
import type { FindingCode } from '../findings/codes.ts';
import { mspIdOf, starterIdOf, unnamedClient } from '../organizationOf.ts';
import type { TraceSummary } from '../trace.ts';

/** The fields of a summary that hold names. Many transactions have the same shape. */
export type Shape = Pick<
  TraceSummary,
  | 'channel'
  | 'type'
  | 'chaincode'
  | 'chaincodeVersion'
  | 'function'
  | 'creator'
  | 'code'
  | 'state'
  | 'endorsers'
  | 'participants'
  | 'findings'
>;

/** The stores find a shape by its JSON, so the order of the fields must not change. */
export function shapeOf(summary: TraceSummary): Shape {
  const { channel, type, chaincode, function: name, creator, code, state, endorsers, participants, findings } = summary;
  const { chaincodeVersion } = summary;
  return {
    channel,
    type,
    chaincode,
    function: name,
    creator,
    code,
    state,
    endorsers,
    participants,
    findings,
    chaincodeVersion,
  };
}

/** A summary has no keys and no contents, so a predicate finds them only if they are added. */
export type Searched = TraceSummary & { readonly contents?: readonly Contents[]; readonly keys?: readonly string[] };

export type Texts = string | null | readonly string[];

/** For these findings, `identities` are the nodes that were asked to endorse the transaction or that it was sent to. */
export const ASKED_IN: readonly FindingCode[] = [
  'endorsement_failed',
  'endorsements_differ',
  'no_response',
  'rejected_by_gateway',
  'rejected_by_orderer',
];

/** Stands for the version of a call whose block was not collected, or was stored by a release before 0.5.0. */
export const UNKNOWN_VERSION = 'unknown';

/** Returns the ID that is shown for a client whose name is hidden. */
export function shownClient(id: string): string[] {
  const msp = mspIdOf(id);
  return msp === null ? [] : [unnamedClient(msp)];
}

/**
 * The attributes of a shape that conditions can test. These functions define their meaning. Each store maps them to its own storage, in
 * store/sqlite/search/shapeSql.ts and store/elasticsearch/search/searchConditions.ts.
 */
export const SHAPE_ATTRIBUTES = {
  channel: ({ channel }) => channel,
  chaincode: ({ chaincode }) => chaincode,
  chaincodeVersion: ({ chaincode, chaincodeVersion = UNKNOWN_VERSION }) =>
    chaincode === null ? null : chaincodeVersion,
  function: (shape) => shape.function,
  code: ({ code }) => code ?? 'NONE',
  state: ({ state }) => state,
  creator: ({ creator }) => creator,
  /** The creator as a view shows it without its name. */
  unnamedCreator: ({ creator }) => (creator === null ? null : shownClient(creator)),
  starter: starterIdOf,
  participants: ({ participants }) => participants,
  otherParticipants: ({ participants, creator }) => participants.filter((id) => id !== creator),
  endorsers: ({ endorsers }) => endorsers,
  asked: ({ findings }) => findings.flatMap(({ code, identities = [] }) => (ASKED_IN.includes(code) ? identities : [])),
  findings: ({ findings }) => findings.map(({ code }) => code),
  severities: ({ findings }) => findings.map(({ severity }) => severity),
  findingKinds: ({ findings }) => findings.map(({ code, severity }) => `${code} ${severity}`),
  /** The words that a text search covers besides ID and keys, in lower case. They support only the test `contains`. */
  words: ({ chaincode, function: called, creator, code, participants, findings }): string[] =>
    [chaincode, called, creator, code, ...participants, ...findings.map((finding) => finding.code)]
      .filter((word) => word !== null)
      .map((word) => word.toLowerCase()),
} satisfies Record<string, (shape: Shape) => Texts>;

export const TEXT_ATTRIBUTES = {
  ...SHAPE_ATTRIBUTES,
  /** The ID supports only the tests `startsWith` and `contains`. */
  txId: ({ txId }) => txId,
  /** The keys that the transaction read or wrote, and `PURGE_MARK`. Only for `is`, `startsWith` and `includes`. */
  keys: ({ keys = [] }) => keys,
} satisfies Record<string, (trace: Searched) => Texts>;

/** Whole numbers that are not negative. Times and durations are in microseconds. */
export const NUMBER_ATTRIBUTES = {
  started: ({ startedAt }) => (startedAt === null ? null : approximateTime(startedAt)),
  duration: ({ durationUs }) => (durationUs === null ? null : Math.max(0, Math.round(durationUs))),
  block: ({ block }) => block?.number ?? null,
} satisfies Record<string, (trace: Searched) => number | null>;

export type ShapeAttribute = keyof typeof SHAPE_ATTRIBUTES;
export type TextAttribute = keyof typeof TEXT_ATTRIBUTES;
export type NumberAttribute = keyof typeof NUMBER_ATTRIBUTES;

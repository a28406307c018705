import { z } from 'zod';
import { SeenCertificate } from './recordedNetwork.ts';

/**
 * The questions of `--probe`, in the order in which they depend on each other.
 * - Without a channel: `resolve` the name, `connect` to the port, shake hands by `tls`, and `respond` to any request.
 * - For each channel: `deliver` the newest block, have the others' `height` and `hash`, and list the `peers` that the node sees.
 * - For each chaincode: find `endorsers` for it and its collections, answer the canary's `query`, and commit the canary's `transaction`.
 */
export const PROBE_QUESTIONS = [
  'resolve',
  'connect',
  'tls',
  'respond',
  'deliver',
  'height',
  'hash',
  'peers',
  'endorsers',
  'query',
  'transaction',
] as const;
export type ProbeQuestion = (typeof PROBE_QUESTIONS)[number];

/** Whether the peers that a peer sees can endorse a write to a private data collection. */
export const ProbedCollection = z.object({
  name: z.string(),
  outcome: z.enum(['ok', 'failed', 'unknown']),
  /** `endorsers`: its endorsement policy cannot be satisfied. `peers`: the peer sees too few other members for `requiredPeerCount`. */
  lacks: z.enum(['endorsers', 'peers']).optional(),
  required_peer_count: z.int().optional(),
  /** The number of the members' peers that the peer sees, including itself. */
  member_peers: z.int().optional(),
  /** How many organisations can fail, whichever they are, before writes fail. */
  spare: z.int().optional(),
});
export type ProbedCollection = z.infer<typeof ProbedCollection>;

/** The answer of one node to one question, as seen from FTL's machine. */
export const ProbeAnswer = z.object({
  question: z.enum(PROBE_QUESTIONS),
  channel: z.string().optional(),
  chaincode: z.string().optional(),
  /** `not_allowed`: the node refuses FTL's identity. `unknown`: FTL did not or could not find out. Neither is a fault of the node. */
  outcome: z.enum(['ok', 'failed', 'not_allowed', 'unknown']),
  reason: z
    .enum([
      'forbidden_address',
      'no_such_host',
      'refused',
      'no_route',
      'timeout',
      'reset',
      'expired',
      'not_yet_valid',
      'untrusted',
      'wrong_name',
      'no_channel',
      'unavailable',
    ])
    .optional(),
  /** The error as the node or the system worded it. */
  error: z.string().optional(),
  /** For `height`: the node's height. For `hash`: the height at which the hashes were compared. */
  height: z.int().optional(),
  /** For `height`: the number of blocks that the node lacked, and that others had before it was asked. */
  behind: z.int().optional(),
  hash: z.string().optional(),
  /** For `peers`: the IDs of the other peers that it sees. */
  sees: z.array(z.string()).optional(),
  /** For `endorsers`: how many organisations can fail, whichever they are, before the chaincode's policy cannot be satisfied. */
  spare: z.int().optional(),
  /** For `endorsers`: the collections that fail, cannot be judged, or have fewer spare organisations. A failed one fails the answer. */
  collections: z.array(ProbedCollection).optional(),
  /** For `tls`: the certificate that the node presented, valid or not. */
  certificate: SeenCertificate.optional(),
  duration_us: z.number().optional(),
  /** Set if the node has never responded at this address, so FTL's machine may have no route to it. */
  never_reached: z.literal(true).optional(),
  /** Set if all other nodes have stopped responding too, so FTL's own link may have failed. */
  all_silent: z.literal(true).optional(),
  /** Set if the outcome is unknown because the request timed out while FTL itself could not run. */
  starved: z.literal(true).optional(),
});
export type ProbeAnswer = z.infer<typeof ProbeAnswer>;

/** Each prober saves its `ProbeState` as a checkpoint with this prefix, at least every `PROBE_SAVE_MS`. */
export const PROBE_PREFIX = 'probe:';
export const PROBE_SAVE_MS = 5000;

/** The latest answers. Times are milliseconds since 1970. */
export const ProbeState = z.object({
  scope: z.enum(['own', 'all']),
  savedAt: z.number(),
  /** Mistakes in the options, for the terminal. */
  problems: z.array(z.string()).optional(),
  /** Which nodes the probes leave out or may not have found, why, and what to do. */
  gaps: z.array(z.object({ message: z.string(), translations: z.object({ 'zh-CN': z.string() }) })).optional(),
  /** By channel: the periods in which an orderer delivered, oldest first, including those of earlier runs. */
  covered: z.record(z.string(), z.array(z.tuple([z.number(), z.number()]))),
  /** By channel: the periods in which the canary's transactions were committed. */
  ordered: z.record(z.string(), z.array(z.tuple([z.number(), z.number()]))).optional(),
  nodes: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(['peer', 'orderer']),
      msp: z.string().nullable(),
      address: z.string(),
      channels: z.array(z.string()),
      hasResponded: z.boolean(),
      /** A question is absent if it does not apply, or depends on a failed question. `since` is when the outcome began. */
      answers: z.array(ProbeAnswer.extend({ at: z.number(), since: z.number() })),
    }),
  ),
});
export type ProbeState = z.infer<typeof ProbeState>;
export type ProbedNode = ProbeState['nodes'][number];

/** Whether FTL's own machine was too busy to get one of these answers. */
export const hasStarvedAnswer = ({ answers }: { readonly answers: readonly ProbeAnswer[] }): boolean =>
  answers.some(({ starved }) => starved);

/** The name of the first collection that an answer about endorsers found unwritable. */
export const failedCollection = ({ collections }: ProbeAnswer): string | undefined =>
  collections?.find(({ outcome }) => outcome === 'failed')?.name;

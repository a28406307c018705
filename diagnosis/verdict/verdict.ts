import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { Cause } from '../causes/findCause.ts';
import type { Incident } from '../basics/incident.ts';
import type { Area } from '../basics/kinds.ts';
import type { NetworkFinding } from '../configuration/networkFinding.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Lag } from '#trace/lagSchema.ts';

/** Green, red and grey. */
export const VERDICT_STATES = ['ok', 'incident', 'unknown'] as const;
export type VerdictState = (typeof VERDICT_STATES)[number];

/**
 * The time that a verdict is about.
 *
 * - `now`: a collector is reading.
 * - `collector_stopped`: a collector has read until then, and no longer does.
 * - `end_of_logs`: the records were imported.
 * - `nothing_read`: there are no records.
 */
export const MOMENTS = ['now', 'collector_stopped', 'end_of_logs', 'nothing_read'] as const;
export type Moment = (typeof MOMENTS)[number];

export interface AreaVerdict {
  readonly area: Area;
  readonly state: VerdictState;
  /** A few words without a full stop: `agree up to block 62`. */
  readonly summary: Text;
  /** Says how to get more information. Always present if the state is `unknown`. */
  readonly hint: Text | null;
  /** IDs of the open incidents. */
  readonly incidents: readonly string[];
}

/** An error of a node for which FTL has no log rule, so that no incident is derived from it. */
export interface UnrecognizedError extends Pick<NodeEvent, 'node' | 'from' | 'to' | 'message'> {
  /** What the catalogue of causes says about the message. */
  readonly cause: Cause | null;
  /** The node logged at least this many such lines. */
  readonly count: number;
  /** The node has written no record since. */
  readonly isLast: boolean;
  /** The error may still apply, so the verdict is not `ok`. */
  readonly isCurrent: boolean;
}

/** Whether the network is in order. */
export interface Verdict {
  readonly state: VerdictState;
  readonly about: Moment;
  /** Null without records. */
  readonly at: string | null;
  /** Without a full stop. */
  readonly headline: Text;
  /** Sentences that limit or explain the headline. For an incident, these are its cause and remedy. */
  readonly detail: Text | null;
  readonly areas: readonly AreaVerdict[];
  /** The most severe first. */
  readonly open: readonly Incident[];
  /** The latest first. */
  readonly ended: readonly Incident[];
  /** Current errors come first, then the latest. */
  readonly unrecognized: readonly UnrecognizedError[];
  /** The findings about the channels' configuration, the most severe first. The API calls them `checks`. */
  readonly configurationFindings: readonly NetworkFinding[];
  /** How far FTL itself is behind; null while it keeps up. */
  readonly lag: Lag | null;
  /** What was read. A network can have logs and no transactions. */
  readonly read: {
    /** Number of nodes whose logs were read. */
    readonly nodes: number;
    readonly hasBlocks: boolean;
    readonly hasTransactions: boolean;
    /** Time of the latest record of a node. */
    readonly lastRecordAt: string | null;
  };
}

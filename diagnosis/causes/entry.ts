import type { IncidentKind } from '../basics/kinds.ts';
import type { AffectedReleases } from '#trace/releases/affectedReleases.ts';
import type { Template } from '#trace/texts/templates.ts';
import type { Program } from './programs.ts';

/**
 * How informative a message is, from least to most. A `phrase` ends or wraps the errors of many steps. A `symptom` says which step failed.
 * A `connection` error says why a call failed, but not what the call was for. A `general` message names the failed check or component, and
 * a `specific` message gives the reason.
 */
export const RANKS = ['phrase', 'symptom', 'connection', 'general', 'specific'] as const;
export type Rank = (typeof RANKS)[number];

export type ProgramRemedy = readonly [programs: readonly Program[], english: string, chinese: string];

/** What depends on the programs that wrote a message or passed it on. If they are unknown, neither field applies. */
export interface ForPrograms {
  /** The cause is ruled out unless one of these programs is among them. */
  readonly programs?: readonly Program[];
  /** The first remedy for one of the programs replaces `remedy`. */
  readonly remedies?: readonly ProgramRemedy[];
}

/** The alternatives that stored facts can rule out. */
export type AlternativeKind =
  | 'node_down'
  | 'channel_not_joined'
  | 'chaincode_unknown'
  | 'chaincode_missing'
  | 'peers_unknown';

/** One of several causes that give the same message. */
export interface Alternative extends ForPrograms {
  /** What it claims about the network. An incident does not list it if the records refute that claim. */
  readonly kind?: AlternativeKind;
  /** A message that matches proves this cause, which then replaces the entry's cause and remedy. Unlike other patterns, it respects case. */
  readonly shownBy?: RegExp;
  /** Only a message that matches `shownBy` can have this cause. */
  readonly isOnlyIfShown?: true;
  /** Replaces the entry's title if the message proves this cause. */
  readonly title?: Template;
  /** A message that matches cannot have this cause. */
  readonly ruledOutBy?: RegExp;
  readonly cause: Template;
  /** The command or observation that decides, with the result that confirms this cause. */
  readonly test: Template;
  /** Must not delete data. */
  readonly remedy: Template;
}

/**
 * An entry of the catalogue.
 *
 * Patterns see a message as `plainMessage` returns it, and ignore case. `+` and `*` match at most 300 times, so that a search takes linear
 * time. Named groups become the cause's values, which the texts use as `{name}`.
 */
export interface CauseEntry extends ForPrograms {
  /** At least one pattern must match. */
  readonly patterns: readonly RegExp[];
  /** Must also match, anywhere in the message. The entry then wins over other entries of its rank that match the same words. */
  readonly context?: RegExp;
  /** Must not match anywhere in the message. */
  readonly unless?: RegExp;
  /** Defaults to `specific`. */
  readonly rank?: Rank;
  /**
   * A `phrase`, a `symptom`, a `general` entry and an entry with this pattern do not explain an error that follows their words, unless the
   * message matches this pattern.
   */
  readonly covers?: RegExp;
  /** Set only if the message shows a fault of the network. A mistake in one request, or by one client, is not an incident. */
  readonly incident?: IncidentKind;
  /** The message has several possible causes in different parts of the network, so it establishes none. Its title states only the effect. */
  readonly isAmbiguous?: boolean;
  /** Healthy networks log the message all day. It is harmless unless it is the error of unusually many calls. */
  readonly isRoutine?: true;
  /** A chaincode returns the message, or passes it on inside its own. No other entry applies to text that comes from a chaincode. */
  readonly isOfChaincode?: true;
  /** A message that matches this entry. The reference page shows it. */
  readonly example: string;
  readonly title: Template;
  readonly cause: Template;
  /** Further sentences of the cause, each for messages that match its pattern. */
  readonly details?: readonly (readonly [pattern: RegExp, ...Template])[];
  readonly remedy: Template;
  /** The possible causes, in the order in which to test them. Findings and incidents have room only for `cause` and `remedy`, which sum them up. */
  readonly alternatives?: readonly Alternative[];
  /** The remedy deletes a node's data. It must name the check that justifies this. FTL puts a request for a backup before it. */
  readonly destroysData?: true;
  readonly releases?: Template;
  /** The message is caused by a defect in these releases. The entry does not apply to a release with the fix. */
  readonly defect?: AffectedReleases;
  /** Defects that are only one of the possible reasons, each for messages that match `when`. */
  readonly possibleDefects?: readonly (AffectedReleases & { readonly when?: RegExp; readonly words: Template })[];
}

/** The entries of one file, by ID. */
export type Subject = Readonly<Record<string, CauseEntry>>;

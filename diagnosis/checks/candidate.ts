import type { IncidentKind } from '../basics/kinds.ts';
import type { FactType } from '../observations/facts.ts';
import type { Group } from '../observations/group.ts';
import type { Signals } from '../observations/signals.ts';
import type { Seen } from '../signals/seen.ts';
import type { Text } from '#trace/texts/text.ts';

/**
 * A possible cause of an observation. It has no time, place or transactions, and it becomes the title of an incident only with a proof.
 */
export interface Candidate {
  /** What the cause is called. Null if the observation already says all that is known. */
  readonly name: Text | null;
  /** By default, the kind of the observation. */
  readonly kind?: IncidentKind;
  /** The nodes that are at fault if this is the cause. By default, the observed nodes. */
  readonly suspects?: readonly string[];
  /** The evidence for it, in sentences and in records. */
  readonly reasons: readonly Text[];
  readonly evidence?: readonly Seen[];
  /** The IDs of further records, which only a proof cites. */
  readonly records?: readonly string[];
  /** The evidence against it, or the other causes that would look the same. With this, no proof establishes it. */
  readonly against?: Text;
  /** Its evidence tells apart the causes that an ambiguous observation leaves open, so it rules out the other candidates. */
  readonly isDecisive?: boolean;
  /** The command or the look that would decide. By default, the next step of the observation. */
  readonly test?: Text;
  /** What to do if this is the cause. */
  readonly remedy?: Text;
  /** Nothing makes it more likely than other causes, so it is only listed. */
  readonly isUnranked?: true;
}

/** Tests possible causes of an observation, independently of all other checks. */
export type Check = (observed: Group, signals: Signals) => readonly Candidate[];

/** Makes a check for one type of observation. */
export const checkOf =
  <Type extends FactType>(
    type: Type,
    test: (observed: Group<Type>, signals: Signals) => Candidate | readonly Candidate[] | null,
  ): Check =>
  (observed, signals) =>
    observed.type === type ? [test(observed as Group<Type>, signals) ?? []].flat() : [];

/** The candidate of an observation that says all, but that something else could have caused too. */
export const doubting = (against: Text): Candidate => ({ name: null, reasons: [], against });

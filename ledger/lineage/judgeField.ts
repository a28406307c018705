import { type Direction, DIRECTIONS, type Meaning, type Reason } from './answers.ts';
import { isOfOwnKind } from './fieldFacts.ts';
import {
  ADDITION,
  CONSUMPTION,
  FIRST_RULES,
  MOVEMENT,
  NEW_CHILD,
  ORIGIN,
  type Outcome,
  SAME_KIND,
  type Situation,
  TWINS,
} from './fieldRules.ts';
import type { Field } from './kindFacts.ts';
import { TOUCHED, TRAIT } from './linkTraits.ts';
import type { RuleName } from './ruleNames.ts';
import { MAX_UNSHARED_USES } from './thresholds.ts';

export interface Judgement {
  readonly rule: RuleName;
  readonly meaning: Meaning;
  readonly reason: Reason;
  /** For an undecided field: what it would mean if it were descent. */
  readonly possible: readonly Direction[];
}

/** Tells descent from a mere reference, by what the transactions of the whole ledger did. No name of a field or kind counts. */
export const judgeField = (field: Field): Judgement => judgement(field, outcomeOf(field));

export function judgement(field: Field, { rule, meaning, reason = doubtOf(field), only }: Outcome): Judgement {
  const possible = only === undefined ? DIRECTIONS : [only];
  return { rule, meaning, reason, possible: meaning === 'undecided' ? possible : [] };
}

/** The first rule that applies decides. */
function outcomeOf(field: Field): Outcome {
  const { rules, otherwise } = situationOf(field);
  return [...FIRST_RULES, ...rules].find(({ applies }) => applies(field)) ?? otherwise;
}

/** How the links of a field arise. */
function situationOf(field: Field): Situation {
  const isLater = field.isMostly(TRAIT.later);
  // A new record cannot have gone into an earlier one, so one such link shows the direction of all links of its field.
  if (
    isOfOwnKind(field) &&
    !field.isConsuming &&
    field.count(undefined, TRAIT.later | TRAIT.created | TRAIT.grown) > 0
  ) {
    return SAME_KIND;
  }
  // One transaction can use up a record and create a whole chain from it. Most named records are then new, and are inputs too.
  const isChain = isOfOwnKind(field) && field.isConsuming && !isLater;
  if (field.isOutward && !isChain) {
    return isLater ? NEW_CHILD : TWINS;
  }
  if (field.isConsuming) {
    return CONSUMPTION;
  }
  if (isLater) {
    return ADDITION;
  }
  if (field.isMostly(TRAIT.grown) && !field.isMostly(TRAIT.marked)) {
    return MOVEMENT;
  }
  return isOfOwnKind(field) ? SAME_KIND : ORIGIN;
}

const doubtOf = (field: Field): Reason =>
  field.uses > MAX_UNSHARED_USES ? 'shared' : field.isMostly(TOUCHED) ? 'only_read' : 'unread';

import type { Direction, Meaning, Reason } from './answers.ts';
import * as facts from './fieldFacts.ts';
import type { Field } from './kindFacts.ts';
import { hasLife, isAccount, isGoods, isOutput, isOwnerLike, isParty, namesInput, usesUp } from './kindRoles.ts';
import { TOUCHED, TRAIT, WRITTEN } from './linkTraits.ts';
import type { RuleName } from './ruleNames.ts';
import { MIN_REPLACED } from './thresholds.ts';

// The rules that tell descent from a mere reference. `judgeField.ts` applies them in order. Each has an example in `ruleTexts.ts`, and a
// ledger in `store/ledgerIndex/lineage/rules.test.ts`.
//
// THE RULES ARE FROZEN. Do not add one for an application that they cannot decide: its users choose the fields.

export interface Outcome {
  readonly rule: RuleName;
  readonly meaning: Meaning;
  /** Without it, the reason is what the transactions did with the named records. */
  readonly reason?: Reason;
  /** For an undecided field that can mean descent in only one direction. */
  readonly only?: Direction;
}

export interface Rule extends Outcome {
  readonly applies: (field: Field) => boolean;
}

/** These rules come before all others. */
export const FIRST_RULES: readonly Rule[] = [
  {
    rule: 'owner',
    meaning: 'reference',
    reason: 'replaced',
    applies: (field) => (isParty(field.named) || isParty(field.own)) && isOwnerLike(field),
  },
  {
    rule: 'participant',
    meaning: 'reference',
    reason: 'shared',
    applies: ({ own, named }) => isParty(named) || isParty(own),
  },
  {
    rule: 'index_entry',
    meaning: 'reference',
    reason: 'index',
    applies: (field) => field.isMostly(TRAIT.entry) && !facts.isRelation(field),
  },
  {
    // A chaincode that reads what its other numbers name would read these records too.
    rule: 'mere_number',
    meaning: 'reference',
    reason: 'unread',
    applies: (field) =>
      facts.isUntouchedNumber(field) && field.own.has(facts.readsNumbers) && !field.isMostly(TRAIT.listed),
  },
  {
    rule: 'uncertain_name',
    meaning: 'undecided',
    reason: 'unread',
    applies: (field) =>
      facts.isUntouchedNumber(field) ||
      facts.mayBeAmount(field) ||
      field.isMostly(TRAIT.ambiguous) ||
      field.count() === 0,
  },
  {
    rule: 'changing_name',
    meaning: 'undecided',
    reason: 'replaced',
    applies: (field) =>
      field.share(TRAIT.replaced) >= MIN_REPLACED && !field.isConsuming && !field.isMostly(TRAIT.created),
  },
];

/** The rules for fields whose links arise in one way, and the outcome if none applies. */
export interface Situation {
  readonly rules: readonly Rule[];
  readonly otherwise: Outcome;
}

/** A new record names an earlier record of its own kind, which is not used up. */
export const SAME_KIND: Situation = {
  rules: [
    {
      // If keys have no prefix, an order can share enough fields with the goods to count as their kind. It lacks their quantity.
      rule: 'without_quantity',
      meaning: 'undecided',
      only: 'madeFrom',
      applies: (field) => !field.isBesideNumbers && field.own.total('withNumbers') > 0,
    },
    {
      rule: 'read_parent',
      meaning: 'madeFrom',
      reason: 'same_kind',
      applies: (field) => facts.isChecked(field) && !field.own.has(facts.usesUpOwnKind) && !field.isMostly(TRAIT.word),
    },
    {
      // Some chaincodes check nothing. This rule rests on the absence of other links, so it needs complete evidence.
      rule: 'only_link',
      meaning: 'madeFrom',
      reason: 'only_link',
      applies: (field) =>
        facts.isUsual(field) && !facts.hasRival(field) && !field.own.mayLackLinks && !field.isMostly(TRAIT.word),
    },
  ],
  otherwise: { rule: 'parent_or_remark', meaning: 'undecided', reason: 'unread', only: 'madeFrom' },
};

/** An existing record gets the name of a new record. */
export const NEW_CHILD: Situation = {
  rules: [
    {
      rule: 'split_off',
      meaning: 'wentInto',
      reason: 'listed',
      applies: (field) => field.isMostly(TRAIT.ownReduced) && !isAccount(field.own),
    },
    { rule: 'repeated_link', meaning: 'reference', reason: 'history', applies: facts.isMirrored },
    {
      rule: 'late_output',
      meaning: 'wentInto',
      reason: 'listed',
      applies: ({ own, named }) => own !== named && own.has(namesInput) && isGoods(named),
    },
    {
      rule: 'listed_child',
      meaning: 'wentInto',
      reason: 'listed',
      applies: (field) =>
        facts.isOfOwnKind(field) ||
        ((isGoods(field.own) || field.isMostly(TRAIT.ownMarked)) && (hasLife(field.named) || field.isPlural)),
    },
  ],
  otherwise: { rule: 'child_or_note', meaning: 'undecided', reason: 'created_together', only: 'wentInto' },
};

/** Both records are new, so only their other links show which came first. */
export const TWINS: Situation = {
  rules: [
    {
      rule: 'activity_output',
      meaning: 'wentInto',
      reason: 'created_together',
      applies: (field) => isOutput(field) && !isGoods(field.own) && facts.hasInputsElsewhere(field),
    },
    {
      rule: 'attached_note',
      meaning: 'reference',
      reason: 'note',
      applies: (field) => {
        const { own, named } = field;
        const isNote = hasLife(named)
          ? !hasLife(own) && !own.has(facts.namesExisting)
          : hasLife(own) && field.mirrors.length > 0;
        return own !== named && facts.isOneToOne(field) && isNote;
      },
    },
  ],
  otherwise: { rule: 'created_together', meaning: 'undecided', reason: 'created_together' },
};

/** The transactions reduce or delete the named records. */
export const CONSUMPTION: Situation = {
  rules: [{ rule: 'used_up', meaning: 'madeFrom', reason: 'used_up', applies: usesUp }],
  otherwise: { rule: 'input_or_payment', meaning: 'undecided', reason: 'shared', only: 'madeFrom' },
};

const isPouring = (field: Field): boolean =>
  isGoods(field.own) && isGoods(field.named) && field.isMostly(TRAIT.grown) !== field.isMostly(TRAIT.ownGrown);

/** An existing record gets the name of another existing record, as in merging and packing. */
export const ADDITION: Situation = {
  rules: [
    {
      rule: 'poured_out',
      meaning: 'wentInto',
      reason: 'packed',
      applies: (field) => field.isMostly(TRAIT.ownReduced) && (facts.isOfOwnKind(field) || !isAccount(field.own)),
    },
    { rule: 'not_read', meaning: 'undecided', reason: 'unread', applies: (field) => !field.isMostly(TOUCHED) },
    {
      rule: 'poured_out',
      meaning: 'wentInto',
      reason: 'packed',
      applies: (field) => isPouring(field) && field.isMostly(TRAIT.grown),
    },
    { rule: 'poured_in', meaning: 'madeFrom', reason: 'packed', applies: isPouring },
    {
      rule: 'repeated_link',
      meaning: 'reference',
      reason: 'history',
      applies: (field) => field.isMostly(TRAIT.listed) && field.isMostly(TRAIT.younger) && facts.isMirrored(field),
    },
    {
      rule: 'listed_content',
      meaning: 'madeFrom',
      reason: 'packed',
      applies: (field) =>
        field.isMostly(TRAIT.listed) &&
        !field.isMostly(TRAIT.grown | TRAIT.changeUnknown) &&
        (isGoods(field.named) || ((field.isMostly(WRITTEN) || !isGoods(field.own)) && facts.isExclusive(field))),
    },
    {
      rule: 'packed_item',
      meaning: 'wentInto',
      reason: 'packed',
      applies: (field) =>
        !field.isMostly(TRAIT.listed) &&
        ((field.isMostly(WRITTEN) && field.mirrors.some((other) => other.isMostly(TRAIT.listed))) ||
          (facts.isOfOwnKind(field)
            ? field.isMostly(TRAIT.grown)
            : facts.namesContainers(field) && !field.isMostly(TRAIT.marked))),
    },
  ],
  otherwise: { rule: 'looked_up', meaning: 'undecided' },
};

/** A new record names an earlier record that grows, as the record of a movement does. */
export const MOVEMENT: Situation = {
  rules: [
    {
      rule: 'movement_target',
      meaning: 'wentInto',
      reason: 'packed',
      applies: ({ own, named }) => isGoods(named) && !isGoods(own) && own.has(usesUp),
    },
  ],
  otherwise: { rule: 'input_or_payment', meaning: 'undecided' },
};

/** A new record names an earlier record of another kind, which is not used up. */
export const ORIGIN: Situation = {
  rules: [
    {
      rule: 'not_read',
      meaning: 'undecided',
      only: 'madeFrom',
      applies: (field) => !field.isMostly(TOUCHED) && hasLife(field.own),
    },
    // An activity that is recorded on its own can name outputs that exist already, so both directions are possible.
    { rule: 'not_read', meaning: 'undecided', applies: (field) => !field.isMostly(TOUCHED) },
    { rule: 'beside_inputs', meaning: 'undecided', only: 'madeFrom', applies: facts.isBesideInputs },
    {
      rule: 'marked_input',
      meaning: 'madeFrom',
      reason: 'changed',
      applies: (field) =>
        field.isMostly(TRAIT.marked) &&
        (facts.isOfProduct(field) || (facts.isExclusive(field) && field.own.total('withNumbers') > 0)),
    },
    {
      rule: 'read_goods',
      meaning: 'madeFrom',
      reason: 'read',
      applies: (field) => isGoods(field.named) && facts.isOfProduct(field),
    },
    {
      rule: 'own_input',
      meaning: 'madeFrom',
      reason: 'read',
      applies: (field) => {
        const hasOutputs = facts.hasOutputs(field);
        const isPart = field.uses === 1 && facts.namesManyRecords(field) && hasLife(field.own);
        // On a short ledger, a setting or a participant can be named by only one transaction too.
        const isVaried =
          field.isMostly(TRAIT.listed) || hasOutputs || hasLife(field.named) || facts.namesManyRecords(field);
        return (
          facts.isExclusive(field) &&
          (field.isPlural || hasOutputs || isPart) &&
          isVaried &&
          !field.isMostly(TRAIT.word)
        );
      },
    },
  ],
  otherwise: { rule: 'looked_up', meaning: 'undecided', only: 'madeFrom' },
};

import { memoised } from '#base/memoised.ts';
import type { Direction } from './answers.ts';
import type { Field, Kind } from './kindFacts.ts';
import { hasLife, isGoods, isOutput, isParty, namesFirstInput, usesUp } from './kindRoles.ts';
import { TOUCHED, TRAIT, WRITTEN } from './linkTraits.ts';
import * as LIMIT from './thresholds.ts';

// The questions that the rules of `fieldRules.ts` ask about a field. `own` is the kind that has the field, and `named` the kind it names.

export const isOfOwnKind = ({ own, named }: Field): boolean => own === named;

export const isExclusive = (field: Field): boolean => field.uses <= LIMIT.MAX_EXCLUSIVE_USES;

export const isOneToOne = (field: Field): boolean => field.count() <= field.count(TRAIT.first) * LIMIT.MAX_PAIRED_LINKS;

export const namesManyRecords = (field: Field): boolean => field.count(TRAIT.first) > LIMIT.FEW_RECORDS;

export const isUntouchedNumber = (field: Field): boolean => field.isMostly(TRAIT.number) && !field.isMostly(TOUCHED);

/** A field of IDs names one record with nearly every number. A version or a grade does that only by chance. */
export const mayBeAmount = (field: Field): boolean =>
  field.isMostly(TRAIT.number) &&
  (field.isMostly(TRAIT.tied) || field.linksOfPath <= (field.linksOfPath + field.times('amounts')) * LIMIT.NEARLY_ALL);

export const readsNumbers = (field: Field): boolean =>
  field.isMostly(TRAIT.number) && field.share(TRAIT.read) > LIMIT.NEARLY_ALL;

export const namesExisting = (field: Field): boolean => !field.isOutward && !isParty(field.named);

export const usesUpOwnKind = (field: Field): boolean => isOfOwnKind(field) && usesUp(field);

/** Whether the transactions read or wrote the existing records that it names. */
export const isChecked = (field: Field): boolean => field.share(TOUCHED, TRAIT.created) > LIMIT.CHECKED;

/** An optional remark such as "similar to" is neither a list nor in most records. */
export const isUsual = (field: Field): boolean =>
  field.isMostly(TRAIT.listed) ||
  field.count() >= Math.max(LIMIT.MIN_USUAL_LINKS, field.own.total('count') * LIMIT.MIN_USUAL_PER_RECORD);

const outputPaths = memoised<Kind, string[]>(({ fields }) => fields.filter(isOutput).map(({ path }) => path));

/** Whether its records name new records in another field, and are not goods themselves. */
export const hasOutputs = ({ own, path }: Field): boolean =>
  outputPaths(own).some((other) => other !== path) && !isGoods(own);

const inputPaths = memoised<Kind, string[]>(({ fields }) => fields.filter(namesFirstInput).map(({ path }) => path));

/** Whether its records name inputs in another field when they are created. */
export const hasInputsElsewhere = ({ own, path }: Field): boolean => inputPaths(own).some((other) => other !== path);

/** Whether its records may have been made from something, unlike a note about one record. */
export const isOfProduct = (field: Field): boolean => hasLife(field.own) || hasOutputs(field) || field.isPlural;

/** A key whose attributes name two records of goods connects them. One with a single such attribute only helps to find it. */
export function isRelation({ own, path }: Field): boolean {
  const parts = own.fields.filter((other) => other.path.startsWith('key.') && !isParty(other.named));
  return path.startsWith('key.') && new Set(parts.map((other) => other.path)).size > 1;
}

/** Whether the named records are of another kind, and say the same when they are created. Their field then decides. */
export const isMirrored = (field: Field): boolean =>
  !isOfOwnKind(field) &&
  field.mirrors.some(
    (other) =>
      other.path !== field.path &&
      !other.isMostly(TRAIT.later | TRAIT.created) &&
      other.isMostly(TOUCHED) &&
      other.count() >= field.count() &&
      !other.isMostly(TRAIT.entry),
  );

/** Whether several records name each named record, which is goods or is newer than they are. */
export function namesContainers(field: Field): boolean {
  // A participant may register late too, but then new records name others of its kind.
  const isNew =
    field.isMostly(TRAIT.younger) &&
    !field.isMostly(TRAIT.word) &&
    field.named.namedBy.every((other) => other.isMostly(TRAIT.later));
  return field.count() > field.count(TRAIT.first) && (isNew || isGoods(field.named));
}

/** Whether another field could be the one that records the descent of this field's kind. */
export function hasRival({ own, path }: Field): boolean {
  return [...own.fields, ...own.namedBy].some(
    (other) =>
      other.path !== path &&
      !isParty(other.named) &&
      !other.isMostly(TRAIT.entry | TRAIT.word) &&
      (other.isMostly(WRITTEN | TRAIT.listed) ||
        (other.named === own && (other.own === own || other.own.total('withNumbers') > 0))),
  );
}

/** How well the transactions show that a field names inputs. */
const EVIDENCE = { none: 0, read: 1, usedUp: 2 } as const;

function evidenceOf(field: Field): number {
  const isRead = !field.isMostly(TRAIT.created) && field.isMostly(TOUCHED);
  return usesUp(field) ? EVIDENCE.usedUp : isRead ? EVIDENCE.read : EVIDENCE.none;
}

const bestEvidenceOfGoods = memoised<Kind, number>(({ fields }) =>
  Math.max(EVIDENCE.none, ...fields.filter(({ named }) => isGoods(named)).map(evidenceOf)),
);

/** Whether it names no goods, while another field names goods with better evidence. */
export const isBesideInputs = (field: Field): boolean =>
  !isGoods(field.named) && bestEvidenceOfGoods(field.own) > evidenceOf(field);

/**
 * Whether any link would make a record descend from an input that did not exist before, as from a later entry of its own log. Records that
 * are created together can be made from each other.
 */
export function runsAgainstTime(field: Field, meaning: Direction): boolean {
  const isNewInput =
    meaning === 'madeFrom'
      ? field.count(TRAIT.created) > field.count(TRAIT.created, TRAIT.later)
      : field.count(undefined, TRAIT.later | TRAIT.created | TRAIT.early) > 0;
  return isNewInput || (meaning === 'madeFrom' && field.count(TRAIT.premature) > 0);
}

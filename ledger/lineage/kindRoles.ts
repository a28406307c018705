import { memoised } from '#base/memoised.ts';
import type { Field, Kind } from './kindFacts.ts';
import { TOUCHED, TRAIT, WRITTEN } from './linkTraits.ts';
import { MAX_UNSHARED_USES, MOST, REDUCTIONS_PER_REFILL, WRITES_PER_SIGNER } from './thresholds.ts';

/** A field that is set when its record is created, and later names another record instead, as an owner does. */
export function isOwnerLike(field: Field): boolean {
  // A merge can replace the name of an input too, and an amount changes all the time. If the named records were not touched, nothing
  // rules out either.
  const doubtful =
    TRAIT.deleted |
    (field.isConsuming ? TRAIT.ownGrown : 0) |
    (field.isMostly(TOUCHED) ? 0 : TRAIT.number | TRAIT.ownGrown);
  return (
    field.count(TRAIT.replaced, doubtful) > 0 &&
    field.share(TRAIT.later) < 1 &&
    !field.own.fields.some(({ path, named }) => path === field.path && named === field.own) &&
    !field.isMostly(TRAIT.listed | TRAIT.younger | TRAIT.marked | TRAIT.deleted)
  );
}

/** Participants and their wallets: records that sign transactions or own other records. */
export const isParty = memoised<Kind, boolean>((kind) => {
  const isMade = kind.fields.some(
    (field) => field.isConsuming && (field.named === kind || !field.isMostly(TRAIT.later)),
  );
  const signs =
    kind.total('ofSigner') >= kind.total('count') * MOST || kind.namedBy.some((field) => field.isMostly(TRAIT.signer));
  return !isMade && (signs || kind.namedBy.some(isOwnerLike));
});

/** Records whose amount goes up and down, and which are neither made from anything nor used up. They may be wallets, or tanks. */
export const isAccount = memoised<Kind, boolean>((kind) => {
  const grown = kind.counts('grown');
  const isRefilled = [...kind.counts('reduced')].some(
    ([path, times]) => (grown.get(path) ?? 0) * REDUCTIONS_PER_REFILL >= times,
  );
  const isMade = kind.fields.some((field) => field.isConsuming);
  return isRefilled && !isMade && !kind.namedBy.some((field) => field.count(TRAIT.deleted) > 0);
});

const namesSerials = (field: Field): boolean => field.count(undefined, TRAIT.word) > 0;
const isSureInput = (field: Field): boolean =>
  field.named === field.own || field.isMostly(TRAIT.deleted | TRAIT.balanced);

/** A record that is reduced by an amount of which the new record says nothing, and that has a name or is always there, may pay a fee. */
function mayPayFee(field: Field): boolean {
  const { own, named } = field;
  const isPermanent = own !== named && !named.has(namesSerials) && named.total('deleted') === 0;
  const hasOtherInputs = own.has(isSureInput);
  return (
    isPermanent &&
    !field.isMostly(TRAIT.balanced) &&
    (field.isMostly(TRAIT.word) || (field.uses > MAX_UNSHARED_USES && hasOtherInputs && !field.isMostly(TRAIT.listed)))
  );
}

export const usesUp = memoised<Field, boolean>(
  (field) => field.isConsuming && !isParty(field.named) && !isAccount(field.named) && !mayPayFee(field),
);

const isUsedUp = memoised<Kind, boolean>((kind) => kind.namedBy.some(usesUp));

/** The field that most likely names the holder: it names participants or signers, and it changes if any such field does. */
export const likelyHolder = memoised<Kind, string | null>((kind) => {
  const [signed, changed] = [kind.counts('signed'), kind.counts('changed')];
  const writes = (path: string) => kind.total('count') + (changed.get(path) ?? 0);
  const candidates = new Set([
    ...kind.fields.filter((field) => isParty(field.named) && !field.isMostly(TRAIT.listed)).map(({ path }) => path),
    ...[...signed].filter(([path, times]) => times * WRITES_PER_SIGNER >= writes(path)).map(([path]) => path),
  ]);
  // A field that is rewritten with every change says who made the change.
  const changing = [...candidates]
    .filter((path) => changed.has(path))
    .toSorted((a, b) => (signed.get(a) ?? 0) / writes(a) - (signed.get(b) ?? 0) / writes(b));
  return changing[0] ?? (candidates.size === 1 ? [...candidates][0]! : null);
});

export const changesHands = (kind: Kind): boolean => kind.counts('changed').has(likelyHolder(kind) ?? '');

/** Records that are made from others, used up, or passed on. */
export const isGoods = memoised<Kind, boolean>(
  (kind) =>
    !isParty(kind) &&
    (isUsedUp(kind) ||
      kind.fields.some((field) => field.named === kind && field.isMostly(TOUCHED)) ||
      kind.namedBy.some((field) => isOutput(field) && hasInputBefore(field)) ||
      changesHands(kind)),
);

/** A new record names another that is new too. An output is always written, unlike a setting that was created with its first user. */
export const isOutput = (field: Field): boolean =>
  field.own !== field.named &&
  field.isOutward &&
  !isParty(field.named) &&
  !field.isMostly(TRAIT.word) &&
  field.count(undefined, WRITTEN | TRAIT.early) === 0;

/** A record names an existing record of another kind, which the transaction used. */
export const namesInput = (field: Field): boolean =>
  field.own !== field.named &&
  !isParty(field.named) &&
  !field.isOutward &&
  !field.isMostly(TRAIT.word) &&
  field.isMostly(TOUCHED) &&
  !isUsedUp(field.own);

/** Only an input that a record names from the start can have gone into an output that was created with that record. */
export const namesFirstInput = (field: Field): boolean => namesInput(field) && !field.isMostly(TRAIT.later);

const hasInputBefore = (output: Field): boolean =>
  output.own.has(output.isMostly(TRAIT.later) ? namesInput : namesFirstInput);

/** Whether anything happens to its records after their creation. Notes, receipts and entries of a log stay as they are. */
export const hasLife = (kind: Kind): boolean => isGoods(kind) || kind.total('rewritten') > 0;

import { compareText } from '#base/compareText.ts';
import { memoised } from '#base/memoised.ts';
import type { LinkingField, Meaning } from './answers.ts';
import { runsAgainstTime } from './fieldFacts.ts';
import { type Judgement, judgeField, judgement } from './judgeField.ts';
import { type Field, type Kind, kindsOf } from './kindFacts.ts';
import { changesHands, hasLife, isGoods } from './kindRoles.ts';
import type { LineageFields } from './lineageFields.ts';
import { TOUCHED, TRAIT } from './linkTraits.ts';
import type { Statistics } from './statistics.ts';
import { MAX_PRODUCT_LINKS } from './thresholds.ts';
import { isUnnamed } from './unnamedLinks.ts';

export interface JudgedField extends Judgement {
  readonly id: string;
  readonly field: Field;
}

/** A list of fields in a query is separated by commas. */
const withoutCommas = (text: string): string => text.replaceAll(',', ';');

const fieldsByPath = memoised(({ fields }: Kind) => Map.groupBy(fields, ({ path }) => path));

/** A field's ID names the named kind only if the field names several kinds. */
function namesOf({ own, path, named }: Field): { readonly id: string; readonly all: readonly string[] } {
  const [full, short] = [`${own.name}:${path}>${named.name}`, `${own.name}:${path}`].map(withoutCommas) as [
    string,
    string,
  ];
  const hasSeveral = isUnnamed(path) || fieldsByPath(own).get(path)!.length > 1;
  return { id: hasSeveral ? full : short, all: [full, short, withoutCommas(path)] };
}

/** The most specific name decides. */
function chosen(field: Field, choice: LineageFields): Judgement | undefined {
  for (const name of namesOf(field).all) {
    const part = (['references', 'madeFrom', 'wentInto'] as const).find((one) => choice[one]?.includes(name));
    if (part !== undefined) {
      return judgement(field, {
        rule: 'chosen',
        meaning: part === 'references' ? 'reference' : part,
        reason: 'chosen',
      });
    }
  }
  return undefined;
}

/** Nearly every transaction makes links without names, so they are no reason to doubt a list. */
const UNNAMED: Judgement = { rule: 'no_name', meaning: 'undecided', reason: 'only_read', possible: [] };
const STEP_HISTORY: Judgement = { rule: 'repeated_link', meaning: 'reference', reason: 'history', possible: [] };

const order = ({ meaning }: LinkingField): number => ['undecided', 'reference'].indexOf(meaning);

/** What the fields of a chaincode mean, by FTL's judgement and a user's choice, and which kinds of records are steps. */
export class LineageModel {
  readonly statistics: Statistics;
  /** By variant. */
  readonly kinds: readonly Kind[];
  readonly #judgements = new Map<Field, Judgement>();
  readonly #steps = new Set<Kind>();
  /** By the position in the statistics. A field whose numbers equal IDs by chance is missing. */
  readonly fields = new Map<number, JudgedField>();

  constructor(statistics: Statistics, choice: LineageFields, lacksTransactions = false) {
    this.statistics = statistics;
    this.kinds = kindsOf(statistics, lacksTransactions);
    const kinds = [...new Set(this.kinds)];
    const fields = kinds.flatMap((kind) => kind.fields);
    fields.forEach((field) => this.#judgements.set(field, chosen(field, choice) ?? judgeField(field)));
    kinds.forEach((kind) => fieldsByPath(kind).forEach((alike) => this.#harmonise(alike)));
    kinds.filter((kind) => this.#hasInputsAndOutputs(kind)).forEach((kind) => this.#steps.add(kind));
    kinds.filter((kind) => this.#isListedWithSteps(kind)).forEach((kind) => this.#steps.add(kind));
    for (const field of fields) {
      const judged = { ...this.#finalJudgement(field), id: namesOf(field).id, field };
      field.numbers.forEach((number) => this.fields.set(number, judged));
    }
    for (const field of kinds.flatMap(({ unnamed }) => unnamed)) {
      const judged = { ...(chosen(field, choice) ?? UNNAMED), id: namesOf(field).id, field };
      field.numbers.forEach((number) => this.fields.set(number, judged));
    }
  }

  isStep(variant: number): boolean {
    return this.#steps.has(this.kinds[variant]!);
  }

  /** Descent comes first. Links without names are listed only if a user chose their meaning. */
  linkingFields(): LinkingField[] {
    const listed = this.fields.values().filter(({ field, reason }) => reason === 'chosen' || !isUnnamed(field.path));
    return Array.from(new Set(listed), ({ id, field, meaning, reason, rule }) => ({
      id,
      kind: field.own.name,
      path: field.path,
      namedKinds: [field.named.name],
      count: field.total,
      meaning,
      reason,
      rule,
    })).toSorted((a, b) => order(a) - order(b) || compareText(a.id, b.id));
  }

  /** The names of a choice that fit no field, such as a misspelt one. */
  unknownNames(choice: LineageFields): string[] {
    const known = new Set(this.fields.values().flatMap(({ field }) => namesOf(field).all));
    return [choice.madeFrom, choice.wentInto, choice.references].flatMap((names = []) =>
      names.filter((name) => !known.has(name)),
    );
  }

  /** The last two rules, which need to know the steps. */
  #finalJudgement(field: Field): Judgement {
    const own = this.#judgements.get(field)!;
    const { meaning, rule } = own;
    if (rule === 'chosen') {
      return own;
    }
    // A step names its goods itself, so goods that name their steps add nothing.
    if (this.#steps.has(field.named) && field.mirrors.length > 0) {
      return STEP_HISTORY;
    }
    // A step is not an input itself, so a new step can add to old goods.
    const isFollowed = meaning === 'madeFrom' || (meaning === 'wentInto' && !this.#steps.has(field.own));
    return isFollowed && runsAgainstTime(field, meaning)
      ? judgement(field, { rule: 'against_time', meaning: 'undecided' })
      : own;
  }

  /** A field means the same for all kinds of goods that it names. New records show its direction best. */
  #harmonise(fields: readonly Field[]): void {
    const open = fields.filter((field) => {
      const { meaning, reason } = this.#judgements.get(field)!;
      return (
        meaning !== 'reference' && reason !== 'chosen' && !field.isMostly(TRAIT.tied) && !field.path.endsWith('**')
      );
    });
    const descent = open.filter((field) => this.#judgements.get(field)!.meaning !== 'undecided');
    const leader = descent.find(({ isOutward }) => isOutward) ?? descent.toSorted((a, b) => b.count() - a.count())[0];
    const leading = leader && this.#judgements.get(leader)!;
    for (const field of open) {
      if (leading !== undefined && this.#judgements.get(field)!.meaning !== leading.meaning) {
        this.#judgements.set(field, { ...leading, rule: 'same_field' });
      }
    }
  }

  #meaning(kind: Kind, meaning: Meaning): Field[] {
    return kind.fields.filter((field) => this.#judgements.get(field)!.meaning === meaning);
  }

  /** An activity connects goods, and is not itself used or passed on. */
  #hasInputsAndOutputs(kind: Kind): boolean {
    const possible = this.#meaning(kind, 'undecided').filter(
      (field) => !field.isOutward && field.named !== kind && field.isMostly(TRAIT.listed),
    );
    const inputs = [...this.#meaning(kind, 'madeFrom'), ...possible].map(({ named }) => named);
    const isUsed = (field: Field) =>
      this.#judgements.get(field)!.meaning === 'madeFrom' && !field.isMostly(TRAIT.created) && field.isMostly(TOUCHED);
    const isProduct = (field: Field) => {
      const isOwn = !field.isMostly(TRAIT.later) && field.count() <= field.count(TRAIT.first) * MAX_PRODUCT_LINKS;
      const isChosen = this.#judgements.get(field)!.reason === 'chosen';
      const { named } = field;
      const isPaper = !hasLife(named) && named.total('withNumbers') === 0 && !field.isMostly(TRAIT.listed);
      return inputs.includes(named) || (isOwn && (isChosen || !isPaper));
    };
    return (
      inputs.length > 0 &&
      !inputs.includes(kind) &&
      this.#meaning(kind, 'wentInto').some(isProduct) &&
      !kind.namedBy.some(isUsed) &&
      !changesHands(kind)
    );
  }

  /** A registration has no input, and a shipment no output. Goods show that they are steps by listing them beside other steps. */
  #isListedWithSteps(kind: Kind): boolean {
    const listsSteps = ({ own, path }: Field) =>
      own.fields.some((other) => other.path === path && this.#steps.has(other.named));
    return !isGoods(kind) && kind.namedBy.some((field) => field.isMostly(TRAIT.created) && listsSteps(field));
  }
}

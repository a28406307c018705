import type { LineageAnswer, Link, Relative } from './askLineage.ts';
import type { Dates } from './model/dates.ts';
import { type Direction, DIRECTIONS, TrueDescent, type TrueLink } from './model/descent.ts';
import type { Evidence } from './model/evidence.ts';
import { omissionRoles } from './model/omissions.ts';
import { line, type LineageSubject, type Question, shownKey } from './model/question.ts';
import { type Fault, faultIf, needlessOmission, type Verdict } from './verdict.ts';

/**
 * Holds a record's lineage to the rules. FTL never shows a false ancestor or descendant. It misses a true one only if it says that a field
 * is undecided, or names an omission that applies. With the true fields chosen, only an omission excuses a difference.
 */
export function judgeLineage(
  evidence: Evidence,
  dates: Dates,
  question: Question<LineageSubject>,
  answer: LineageAnswer,
  count: (name: string) => void,
): Verdict {
  const roles = omissionRoles(evidence, dates, question, dates.trueRange({}));
  const named = [answer.omissions, answer.recall.omissions];
  const isExcused = named.every((kinds) => kinds.some((one) => roles[one] === 'excuses'));
  const judged = new JudgedLineage(evidence, question, answer);
  const fault =
    needlessOmission(roles, named.flat()) ??
    judged.falsehood(isExcused) ??
    (isExcused ? null : judged.silentDifference());
  if (fault !== null || isExcused) {
    return fault ?? 'excused';
  }
  judged.countOwnLinks(count);
  return judged.verdict();
}

class JudgedLineage {
  readonly #evidence: Evidence;
  readonly #question: Question<LineageSubject>;
  readonly #answer: LineageAnswer;
  readonly #truth: TrueDescent;
  readonly #key: string;

  constructor(evidence: Evidence, question: Question<LineageSubject>, answer: LineageAnswer) {
    [this.#evidence, this.#question, this.#answer] = [evidence, question, answer];
    this.#truth = new TrueDescent(evidence.blocks, question.application);
    this.#key = shownKey(question.key);
  }

  /** @param isExcused whether evidence is missing, so that FTL cannot know when a link was made */
  falsehood(isExcused: boolean): Fault | null {
    const { madeFrom, wentInto, recall, links } = this.#answer;
    const truth = this.#truth;
    const possible = isExcused ? truth.linksWithActivities() : truth.links;
    const strangers = (items: readonly Relative[], direction: Direction, passes: number) => {
      const relatives = truth.relatives(this.#key, direction, passes, possible);
      return items.filter(({ key }) => !relatives.has(key)).map(({ key }) => `${direction} ${key}`);
    };
    const allStrangers = (passes: number) => [
      ...strangers(madeFrom, 'madeFrom', passes),
      ...strangers([...wentInto, ...recall.items], 'wentInto', passes),
    ];
    const isShown = ({ txId }: Link) =>
      truth.transactions.some((one) => one.id === txId && this.#evidence.isReadable(one));
    const isTrue = ({ from, to }: Link) => truth.relatives(from, 'wentInto', truth.links.length, possible).has(to);
    return (
      faultIf('A link is false', links.filter((one) => !isTrue(one)).map(linkLine)) ??
      faultIf('A record is shown as a relative, and is none', allStrangers(truth.links.length)) ??
      faultIf(
        'A link names a transaction that is invalid or hidden',
        links.filter((one) => !isShown(one)).map(linkLine),
      ) ??
      (isExcused ? null : faultIf('A path runs against the order of time', allStrangers(1)))
    );
  }

  silentDifference(): Fault | null {
    const { madeFrom, wentInto, recall, links } = this.#answer;
    const truth = this.#truth;
    const items = [...madeFrom, ...wentInto, ...recall.items];
    return (
      faultIf('A relative is missing, and nothing says so', [
        ...DIRECTIONS.flatMap((one) => (this.#isUndecided(this.#answer, one) ? [] : this.#missing(one))),
        ...(this.#isUndecided(recall, 'wentInto') ? [] : this.#unrecalled().map((key) => `recall ${key}`)),
      ]) ??
      faultIf(
        'A depth is wrong',
        DIRECTIONS.flatMap((one) => this.#wrongDepths(one)),
      ) ??
      faultIf('A record is wrongly said to exist or to be deleted', [
        ...items.filter(({ key, exists }) => exists !== truth.exists(key)).map(({ key }) => key),
        ...recall.items.filter(({ exists }) => !exists).map(({ key }) => `recall ${key}`),
      ]) ??
      faultIf(
        'A holder is wrong',
        items.filter((one) => !this.#hasTrueHolder(one)).map(({ key, holder }) => line(key, holder)),
      ) ??
      faultIf(
        "A link's transaction or read is wrong",
        links.filter((one) => !this.#hasTrueEvidence(one)).map(linkLine),
      ) ??
      faultIf("A link's quantity is wrong", links.filter((one) => !this.#hasTrueQuantity(one)).map(linkLine))
    );
  }

  verdict(): Verdict {
    if (DIRECTIONS.some((direction) => this.#missing(direction).length > 0)) {
      return 'undecided';
    }
    return this.#answer.links.length > 0 ? 'exact' : 'empty';
  }

  /** Counts the record's true direct inputs, and those that FTL follows by itself. */
  countOwnLinks(count: (name: string) => void): void {
    const { shape, fate } = this.#question.application.design!;
    for (const { parent, child } of this.#question.isChosen ? [] : this.#truth.links) {
      if (child === this.#key) {
        const result = this.#answer.madeFrom.some(({ key }) => key === parent) ? 'followed' : 'undecided';
        [`links ${result}`, `links of shape ${shape} ${result}`, `links of inputs ${fate} ${result}`].forEach(count);
      }
    }
  }

  /** Only doubt about a field that really records descent explains a missing relative. */
  #isUndecided({ undecided }: Pick<LineageAnswer, 'undecided'>, direction: Direction): boolean {
    return undecided.some((one) => one.direction === direction && this.#isLeftToUser(one.field));
  }

  #isLeftToUser(undecidedField: string): boolean {
    const { links, outputs } = this.#question.application.design!.fields;
    const path = undecidedField.split(':').at(-1)!;
    return !this.#question.isChosen && [links, outputs].some((name) => path.startsWith(name));
  }

  #wrongDepths(direction: Direction): string[] {
    const truth = this.#truth;
    const items = this.#isUndecided(this.#answer, direction) ? [] : this.#answer[direction];
    const least = truth.relatives(this.#key, direction);
    // A depth counts followed links. An undecided field may be a shorter way to a record that is listed anyway.
    const mayLackLinks = this.#answer.undecidedFields.some((field) => this.#isLeftToUser(field));
    const isFollowed = ({ parent, child }: TrueLink) =>
      !mayLackLinks || this.#answer.links.some(({ from, to }) => from === parent && to === child);
    const most = (key: string) =>
      truth.relatives(this.#key, direction, 1, truth.provablyDirectLinks().filter(isFollowed)).get(key) ?? Infinity;
    return items
      .filter(({ key, depth }) => depth < least.get(key)! || (depth > least.get(key)! && depth > most(key)))
      .map(({ key, depth }) => `${direction} ${key}: ${depth}, not ${least.get(key)}`);
  }

  #missing(direction: Direction): string[] {
    const listed = new Set(this.#answer[direction].map(({ key }) => key));
    return [...this.#truth.relatives(this.#key, direction).keys()].filter((key) => !listed.has(key));
  }

  #unrecalled(): string[] {
    const listed = new Set(this.#answer.recall.items.map(({ key }) => key));
    return [...this.#truth.relatives(this.#key, 'wentInto').keys()].filter(
      (key) => this.#truth.exists(key) && !listed.has(key),
    );
  }

  /** A holder may be unknown unless its field was chosen and is readable. */
  #hasTrueHolder({ key, exists, holder }: Relative): boolean {
    const isKnowable =
      this.#question.isChosen && this.#evidence.scenario.mask !== this.#question.application.design!.fields.holder;
    return !exists || holder === this.#truth.holderOf(key) || (holder === null && !isKnowable);
  }

  #madeBy({ from, to, txId }: Link) {
    return this.#truth.links.find(
      ({ parent, child, transaction }) => parent === from && child === to && transaction.id === txId,
    );
  }

  #hasTrueEvidence(link: Link): boolean {
    const made = this.#madeBy(link);
    const reads = [...(made?.transaction.readSet ?? [])].flatMap(([key, version]) =>
      version === null ? [] : shownKey(key),
    );
    return made !== undefined && link.step === made.activity && link.isRead === reads.includes(link.named);
  }

  /** A quantity may be unknown unless the value states it. An activity states how much of an input went into all its outputs. */
  #hasTrueQuantity(link: Link): boolean {
    const { quantity, activity, parent } = this.#madeBy(link)!;
    const { shape, fields } = this.#question.application.design!;
    const outputs = this.#truth.links.filter(
      (one) => activity !== null && one.activity === activity && one.parent === parent,
    );
    const isStated =
      ['objects', 'members', 'activity'].includes(shape) && this.#evidence.scenario.mask !== fields.quantity;
    return link.quantity === null ? !isStated : Number(link.quantity) === quantity * Math.max(1, outputs.length);
  }
}

const linkLine = ({ from, to, step, txId, isRead, quantity }: Link): string =>
  line(`${from} went into ${to}`, step, txId.slice(0, 8), isRead, quantity);

import type { Value } from '../../reference/generator/application.ts';
import type { TrueTransaction } from '../../reference/generator/trueLedger.ts';
import type { Evidence } from '../../reference/model/evidence.ts';
import { Past, type Related, type Write } from './past.ts';
import * as values from './values.ts';

// "What is counted" of docs/reference/habits.md. Nothing in this folder imports from the product's counting.

export interface Subject {
  readonly type: string;
  readonly call?: string | undefined;
  readonly group?: string | undefined;
  readonly relation?: string | undefined;
  /** Such as `after.price`. */
  readonly operands?: readonly string[] | undefined;
  readonly compares?: string | undefined;
  readonly step?: string | undefined;
}

export const subjectName = ({ type, call, group, relation, operands = [], compares, step }: Subject): string =>
  [type, call, group, relation, ...operands, compares, step].filter((part) => part !== undefined).join(' | ');

export interface Case extends Subject {
  readonly outcome: string;
  readonly transaction: TrueTransaction;
  /** For `status` and `transition`: the group and the field whose words these are. */
  readonly wordsOf?: string;
  /** For `missing` of a related record: its group. */
  readonly stepsOf?: string;
}

type Finding = Omit<Case, 'transaction'>;
type Operand = readonly [name: string, text: string];

const TOTAL: Finding = { type: 'total', outcome: '' };
const NONE: values.Fields = new Map();
const operandsOf = (of: string, fields: Iterable<Operand>): Operand[] =>
  Array.from(fields, ([path, text]) => [`${of}.${path}`, text]);
const ofType = (type: string, operands: Iterable<Operand>) =>
  [...operands].filter(([, text]) => values.typeOf(text) === type);
const functionsIn = (writes: readonly Write[]) =>
  JSON.stringify([...new Set(writes.map(({ transaction }) => transaction.function))].toSorted());

const isItself = ([a]: Operand, [b]: Operand) => a.slice('before'.length) === b.slice('after'.length);
const withAll = <T, More>(all: readonly T[], more: More): (T & More)[] => all.map((one) => ({ ...one, ...more }));

function pairs(
  lefts: readonly Operand[],
  rights: readonly Operand[],
  isWanted = (_a: Operand, _b: Operand) => true,
): Finding[] {
  return lefts.flatMap((left) =>
    rights.flatMap((right) => {
      const outcome = isWanted(left, right) ? values.compared(left[1], right[1]) : null;
      return outcome === null
        ? []
        : { type: 'pair', operands: [left[0], right[0]], compares: values.typeOf(left[1]), outcome };
    }),
  );
}

/** Finds the cases of one transaction. */
class Examination {
  readonly #past: Past;
  readonly #transaction: TrueTransaction;
  readonly #mask: string | null;
  readonly #day: Operand[];

  constructor(past: Past, transaction: TrueTransaction, mask: string | null) {
    this.#past = past;
    this.#transaction = transaction;
    this.#mask = mask;
    this.#day = [['time.', new Date(transaction.stated).toISOString().slice(0, 10)]];
  }

  #fields(value: Value | null | undefined): values.Fields {
    return value == null ? NONE : values.plainFields(value, this.#mask);
  }

  #signers(operands: readonly Operand[]): Finding[] {
    return ofType('text', operands).map(([name, text]) => ({
      type: 'signer',
      operands: [name],
      outcome: values.namesSigner(text, this.#transaction.signer) ? 'yes' : 'no',
    }));
  }

  #statuses(of: string, group: string, fields: values.Fields): Finding[] {
    return Array.from(fields, ([path, text]) => ({
      type: 'status',
      operands: [`${of}.${path}`],
      outcome: values.wordOf(text),
      wordsOf: `${group} ${path}`,
    }));
  }

  /** The cases that a record and an event have in common. */
  ofValue(value: Value | null, before: Value | null | undefined): Finding[] {
    const [fields, earlier] = [this.#fields(value), this.#fields(before)];
    const after = operandsOf('after', fields);
    const newTexts = [...fields].filter(([path, text]) => before !== undefined && earlier.get(path) !== text);
    return [
      TOTAL,
      ...this.#signers(operandsOf('after', newTexts)),
      ...pairs(after, after, ([a], [b]) => a < b),
      ...pairs(after, this.#day),
    ];
  }

  ofWrite(write: Write): Finding[] {
    const group = values.groupOf(write.chaincode, write.key);
    const [after, before] = [this.#fields(write.after), this.#fields(write.before)];
    const changes = [...before].filter(([path, text]) => after.has(path) && after.get(path) !== text);
    const [changed, written] = [operandsOf('before', changes), operandsOf('after', after)];
    const related = this.#past.relatedTo(write, ofType('text', write.after === null ? before : after));
    const findings = [
      ...this.ofValue(write.after, write.before),
      ...this.#signers(operandsOf('before', before)),
      ...this.#statuses('before', group, before),
      ...changes.map(([path, text]) => {
        const words = [text, after.get(path)!].map(values.wordOf);
        const outcome = words.includes('*') ? '*' : JSON.stringify(words);
        return { type: 'transition', operands: [path], outcome, wordsOf: `${group} ${path}` };
      }),
      ...pairs(changed, written, (a, b) => !isItself(a, b) || values.typeOf(a[1]) !== 'text'),
      ...this.#effect(write),
      ...this.#steps(write),
      ...related.flatMap((record) =>
        withAll(this.#ofRelated(record, written.concat(changed)), { relation: record.relation }),
      ),
    ];
    return withAll(findings, { group });
  }

  #effect(write: Write): Finding[] {
    const { before, after } = write;
    if (before === undefined || (before === null && after === null)) {
      return [];
    }
    const ofNew = this.#past.writesTo(write).length > 0 ? 'recreated' : 'created';
    return [{ type: 'effect', outcome: after === null ? 'deleted' : before === null ? ofNew : 'changed' }];
  }

  #steps(write: Write): Finding[] {
    const [past, now] = [this.#past, this.#transaction];
    const findings: Finding[] = [];
    const history = past.historyOf(write, now);
    if (write.before != null && history?.every(({ after }) => after !== null)) {
      const isAgain = history.some(({ transaction }) => transaction.function === now.function);
      findings.push({ type: 'repeat', outcome: isAgain ? 'again' : 'first' });
    }
    const histories = past.caseOf(write.key).map((key) => past.historyOf(key, now));
    if (histories.length < 6 && histories.every((one) => one !== null) && past.isCompleteBefore(now)) {
      findings.push({ type: 'missing', outcome: functionsIn(histories.flat()) });
    }
    return findings;
  }

  #ofRelated(record: Related, own: readonly Operand[]): Finding[] {
    const fields = this.#fields(record.value);
    const theirs = operandsOf('related', fields);
    const history = record.by === 'id' ? null : this.#past.historyOf(record, this.#transaction);
    return [
      ...this.#signers(theirs),
      ...this.#statuses('related', record.group, fields),
      ...pairs(own, theirs),
      ...pairs(theirs, this.#day),
      ...(history === null ? [] : [{ type: 'missing', outcome: functionsIn(history), stepsOf: record.group }]),
    ];
  }

  sums(group: string, writes: readonly Write[]): Finding[] {
    const versions = writes.flatMap(({ before, after }) => [before, after]);
    const paths = new Set(versions.flatMap((one) => ofType('number', this.#fields(one)).map(([path]) => path)));
    return [...paths].flatMap((path) => {
      const numberIn = (value: Write['before']) => {
        const text = value === null ? '0' : this.#fields(value).get(path);
        return text !== undefined && values.typeOf(text) === 'number' ? Number(text) : NaN;
      };
      const differences = writes.map(({ before, after }) => numberIn(after) - numberIn(before));
      const total = differences.reduce((all, one) => all + one, 0);
      if (Number.isNaN(total) || differences.every((one) => one === 0)) {
        return [];
      }
      const unkept = writes.every(({ before }) => before === null) ? 'issued' : 'changed';
      return { type: 'sum', group, operands: [`after.${path}`], outcome: Math.abs(total) < 1e-6 ? 'kept' : unkept };
    });
  }

  /** @param holders the first key that had each identifier, or null if an event had it first */
  identifiers(group: string, value: Value | null, write: Write | null, holders: Map<string, string | null>): Finding[] {
    const namesIn = (one: Value | null | undefined) =>
      (one == null ? [] : values.allFields(one, this.#mask))
        .filter(
          ({ text }) => values.isIdentifier(text) && !(write && [write.key, values.idOf(write.key)].includes(text)),
        )
        .slice(0, 32)
        .map(({ path, text }) => JSON.stringify([group, path, text]));
    const kept = namesIn(write && this.#past.writesTo(write).at(-1)?.after);
    return [...new Set(namesIn(value))]
      .filter((name) => (!kept.includes(name) && holders.get(name) !== write?.key) || write === null)
      .map((name) => {
        const outcome = holders.has(name) ? 'again' : 'first';
        holders.set(name, holders.has(name) ? holders.get(name)! : (write?.key ?? null));
        return { type: 'unique', group, operands: [`after.${(JSON.parse(name) as string[])[1]}`], outcome };
      });
  }
}

function isKnownValid(evidence: Evidence, transaction: TrueTransaction): boolean {
  const block = evidence.blockOf(transaction);
  return transaction.isValid && evidence.hasBlock(block) && evidence.hasCodes(block) && evidence.isVisible(transaction);
}

export const examinedIn = (evidence: Evidence): TrueTransaction[] =>
  evidence.blocks.flatMap(({ transactions }) => transactions.filter((one) => isKnownValid(evidence, one)));

/** Every case of the ledger that the account can know, in the order of the ledger. */
export function casesOf(evidence: Evidence): Case[] {
  const [past, holders] = [new Past(evidence), new Map<string, string | null>()];
  return examinedIn(evidence).flatMap((transaction) => {
    const { application, event, signer } = transaction;
    const call = `${application.name}.${transaction.function}`;
    if (!evidence.hasContents(transaction)) {
      return { type: 'caller', outcome: signer.msp, call, transaction };
    }
    const examination = new Examination(past, transaction, evidence.scenario.mask);
    const all = past.writesOf(transaction);
    const writes = all.slice(0, 20);
    const groups = Map.groupBy(writes, ({ chaincode, key }) => values.groupOf(chaincode, key));
    const ofEvent = event && values.groupName(application.name, event.name, -1);
    const ofCall: Finding[] = [
      { type: 'caller', outcome: signer.msp },
      ...writes.flatMap((write) => examination.ofWrite(write)),
      ...(all.length > writes.length ? [] : [...groups].flatMap(([group, own]) => examination.sums(group, own))),
      ...(event ? withAll(examination.ofValue(event.payload, null), { group: ofEvent }) : []),
    ];
    const ofAllCalls = [
      ...ofCall.filter(({ type }) => type === 'effect' || type === 'sum' || type === 'total'),
      ...[...groups].flatMap(([group, own]) =>
        own.flatMap((one) => examination.identifiers(group, one.after, one, holders)),
      ),
      ...(event ? examination.identifiers(ofEvent!, event.payload, null, holders) : []),
    ];
    past.add(all);
    return withAll(ofAllCalls.concat(withAll(ofCall, { call })), { transaction });
  });
}

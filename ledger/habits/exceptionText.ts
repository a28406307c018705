import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { formatDecimal, isNegative, negate } from '../tables/decimal.ts';
import type { HabitSubject, HabitTransaction, Operand } from './answers.ts';
import { organizationOf } from './caseObserver.ts';
import { functionWords, keyWords, operandWords, valueWords } from './habitWords.ts';
import { stepsIn } from './readings.ts';
import { textOf } from './recordFields.ts';
import type { Evidence } from './tally.ts';
import type { Origin } from './valueOrigins.ts';

// The sentence that says what happened in an exception.

const MAX_CHANGES = 4;

const TEXTS = defineTexts('habitException', {
  caller: ['This one was signed by {organization} ({name}).', '这一次由 {organization}（{name}）签名。'],
  ofRecord: [
    'Here, {signer} called {called} for {key}, and {fact}.',
    '这一次，{signer} 对 {key} 调用了 {called}，{fact}。',
  ],
  ofCall: ['Here, {signer} called {called}, and {fact}.', '这一次，{signer} 调用了 {called}，{fact}。'],
  unsignedOfRecord: [
    'Here, {called} was called for {key}, and {fact}.',
    '这一次，{called} 被调用并写入 {key}，{fact}。',
  ],
  unsignedOfCall: ['Here, {called} was called, and {fact}.', '这一次，{called} 被调用，{fact}。'],
  origin: [
    'The value of {operand} had been set by {called} in block {block}.',
    '{operand} 的值由 {called} 在区块 {block} 中设置。',
  ],
  unknownOrigin: ['The value of {operand} had been set by an earlier transaction.', '{operand} 的值由较早的交易设置。'],

  unknownSigner: ['an unknown signer', '未知签名者'],

  was: ['{operand} was {value}', '{operand} 为 {value}'],
  pair: ['{left} while {right}', '{left}，而 {right}'],
  overwrote: ['this overwrote an existing record{changes}', '覆盖了已有的记录{changes}'],
  changes: [' ({changes})', '（{changes}）'],
  change: ['{field} from {before} to {after}', '{field} 由 {before} 变为 {after}'],
  deleted: ['this deleted the record', '删除了该记录'],
  recreated: ['this created the record again after it had been deleted', '在该记录被删除后重新创建了它'],
  rose: ['the total of {field} rose by {amount}', '{field} 的总和增加了 {amount}'],
  fell: ['the total of {field} fell by {amount}', '{field} 的总和减少了 {amount}'],
  again: ['{called} had already written this record{changes}', '{called} 此前已写入过这条记录{changes}'],
  noStep: ['{step} had not written {record}{steps}', '{step} 此前未写入 {record}{steps}'],
  ownCase: ['it or any record with its ID', '该记录或 ID 相同的记录'],
  steps: [' (only {steps} had)', '（只有 {steps} 写入过）'],
  usedIn: [
    '{field} got the value {value}, which {key} already had in block {block}',
    '{field} 取值 {value}，而 {key} 在区块 {block} 中已有该值',
  ],
  announced: [
    '{field} had the value {value}, like an earlier event in block {block}',
    '{field} 的值为 {value}，与区块 {block} 中较早的事件相同',
  ],
});

export interface Exception {
  readonly subject: HabitSubject;
  readonly transaction: HabitTransaction;
  readonly outcome: string;
  readonly evidence: Evidence;
  readonly firstUse: { readonly key: string | null; readonly block: number } | undefined;
  readonly origins: readonly Origin[];
}

function changesIn({ before, after }: Evidence): TextValue {
  const list = (before?.layout.names ?? []).flatMap((field) => {
    const [earlier, later] = [textOf(before, field)!, textOf(after, field)];
    const isSame = later === undefined || later === earlier;
    return isSame ? [] : TEXTS.change({ field, before: valueWords(earlier), after: valueWords(later) });
  });
  return list.length === 0 ? '' : TEXTS.changes({ changes: { list: list.slice(0, MAX_CHANGES) } });
}

function operandFact(operand: Operand, { evidence, transaction }: Exception): Text {
  const text = operand.of === 'time' ? transaction.time?.slice(0, 10) : textOf(evidence[operand.of], operand.field);
  return TEXTS.was({
    operand: operandWords(operand, keyWords(evidence.relatedKey ?? '')),
    value: valueWords(text ?? ''),
  });
}

function factOf(exception: Exception): Text {
  const { subject, transaction, outcome, evidence, firstUse } = exception;
  const [first, second] = subject.operands ?? [];
  const [field, value] = [first?.field ?? '', evidence.value ?? ''];
  switch (subject.type) {
    case 'effect':
      return outcome === 'changed'
        ? TEXTS.overwrote({ changes: changesIn(evidence) })
        : TEXTS[outcome === 'deleted' ? 'deleted' : 'recreated']();
    case 'sum':
      return isNegative(value)
        ? TEXTS.fell({ field, amount: formatDecimal(negate(value)) })
        : TEXTS.rose({ field, amount: formatDecimal(value) });
    case 'repeat':
      return TEXTS.again({ called: functionWords(transaction.function), changes: changesIn(evidence) });
    case 'missing': {
      const list = stepsIn(outcome).map(functionWords);
      return TEXTS.noStep({
        step: functionWords(subject.step),
        record: evidence.relatedKey === undefined ? TEXTS.ownCase() : keyWords(evidence.relatedKey),
        steps: list.length === 0 ? '' : TEXTS.steps({ steps: { list } }),
      });
    }
    case 'unique': {
      const { key, block } = firstUse!;
      const values = { field, value: valueWords(value), block };
      return key === null ? TEXTS.announced(values) : TEXTS.usedIn({ ...values, key: keyWords(key) });
    }
    default: {
      const left = operandFact(first!, exception);
      return second === undefined ? left : TEXTS.pair({ left, right: operandFact(second, exception) });
    }
  }
}

function originText({ operand: own, transaction }: Origin, { relatedKey = '' }: Evidence): Text {
  const operand = operandWords(own, keyWords(relatedKey));
  return transaction === null
    ? TEXTS.unknownOrigin({ operand })
    : TEXTS.origin({ operand, called: functionWords(transaction.function), block: transaction.block });
}

/**
 * A name beside a value reads as if that person had chosen it. But the chaincode may have calculated the values of a pair from what others
 * wrote, and the origin of an earlier value may be unknown. A habit about the signer needs the name in any case.
 */
const namesSigner = ({ subject: { type }, origins }: Exception): boolean =>
  type === 'signer' || (type !== 'pair' && origins.every(({ transaction }) => transaction !== null));

function callText(exception: Exception): Text {
  const { transaction, evidence } = exception;
  const values = { called: functionWords(transaction.function), fact: factOf(exception) };
  const key = evidence.key === null ? null : keyWords(evidence.key);
  if (!namesSigner(exception)) {
    return key === null ? TEXTS.unsignedOfCall(values) : TEXTS.unsignedOfRecord({ ...values, key });
  }
  const signer = transaction.signer === null ? TEXTS.unknownSigner() : { client: transaction.signer };
  return key === null ? TEXTS.ofCall({ ...values, signer }) : TEXTS.ofRecord({ ...values, signer, key });
}

export function exceptionText(exception: Exception): Text {
  const { subject, transaction, evidence, origins } = exception;
  if (subject.type === 'caller') {
    return TEXTS.caller({ organization: organizationOf(transaction.signer!), name: { client: transaction.signer! } });
  }
  return paragraph(callText(exception), ...origins.map((origin) => originText(origin, evidence)));
}

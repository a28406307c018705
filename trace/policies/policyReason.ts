import type { Identity } from '../record/identity.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { Requirement } from './requirement.ts';

const TEXTS = defineTexts('policyReason', {
  nobody: ['No organisation', '无'],
  requires: ['{expression} requires {count} of {of} organisations', '{expression} 要求 {of} 个组织中的 {count} 个背书'],
  policyIs: ['the policy is {expression}', '策略为 {expression}'],
  policiesAre: ['{count} policies apply: {expression}', '适用 {count} 个策略：{expression}'],
  policyUnknown: ['FTL does not know which policy applies', 'FTL 不知道适用哪个策略'],
  mayBeMore: [
    ', unless a key or collection has a policy that FTL does not know',
    '，除非某个键或集合有 FTL 不知道的策略',
  ],
  acceptedUnexplained: [
    ', but the peers accepted the transaction, which FTL cannot explain',
    '，但节点接受了该交易，FTL 无法解释其原因',
  ],
  rejectedSignatures: [
    ', but the peers rejected the transaction, so the signature or certificate of an endorsement was invalid, or the endorsers signed different results',
    '，但节点拒绝了该交易，因此某个背书的签名或证书无效，或者背书节点签署了不同的结果',
  ],
  changedInBlock: [
    'An earlier transaction of the same block changed the policy of a key that this transaction writes.',
    '同一区块中较早的一笔交易修改了该交易所写入的键的策略。',
  ],
  acceptedAnyway: [
    ', but the peers accepted the transaction, so a key-level or collection-level policy must have applied',
    '，但节点接受了该交易，因此必定适用了键级或集合级策略',
  ],
  rejectedAnyway: [
    ', but the peers rejected the transaction, so a key-level or collection-level policy was not satisfied, a validation plugin refused it, or the endorsers signed different results',
    '，但节点拒绝了该交易，因此未满足键级或集合级策略，或者验证插件拒绝了该交易，或者背书节点签署了不同的结果',
  ],
  byPlugin: [', but the validation plugin {plugin} decides', '，但由验证插件 {plugin} 决定'],
  endorsed: ['{who} endorsed; {asks}{contradiction}.', '背书组织：{who}；{asks}{contradiction}。'],
});

interface Judged {
  /** The distinct policies that are known. */
  readonly requirements: readonly Requirement[];
  /** The result that the trace gives. */
  readonly satisfied: boolean | null;
  /** The result of evaluating the known policies. */
  readonly outcome: boolean | null;
  /** Whether FTL knows all policies that apply. */
  readonly isComplete: boolean;
  readonly isChangedInBlock: boolean;
  readonly endorsers: readonly Identity[];
  readonly plugin: string | undefined;
}

/** `Org1MSP`, `Org1MSP and Org2MSP`, `Org1MSP, Org2MSP and Org3MSP`. */
function organisationsOf(endorsers: readonly Identity[]): TextValue {
  const names = [...new Set(endorsers.map(({ msp, id }) => msp ?? id))];
  if (names.length === 0) {
    return TEXTS.nobody();
  }
  if (names.length === 1) {
    return names[0]!;
  }
  names.sort();
  return { list: names };
}

/** Explains who endorsed, what the policies require, and what it means if the peers decided otherwise. Null if the result is unknown. */
export function policyReason(judged: Judged): Text | null {
  const { requirements, satisfied, endorsers, isChangedInBlock } = judged;
  if (satisfied === null) {
    return null;
  }
  return isChangedInBlock && !satisfied
    ? TEXTS.changedInBlock()
    : TEXTS.endorsed({
        who: organisationsOf(endorsers),
        asks: demandOf(requirements),
        contradiction: caveatOf(judged),
      });
}

function demandOf(requirements: readonly Requirement[]): Text {
  const [first, second] = requirements;
  if (first === undefined) {
    return TEXTS.policyUnknown();
  }
  if (second !== undefined) {
    return TEXTS.policiesAre({
      count: requirements.length,
      expression: { list: requirements.map((one) => one.expression) },
    });
  }
  const { expression, rule, organizations: of } = first;
  return of !== undefined && rule !== null && 'n' in rule
    ? TEXTS.requires({ expression, count: rule.n, of })
    : TEXTS.policyIs({ expression });
}

function caveatOf({ requirements, satisfied, outcome, isComplete, plugin }: Judged): Text | '' {
  if (plugin !== undefined) {
    return TEXTS.byPlugin({ plugin });
  }
  if (outcome === null || requirements.length === 0) {
    return '';
  }
  if (outcome === satisfied) {
    return isComplete ? '' : TEXTS.mayBeMore();
  }
  if (isComplete) {
    return satisfied ? TEXTS.acceptedUnexplained() : TEXTS.rejectedSignatures();
  }
  return satisfied ? TEXTS.acceptedAnyway() : TEXTS.rejectedAnyway();
}

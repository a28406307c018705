import type { Identity } from '../record/identity.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';

const TEXTS = defineTexts('policyReason', {
  nobody: ['No organisation', '无'],
  requires: ['{expression} requires {count} of {of} organisations', '{expression} 要求 {of} 个组织中的 {count} 个背书'],
  policyIs: ['the policy is {expression}', '策略为 {expression}'],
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

/** The result of evaluating the policy. */
interface Judged {
  readonly satisfied: boolean;
  /** The required and the total number of organisations, for policies that refer to organisations. */
  readonly needed?: { readonly count: number; readonly of: number };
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

/** Explains who endorsed, what the policy requires, and what it means if the peers decided otherwise. Null if the result is unknown. */
export function policyReason(
  expression: string,
  satisfied: boolean | null,
  outcome: Judged | null,
  endorsers: readonly Identity[],
  plugin?: string,
): Text | null {
  if (satisfied === null) {
    return null;
  }
  const asks = outcome?.needed ? TEXTS.requires({ expression, ...outcome.needed }) : TEXTS.policyIs({ expression });
  const contradiction =
    outcome && outcome.satisfied !== satisfied ? (satisfied ? TEXTS.acceptedAnyway() : TEXTS.rejectedAnyway()) : '';
  return TEXTS.endorsed({
    who: organisationsOf(endorsers),
    asks,
    contradiction: plugin === undefined ? contradiction : TEXTS.byPlugin({ plugin }),
  });
}

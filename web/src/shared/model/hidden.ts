import type { Trace } from '../api/types.ts';
import { definePageTexts } from '../i18n/pageTexts.ts';
import { userText } from './userText.ts';

export const hiddenTexts = definePageTexts('hidden', {
  hidden: ['hidden', '已隐藏'],
  functionHidden: ['{chaincode}, function hidden', '{chaincode}，函数已隐藏'],
  why: ['Hidden, because another organisation started the transaction', '已隐藏，因为交易由其他组织发起'],
  contents: [
    'Another organisation started this transaction. The function, the name of the client, keys and error texts are hidden from you.',
    '此交易由其他组织发起。函数、客户端名称、键和错误文本已对您隐藏。',
  ],
  others: [
    'Details about nodes and transactions of other organisations are hidden from you.',
    '其他组织的节点和交易的详情已对您隐藏。',
  ],
  values: [
    'The values that the endorsers returned are hidden. Viewing them requires the right to see contents, and masks hide them from everyone.',
    '背书节点返回的值已隐藏。查看这些值需要查看交易内容的权限；设有屏蔽规则时，对所有人隐藏。',
  ],
  errors: [
    'The chaincode’s message is hidden, because it can contain values. Viewing it requires the right to see contents.',
    '链码的消息可能包含数据值，因此已隐藏。查看它需要查看交易内容的权限。',
  ],
  keys: [
    'The keys are hidden, because another organisation started the transaction.',
    '键已隐藏，因为交易由其他组织发起。',
  ],
  othersHidden: ['others hidden', '其他已隐藏'],
  ownTransactions: ['{count} visible to you, others hidden', '对您可见 {count} 笔，其他已隐藏'],
  transactions: [
    'The block also contains transactions of other organisations that are hidden from you.',
    '该区块还包含其他组织的交易，已对您隐藏。',
  ],
});

type Part = NonNullable<Trace['hidden']>[number];
type Hiding = Pick<Trace, 'hidden'>;

/** Whether the server hides this part of a transaction from the user, as opposed to the part being unknown. */
export const isHidden = ({ hidden }: Hiding, part: Part): boolean => hidden?.includes(part) === true;

/** What the user should know about a trace with hidden parts; null if nothing is hidden. */
export function hiddenNote({ hidden = [] }: Hiding): string | null {
  if (hidden.length === 0) {
    return null;
  }
  if (hidden.every((part) => part === 'endorsementDifferences')) {
    return hiddenTexts.text('values');
  }
  if (hidden.every((part) => part === 'errors' || part === 'endorsementDifferences')) {
    return hiddenTexts.text('errors');
  }
  const isOthers = hidden.some((part) => part === 'function' || part === 'creator' || part === 'readWriteSets');
  return hiddenTexts.text(isOthers ? 'contents' : 'others');
}

/** `basic.CreateAsset`, `basic`, or that the function is hidden. */
export function calledText(trace: Hiding & { readonly chaincode: string; readonly function: string | null }): string {
  if (isHidden(trace, 'function')) {
    return hiddenTexts.text('functionHidden', { chaincode: userText(trace.chaincode) });
  }
  return userText(trace.function === null ? trace.chaincode : `${trace.chaincode}.${trace.function}`);
}

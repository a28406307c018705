import type { Bilingual } from '#trace/texts/text.ts';
import { formatDecimal } from './decimal.ts';
import type { Omission, OmissionKind } from './omission.ts';

/** `#` is where the count appears, in brackets, if it is known. */
const TEXTS: Readonly<Record<OmissionKind, readonly [en: string, zh: string]>> = {
  indexing: ['FTL is still reading the ledger. Try again in a moment.', 'FTL 仍在读取账本，请稍后重试。'],
  blocks: [
    'FTL has no intact copy of some blocks#. Collect them from a peer that has one.',
    'FTL 没有部分区块#的完好副本。请从拥有完好副本的节点收集。',
  ],
  retention: ['Retention has deleted older blocks#.', '较早的区块#已因超过保留期而删除。'],
  contents: [
    'The contents of some transactions# were not collected, or were deleted.',
    '部分交易#的内容未被收集，或已被删除。',
  ],
  unvalidated: [
    "Some transactions# are left out, because their validation codes are unknown. Collect a peer's blocks.",
    '部分交易#的验证码未知，因此未计入。请收集节点的区块。',
  ],
  hidden: [
    'Your account sees only the details of transactions that certain organisations started.',
    '您的账户只能查看特定组织发起的交易的详情。',
  ],
  masked: [
    'A mask hides some values#. Any mask also hides bare numbers, such as balances, and parts of large transactions, unless FTL reads their blocks with --contents-unmask numbers or large.',
    '脱敏规则隐藏了部分值#。任何脱敏规则还会隐藏余额等单独的数字以及大型交易的部分内容，除非 FTL 使用 --contents-unmask numbers 或 large 读取其区块。',
  ],
  cut: ['Some values or keys# were too large to be stored in full.', '部分值或键#过大，未能完整保存。'],
  too_many_keys: [
    'Some transactions# have more keys or arguments than FTL records.',
    '部分交易#的键或参数数量超过了 FTL 的记录上限。',
  ],
  too_complex: [
    'Some values# are too complex, so FTL has skipped all or a part of them. The history of a key still shows its whole value.',
    '部分值#过于复杂，因此 FTL 跳过了其全部或部分内容。仍可在键的历史中查看完整的值。',
  ],
  binary: [
    'Some values# are binary, so FTL does not know the names of their fields. Without a .proto file, protobuf has the fields f1, f2 and so on.',
    '部分值#是二进制数据，因此 FTL 不知道其字段名。没有 .proto 文件时，protobuf 的字段为 f1、f2 等。',
  ],
  numbered: [
    'Some values# were read as protobuf, by field numbers. A missing field may be 0 or empty, and numbers are right unless their type is sint32 or sint64. A .proto file settles both.',
    '部分值#是按字段编号解读的 protobuf。缺失的字段可能为 0 或空；数字若不是 sint32 或 sint64 类型，则是正确的。提供 .proto 文件即可消除这两点疑问。',
  ],
  uncompared: [
    'Some values# could not be compared with the filter. FTL compares plain numbers with a number, and unambiguous dates with a date such as 2027-01-31.',
    '部分值#无法与筛选条件比较。FTL 只将纯数字与数字比较，将无歧义的日期与日期（例如 2027-01-31）比较。',
  ],
  unreadable: [
    'In some cases#, a field is missing, is ambiguous, or is not a number.',
    '部分记录#的字段缺失、不唯一或不是数字。',
  ],
  earlier_value: [
    'Some transactions# replaced an unknown value, so their transfers are unknown.',
    '部分交易#所替换的值未知，因此其转账也未知。',
  ],
  unattributed: [
    'Some transactions# have several payers and several payees, so the ledger does not say who paid whom.',
    '部分交易#有多个付款方和多个收款方，账本无法说明谁付给了谁。',
  ],
  unmatched: [
    'A rule of the mapping in ftl.yaml matches no transaction. Compare its events, functions, keys and fields with the contents of a transaction.',
    'ftl.yaml 中的某条映射规则未匹配任何交易。请将其中的事件、函数、键和字段与某笔交易的内容进行比对。',
  ],
  unexplained: [
    'Some transactions# wrote balances that their transfers do not explain. Check the reconciliation, and whether the mapping takes other keys for balances.',
    '部分交易#写入的余额无法由其转账解释。请查看对账结果，并检查映射是否将其他键误当作余额。',
  ],
  undated: [
    'Some transactions# may belong to another period, because timestamps contradict the order of the blocks. Ask by block, or collect the logs of a node.',
    '部分交易#的时间戳与区块顺序矛盾，因此可能属于其他时段。请按区块查询，或收集节点的日志。',
  ],
  unmapped: [
    'Some transactions# may have changed holdings in a way that the mapping does not see: without an event, in another field, or under a new key. Check them, and correct the mapping if they did.',
    '部分交易#可能以映射无法识别的方式改变了持有情况：没有事件、使用了其他字段或换用了新的键。请检查这些交易；若确实如此，请更正映射。',
  ],
  unknown_payer: [
    'For some transfers#, FTL cannot tell whether the payer signed, because the account is not a known client or the signer is anonymous.',
    '部分转账#的账户不是已知的客户端，或签名者是匿名的，因此 FTL 无法判断是否由付款方签名。',
  ],
  not_comparable: [
    'FTL cannot compare transfers with balances, because the mapping reads only one of them.',
    '该映射只读取转账和余额中的一种，因此 FTL 无法对二者进行比对。',
  ],
  derived_transfers: [
    'FTL cannot see transfers to oneself, because the mapping reads only who holds what.',
    '该映射只读取持有情况，因此 FTL 无法看到转给自己的转账。',
  ],
  unchecked: [
    'Some transactions# could not be compared with the balances, because a balance is unknown.',
    '部分交易#的余额未知，因此无法比对。',
  ],
  repeated: [
    'Some writes# replace an earlier version of their record. The sum of all writes counts every version. The sum with each record once counts only its last version, and nothing if that lacks the field. Which one fits depends on the application. Both add whole values, so neither says by how much the amounts rose in a period.',
    '部分写入#替换了同一记录的较早版本。所有写入的总和计入每个版本；每条记录只计一次的总和只计入其最后版本，若该版本没有此字段则不计入。哪一个适用取决于应用。两者都按完整数值相加，因此都不表示金额在某一时段内增加了多少。',
  ],
  earlier_record: [
    'Some records# may be counted more than once, or in an earlier period too, because FTL could not compare them with their earlier versions.',
    'FTL 无法将部分记录#与其较早版本比对，因此它们可能被重复计入，或也被计入较早的时段。',
  ],
  earlier_version: [
    'Some writes# replaced a version that FTL does not have, so it cannot tell what they changed.',
    '部分写入#所替换的版本不在 FTL 中，因此无法判断它们更改了什么。',
  ],
  private: [
    'Some transactions# wrote private data, which no table contains.',
    '部分交易#写入了私有数据，这些数据不在任何表中。',
  ],
  private_balances: [
    'The chaincode keeps private data, and FTL cannot see the real balances. It computes its own from the public transfers, so they may differ.',
    '该链码使用私有数据，FTL 看不到真实余额。此处的余额由 FTL 根据公开的转账计算得出，可能与真实余额不同。',
  ],
  other_kind: [
    'Some records# have similar keys and the joined columns, but FTL put them in another table. Look for a match there too.',
    '部分记录#具有相似的键和用于关联的列，但 FTL 将其归入了另一张表。请也在那张表中查找匹配项。',
  ],
  unselected: [
    'Some records# look like those of the table, but its definition is older and leaves them out. Choose the table again from the list of tables.',
    '部分记录#与该表的记录相似，但该表的定义较早，未包含这些记录。请从表列表中重新选择该表。',
  ],
  limit: ['The answer stopped at a limit#. Narrow the selection.', '结果已达到上限#。请缩小选择范围。'],
};

/** Says in full sentences why an answer may be incomplete. */
export function omissionText({ kind, count, rules }: Omission): Bilingual {
  const [en, zh] = TEXTS[kind];
  const number = count === undefined ? '' : formatDecimal(String(count));
  return {
    en: en.replace('#', number && ` (${number})`) + (rules ? ` Found by: ${rules.join(', ')}.` : ''),
    zh: zh.replace('#', number && `（${number}）`) + (rules ? `判定规则：${rules.join('、')}。` : ''),
  };
}

import { z } from 'zod';
import { PolicyRule } from '../record/recordedNetwork.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';

/**
 * What a transaction did, or tried to do, to a key's own endorsement policy. `unknown`: an earlier release collected the block, and did not
 * record it. A deletion removes the policy too, but is not listed as a change of the policy.
 */
export const PolicyWrite = z.object({
  change: z.enum(['set', 'removed', 'unknown']),
  /** Present for `set`. */
  expression: z.string().optional(),
  /** Absent if the policy cannot be decoded, or is too long to record. */
  rule: PolicyRule.optional(),
});
export type PolicyWrite = z.infer<typeof PolicyWrite>;

/**
 * Why FTL cannot be sure of a key's policy.
 *
 * - `blocks`: not all blocks from `firstBlock` to `lastBlock` were collected.
 * - `earlier_release`: an earlier release collected `lastBlock`, and did not record policies of keys or the lifetime of private data.
 * - `codes`: a transaction wrote the key in a block without validation codes.
 * - `indexing`: the store has not indexed all transactions yet.
 * - `hidden`: the account does not see what other organisations wrote.
 * - `limit`: a transaction wrote more keys than FTL records, the key has more versions than FTL examines, or it is cut.
 */
export const PolicyGap = z.object({
  kind: z.enum(['blocks', 'earlier_release', 'codes', 'indexing', 'hidden', 'limit']),
  firstBlock: z.int().optional(),
  lastBlock: z.int().optional(),
});
export type PolicyGap = z.infer<typeof PolicyGap>;

const Setter = z.object({ txId: z.string(), block: z.int(), index: z.int() });

/** A key's own endorsement policy at a position of its channel. Peers take it from the state after the previous block. */
export const KeyPolicy = z.object({
  /** Null if the key has no policy of its own, or if the policy that `setBy` set was not recorded. */
  expression: z.string().nullable(),
  rule: PolicyRule.optional(),
  setBy: Setter.optional(),
  /** If present, the other fields give only the last known policy. */
  gap: PolicyGap.optional(),
  /**
   * An earlier transaction of the same block that changed the policy. Peers then refuse every later write of the key in that block. It is
   * not certain if that transaction failed a policy, but perhaps only that of another chaincode.
   */
  changedBy: Setter.extend({ isCertain: z.boolean() }).optional(),
});
export type KeyPolicy = z.infer<typeof KeyPolicy>;

/** The policy of a key that certainly has none of its own. */
export const NO_KEY_POLICY: KeyPolicy = { expression: null };

/** The policy of a key that is beyond FTL's limits. */
export const NOT_LOOKED_UP: KeyPolicy = { expression: null, gap: { kind: 'limit' } };

/** Maximum number of keys in one call of `keyPolicies`. */
export const MAX_KEY_POLICIES = 200;

const TEXTS = defineTexts('policyGap', {
  block: ['Block {first} was not collected. Import it to find out.', '区块 {first} 未被收集。导入该区块即可确认。'],
  blocks: [
    'Not all of the blocks {first} to {last} were collected. Import them to find out.',
    '区块 {first} 至 {last} 未被全部收集。导入这些区块即可确认。',
  ],
  earlier_release: [
    'An earlier release of FTL collected block {last}, and did not record this. Run ftl import on the channel’s blocks again.',
    '区块 {last} 由 FTL 的早期版本收集，当时未记录此信息。请对该通道的区块重新运行 ftl import。',
  ],
  codes: [
    'The validation code of an earlier write is unknown. Collect the blocks from a peer instead of an orderer.',
    '较早一次写入的验证码未知。请从节点而非排序节点收集区块。',
  ],
  indexing: [
    'The earlier transactions are not indexed yet. After an upgrade, ftl start or ftl serve does that in the background.',
    '较早的交易尚未建立索引。升级之后，ftl start 或 ftl serve 会在后台建立索引。',
  ],
  hidden: ['Your account does not see what other organisations wrote.', '您的账户看不到其他组织写入的内容。'],
  limit: [
    'There are more keys or versions than FTL examines, or the key is longer than FTL records. The blocks have all of them.',
    '键或版本的数量超过了 FTL 检查的上限，或者键的长度超过了 FTL 记录的上限。区块中有全部内容。',
  ],
});

/** Says what FTL lacks, and what would close the gap. */
export function policyGapText({ kind, firstBlock = 0, lastBlock = 0 }: PolicyGap): Text {
  const [first, last] = [`${firstBlock}`, `${lastBlock}`];
  if (kind === 'blocks') {
    return first === last ? TEXTS.block({ first }) : TEXTS.blocks({ first, last });
  }
  return kind === 'earlier_release' ? TEXTS.earlier_release({ last }) : TEXTS[kind]();
}

import { UNCHECKED_REASONS, type UncheckedReason } from '../record/record.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const TEXTS = defineTexts('recordsUnchecked', {
  rewritten: [
    'a log shipper rewrote their lines, so their hashes cannot be verified',
    '日志采集器改写了这些行，因此无法验证其哈希',
  ],
  disabled: ['the check was turned off when they were read', '读取这些记录时校验已关闭'],
  unchained: [
    'they have no hash, although FTL’s nodes always write one',
    '这些记录没有哈希，而 FTL 的节点总会写入哈希',
  ],
  unchecked: ['Records of {nodes} were not checked for changes: {why}.', '{nodes} 的记录未经防篡改校验：{why}。'],
});

const REASONS: Readonly<Record<UncheckedReason, Text>> = {
  rewritten: TEXTS.rewritten(),
  disabled: TEXTS.disabled(),
  unchained: TEXTS.unchained(),
};

export const recordsUnchecked: FindingRule = ({ uncheckedRecords = [] }) => {
  if (uncheckedRecords.length === 0) {
    return null;
  }
  return {
    severity: 'info',
    message: UNCHECKED_REASONS.flatMap((reason) => {
      const nodes = distinct(uncheckedRecords.filter((one) => one.reason === reason).map(({ node }) => node));
      return nodes.length === 0
        ? []
        : TEXTS.unchecked({
            nodes: listOf(nodes.toSorted()),
            why: REASONS[reason],
          });
    }),
    // Cite one record for each node, because a large network has hundreds.
    records: [...new Map(uncheckedRecords.map(({ node, record }) => [node, record])).values()],
    identities: uncheckedRecords.map(({ node }) => node),
  };
};

import { defineTexts } from '../texts/templates.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const TEXTS = defineTexts('notCommittedBy', {
  noCommit: ['No commit of it has been recorded yet.', '尚无该区块的提交记录。'],
  oneCommit: ['{peer} committed it at {time}.', '{peer} 于 {time} 提交了该区块。'],
  commits: [
    '{count} other peers committed it, the first at {time}.',
    '其他 {count} 个节点提交了该区块，第一个于 {time} 提交。',
  ],
  missing: ['Block {block} is missing on {peers}.', '{peers} 缺少区块 {block}。'],
});

export const notCommittedBy: FindingRule = (half) => {
  const { missing, commits, block } = half;
  if (missing.length === 0 || block === null) {
    return null;
  }
  const [first] = commits;
  const others =
    first === undefined || first.at === null
      ? TEXTS.noCommit()
      : commits.length === 1
        ? TEXTS.oneCommit({
            peer: { node: first.peer },
            time: { time: first.at },
          })
        : TEXTS.commits({ count: commits.length, time: { time: first.at } });
  return {
    severity: 'warning',
    message: [
      TEXTS.missing({
        block: block.number,
        peers: listOf(missing),
      }),
      others,
    ],
    records: distinct(commits.flatMap(({ records }) => records)),
    identities: missing,
  };
};

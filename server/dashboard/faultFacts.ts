import type { FaultSpan } from '#trace/checkpoints/verificationMarks.ts';
import { blockPath } from '#trace/pagePaths.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { faultText } from '#trace/verification/faultText.ts';
import { isIntactElsewhere } from '#trace/verification/verifiedBlocks.ts';
import { type Basis, fact } from './facts.ts';
import { counted } from './periodFigures.ts';
import type { Fact, Topic } from './schemas.ts';
import type { VerifiedPeriod } from './verifiedPeriod.ts';

const MAX_NAMED = 5;

const TEXTS = defineTexts('faultFacts', {
  inChannel: ['{channel}: {text}', '{channel}：{text}'],
  alike: [
    'This copy fails the same check {number} more times, up to block {block}.',
    '这份副本直到区块 {block} 还有 {number} 次未通过同一项检查。',
    'This copy fails the same check once more, in block {block}.',
  ],
  more: [
    '{channel}: {number} further checks failed, from block {block} on.',
    '{channel}：从区块 {block} 起，另有 {number} 项检查未通过。',
    '{channel}: 1 further check failed, in block {block}.',
  ],
  outside: [
    '{channel}: outside this period, {number} checks failed, from block {block} on.',
    '{channel}：在本期之外，从区块 {block} 起有 {number} 项检查未通过。',
    '{channel}: outside this period, 1 check failed, in block {block}.',
  ],
});

/** An altered copy of a block that is intact elsewhere leaves the ledger whole, but the copies differ. */
function topicOf({ found }: VerifiedPeriod, span: FaultSpan): Topic {
  const { kind } = span.fault;
  if (kind === 'code' || kind === 'configuration') {
    return 'policies';
  }
  const hasIntactCopy = kind !== 'link' && isIntactElsewhere(found, span);
  return kind === 'copies' || kind === 'fork' || hasIntactCopy ? 'ledgers' : 'coverage';
}

/** The failed checks that belong to a question. */
export async function faultFacts({ verified }: Basis, topic: Topic): Promise<Fact[]> {
  const held = new Set((await Promise.all(verified.map((period) => period.faultsInside()))).flat());
  return verified.flatMap((period) => {
    const { channel, found } = period;
    const own = found.faults
      .filter((span) => topicOf(period, span) === topic)
      .toSorted((one, other) => one.first - other.first);
    const { inside = [], outside = [] } = Object.groupBy(own, (span) => (held.has(span) ? 'inside' : 'outside'));
    const summed = (answer: Fact['answer'], name: 'more' | 'outside', spans: readonly FaultSpan[]) => {
      const [block, count] = [spans[0]?.first, spans.reduce((sum, span) => sum + span.count, 0)];
      return block === undefined
        ? []
        : [fact(answer, TEXTS[name]({ channel, block, ...counted(count) }), { path: blockPath(channel, block) })];
    };
    return [
      ...inside.slice(0, MAX_NAMED).map(({ first, last, count, fault }) => {
        const text = paragraph(
          faultText(first, fault),
          count === 1 ? null : TEXTS.alike({ block: last, ...counted(count - 1) }),
        );
        return fact('no', TEXTS.inChannel({ channel, text }), { path: blockPath(channel, first) });
      }),
      ...summed('no', 'more', inside.slice(MAX_NAMED)),
      ...summed(null, 'outside', outside),
    ];
  });
}

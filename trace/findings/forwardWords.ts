import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';

const TEXTS = defineTexts('forward', {
  no_leader: [
    '{orderer} held it for {duration} until there was a leader.',
    '{orderer} 将该交易保留了 {duration}，直到出现领导者。',
  ],
  leader_changed: [
    'The leader changed, and {orderer} forwarded it again after {duration}.',
    '领导者发生更换，{orderer} 在 {duration} 之后再次转交该交易。',
  ],
  retry: [
    'It had not reached a block after {duration}, so {orderer} sent it to the leader again.',
    '{duration} 之后该交易仍未进入区块，因此 {orderer} 再次将它转交给领导者。',
  ],
  restart: [
    '{orderer} restarted, read it from its disk and sent it to the leader.',
    '{orderer} 重启后从磁盘读出该交易，并将它转交给领导者。',
  ],
  overdue: [
    'It had not reached a block after {duration}, so {orderer} forwarded it to the leader.',
    '{duration} 之后该交易仍未进入区块，因此 {orderer} 将它转发给领导者。',
  ],
});

const MAX_SENTENCES = 3;

/** Says why orderers forwarded the transaction to a leader late or repeatedly. */
export function lateForwards({ edges }: Pick<TraceWithoutFindings, 'edges'>): Text[] {
  // Mention only the first overdue forward, because all BFT followers forward the transaction at about the same time.
  const firstOverdue = edges.find(({ held }) => held?.reason === 'overdue');
  return edges
    .filter((edge) => edge.held?.reason !== 'overdue' || edge === firstOverdue)
    .flatMap(({ from, held }) =>
      held === undefined || from === null
        ? []
        : TEXTS[held.reason]({ orderer: { node: from }, duration: { durationUs: held.durationUs } }),
    )
    .slice(-MAX_SENTENCES);
}

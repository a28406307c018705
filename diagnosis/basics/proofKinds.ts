import { defineTexts } from '#trace/texts/templates.ts';

/** The only ways in which a cause is established, each with the sentence that names it. */
export const PROOF_TEXTS = defineTexts('incident.provedBy', {
  own_log: ['The node’s own log records it.', '节点自己的日志记录了这一情况。'],
  platform_event: ['Docker or Kubernetes reported it.', 'Docker 或 Kubernetes 报告了这一情况。'],
  error: ['An error message states it.', '一条错误消息说明了这一情况。'],
  probe: ['The node’s response to FTL shows it.', '节点对 FTL 的响应表明了这一情况。'],
  both_ends: [
    'Calls to the node failed, while its own log shows that its process kept running.',
    '对该节点的调用失败，而其自身日志表明其进程一直在运行。',
  ],
  change: [
    'The failures name a recorded change, or began and ended with it.',
    '故障指向一项已记录的变更，或随该变更开始和结束。',
  ],
  measurement: ['The nodes measured the time of this step.', '节点测量了这一步骤的耗时。'],
  recomputed: ['FTL computed it from the blocks and records.', 'FTL 根据区块和记录计算得出。'],
});

export type ProofKind = keyof typeof PROOF_TEXTS;
export const PROOF_KINDS = Object.keys(PROOF_TEXTS) as [ProofKind, ...ProofKind[]];

/** Why the cause of an incident is established. */
export interface CauseProof {
  readonly kind: ProofKind;
  /** IDs of the records that prove it. Empty if it follows from the incident's blocks or transactions as a whole. */
  readonly records: readonly string[];
}

import { evaluatePolicy } from '#trace/policies/evaluate.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { Network } from '#trace/topology/network.ts';
import type { TraceSummary } from '#trace/trace.ts';

export const failedPolicy = ({ code, block }: TraceSummary): boolean =>
  code === 'ENDORSEMENT_POLICY_FAILURE' && block !== null;

/** Whether the endorsements satisfy the chaincode's policy at a block. Undefined if the policy or the endorsers are unknown. */
export function isEndorsedEnough(
  network: Network,
  summary: TraceSummary,
  block = summary.block?.number ?? 0,
): boolean | undefined {
  const endorsers = summary.endorsers.map((id) => ({ ...network.resolve({ id }), msp: mspIdOf(id) }));
  const definition = network.definition(summary.channel, summary.chaincode ?? '', block);
  return definition === null || endorsers.length === 0
    ? undefined
    : (evaluatePolicy(definition, network.config(summary.channel, block - 1), endorsers) ?? undefined);
}

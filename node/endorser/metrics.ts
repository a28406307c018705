import type { Counter, Registry } from 'prom-client';
import { ByLabels, type CounterSeries } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

type Labels = 'channel' | 'chaincode';

/** Names, labels and help of Fabric's core/endorser/metrics.go. */
export interface EndorserMetrics {
  /**
   * Labels of a proposal. Channel members can name any chaincode, even one that does not exist. After a maximum number of names, all
   * further names share the label `other`.
   */
  labels(proposal: { readonly channelId: string; readonly chaincode: string }): Readonly<Record<Labels, string>>;
  /** @param seconds time from the proposal's arrival to its response */
  completed(labels: Readonly<Record<Labels, string>>, success: boolean, seconds: number): void;
  readonly received: CounterSeries;
  readonly successful: CounterSeries;
  readonly validationFailures: Counter;
  readonly aclFailures: Counter<Labels>;
  readonly endorsementFailures: Counter<Labels | 'chaincodeerror'>;
  readonly duplicates: Counter<Labels>;
  readonly simulationFailures: Counter<Labels>;
}

/** Maximum number of chaincode names with their own series; a peer has far fewer chaincodes. */
export const MAX_CHAINCODES = 500;
const LABELS = ['channel', 'chaincode'] as const;

export function createEndorserMetrics(registry: Registry): EndorserMetrics {
  const byResult = labelledMetrics(registry, [...LABELS, 'success']);
  const total = labelledMetrics(registry, []);
  const byChaincode = labelledMetrics(registry, LABELS);
  const byError = labelledMetrics(registry, [...LABELS, 'chaincodeerror']);
  const duration = byResult.heldHistogram('endorser_proposal_duration', 'The time to complete a proposal.');
  const durations = new ByLabels((channel, chaincode, success) => duration.held({ channel, chaincode, success }));
  const known = new Set<string>();
  return {
    labels({ channelId: channel, chaincode }) {
      if (known.size < MAX_CHAINCODES) {
        known.add(chaincode);
      }
      return { channel, chaincode: known.has(chaincode) ? chaincode : 'other' };
    },
    completed: ({ channel, chaincode }, success, seconds) =>
      durations.of(channel, chaincode, String(success)).observe(seconds),
    received: total.heldCounter('endorser_proposals_received', 'The number of proposals received.').held({}),
    successful: total.heldCounter('endorser_successful_proposals', 'The number of successful proposals.').held({}),
    validationFailures: total.counter(
      'endorser_proposal_validation_failures',
      'The number of proposals that have failed initial validation.',
    ),
    aclFailures: byChaincode.counter(
      'endorser_proposal_acl_failures',
      'The number of proposals that failed ACL checks.',
    ),
    endorsementFailures: byError.counter('endorser_endorsement_failures', 'The number of failed endorsements.'),
    duplicates: byChaincode.counter(
      'endorser_duplicate_transaction_failures',
      'The number of failed proposals due to duplicate transaction ID.',
    ),
    simulationFailures: byChaincode.counter(
      'endorser_proposal_simulation_failures',
      'The number of failed proposal simulations',
    ),
  };
}

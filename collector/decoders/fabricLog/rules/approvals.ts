import { excerptOf } from '#base/excerpt.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { makeRecord } from '../record.ts';
import type { Outcome, Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';

/**
 * Rules for the comparison of a chaincode definition with the approvals (core/chaincode/lifecycle, `QueryOrgApprovals`). A peer does not
 * log that it refused a commit, so these lines are the only trace of it. `checkcommitreadiness` logs the same lines. They have no
 * transaction ID, like the lines of `querycommitted` and `queryapproved`, and belong to the next call of `_lifecycle` that finishes.
 */
export const approvalRules: readonly Rule[] = [
  { starts: 'org ', has: "'s mismatch items are [", apply: compared },
  { starts: 'Successfully checked commit readiness', apply: checked },
  { starts: 'Successfully endorsed commit ', apply: committed },
  { starts: 'Successfully endorsed chaincode approval ', apply: committed },
  { starts: 'Successfully queried chaincode name ', apply: queried },
  { starts: 'Attempting to fetch approved definition ', apply: queried },
];

/** The key in `state.refusals`, whose other keys are transaction IDs. */
export const LIFECYCLE = '_lifecycle';

function compared({ message }: Entry, { refusals }: FabricState): Outcome {
  if (!message.trimEnd().endsWith('[]')) {
    const before = refusals.get(LIFECYCLE);
    refusals.set(LIFECYCLE, excerptOf(before === undefined ? message : `${before}; ${message}`, 500));
  }
  return undefined;
}

/** Clears a pending refusal, because the peer's own organisation has approved the definition. Other approvals may still be missing. */
function committed(_entry: Entry, { refusals }: FabricState): Outcome {
  refusals.delete(LIFECYCLE);
  refusals.delete(CHECKED);
  return undefined;
}

/** Another key in `state.refusals`, for the stage of the call: `readiness` if it checked the approvals and endorsed no commit, or `query`. */
const CHECKED = '_lifecycle checked';

function checked(_entry: Entry, { refusals }: FabricState): Outcome {
  refusals.set(CHECKED, 'readiness');
  return undefined;
}

function queried(_entry: Entry, { refusals }: FabricState): Outcome {
  refusals.set(CHECKED, 'query');
  return undefined;
}

/** Must be called when `_lifecycle` has finished. Returns a record if the lines before show the stage of the call. */
export function lifecycleFinished(entry: Entry, state: FabricState, channel: string, prefix: string): TraceRecord[] {
  if (!state.refusals.has(CHECKED)) {
    return [];
  }
  const stage = state.refusals.get(CHECKED) === 'query' ? 'query' : 'readiness';
  state.refusals.delete(CHECKED);
  const fields = { channel, tx_id_prefix: prefix, receiver: state.self(), stage };
  return [makeRecord(entry, state, 'tx.seen', fields)];
}

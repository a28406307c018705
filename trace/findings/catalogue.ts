import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { BareFinding, TraceSummary } from '../trace.ts';
import { paragraph } from '../texts/templates.ts';
import { ambiguousTxId } from './ambiguousTxId.ts';
import { blockSignatureInvalid, verificationFailed } from './blockFaults.ts';
import { blockHashDiverges } from './blockHashDiverges.ts';
import { callUnanswered } from './callUnanswered.ts';
import { clockSkew } from './clockSkew.ts';
import { codesDiverge } from './codesDiverge.ts';
import { FINDING_CODES, type FindingCode } from './codes.ts';
import { duplicateTxid } from './duplicateTxid.ts';
import { endorsementFailed } from './endorsementFailed.ts';
import { endorsementsDiffer } from './endorsementsDiffer.ts';
import { invalidTransaction } from './invalidTransaction.ts';
import { lateCommit } from './lateCommit.ts';
import { mvccConflict } from './mvccConflict.ts';
import { neverOrdered } from './neverOrdered.ts';
import { noResponse } from './noResponse.ts';
import { notCommittedBy } from './notCommittedBy.ts';
import { outcomeUnknown } from './outcomeUnknown.ts';
import { phantomRead } from './phantomRead.ts';
import { policyFailed } from './policyFailed.ts';
import { privateDataMissing } from './privateDataMissing.ts';
import { recordsAltered } from './recordsAltered.ts';
import { recordsContradictLedger } from './recordsContradictLedger.ts';
import { recordsMissing } from './recordsMissing.ts';
import { recordsUnchecked } from './recordsUnchecked.ts';
import { rejectedByGateway } from './rejectedByGateway.ts';
import { rejectedByOrderer } from './rejectedByOrderer.ts';
import type { FindingRule, Found } from './rule.ts';
import { slowStage } from './slowStage.ts';
import { timeZoneUnknown } from './timeZoneUnknown.ts';
import { unindexedQuery } from './unindexedQuery.ts';

/** All kinds of findings, by code. */
export const RULES = {
  endorsement_failed: endorsementFailed,
  endorsements_differ: endorsementsDiffer,
  policy_failed: policyFailed,
  mvcc_conflict: mvccConflict,
  phantom_read: phantomRead,
  duplicate_txid: duplicateTxid,
  invalid_transaction: invalidTransaction,
  never_ordered: neverOrdered,
  outcome_unknown: outcomeUnknown,
  rejected_by_orderer: rejectedByOrderer,
  not_committed_by: notCommittedBy,
  late_commit: lateCommit,
  codes_diverge: codesDiverge,
  block_hash_diverges: blockHashDiverges,
  private_data_missing: privateDataMissing,
  no_response: noResponse,
  clock_skew: clockSkew,
  time_zone_unknown: timeZoneUnknown,
  slow_stage: slowStage,
  ambiguous_tx_id: ambiguousTxId,
  records_missing: recordsMissing,
  records_altered: recordsAltered,
  records_unchecked: recordsUnchecked,
  records_contradict_ledger: recordsContradictLedger,
  block_signature_invalid: blockSignatureInvalid,
  unindexed_query: unindexedQuery,
  call_unanswered: callUnanswered,
  rejected_by_gateway: rejectedByGateway,
  verification_failed: verificationFailed,
} as const satisfies Record<FindingCode, FindingRule>;

const ALL = FINDING_CODES.map((code) => ({ code, rule: RULES[code] }));
/** The other rules are about nodes, against which a span proves nothing. */
const OF_REPORTS = ALL.filter(({ rule }) => rule === callUnanswered);

/** These findings report that something is missing, which may still arrive while the transaction is in progress. */
const ABOUT_ABSENCE = [neverOrdered, outcomeUnknown, notCommittedBy, noResponse];

/** All findings of a trace, in the catalogue's order. */
export function findAll(half: TraceWithoutFindings): BareFinding[] {
  return applyRules(half, (code, { severity, message, records, identities, errors }) => ({
    code,
    severity,
    text: paragraph(...message),
    ...(errors && { errors: errors.filter((error) => error !== undefined) }),
    records,
    ...nodesOf(identities),
  }));
}

/** The part of `findAll` that a summary keeps. It composes no message. */
export function findBriefly(half: TraceWithoutFindings): TraceSummary['findings'] {
  return applyRules(half, (code, { severity, identities }) => ({ code, severity, ...nodesOf(identities) }));
}

/** Whether a settled trace has a finding that it could not have had before it settled. */
export const isAnythingAbsent = (half: TraceWithoutFindings): boolean =>
  ABOUT_ABSENCE.some((rule) => rule(half) !== null);

function applyRules<T>(half: TraceWithoutFindings, describe: (code: FindingCode, found: Found) => T): T[] {
  const findings: T[] = [];
  // A transaction in progress has no problem yet.
  if (half.state === 'in_progress') {
    return findings;
  }
  for (const { code, rule } of half.state === 'reported' ? OF_REPORTS : ALL) {
    const found = half.settlesAt !== null && ABOUT_ABSENCE.includes(rule) ? null : rule(half);
    // The prober reports a canary's failure. A critical finding is about the ledger, whichever transaction reveals it.
    if (found && (half.state !== 'canary' || found.severity === 'critical')) {
      findings.push(describe(code, found));
    }
  }
  return findings;
}

const nodesOf = (identities: readonly string[] = []) =>
  identities.length === 0 ? null : { identities: [...new Set(identities)].toSorted() };

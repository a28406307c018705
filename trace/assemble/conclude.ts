import { returnedErrors } from '../record/returnedErrors.ts';
import type { Commit, Edge } from '../trace.ts';
import { isFollowingBlocks } from './outcome/absence.ts';
import { breaksDuring } from './evidence/breaksDuring.ts';
import { commitDeadlineOf, completenessOf } from './outcome/completeness.ts';
import type { AssembleContext } from './context.ts';
import { executionErrorsOf } from './edges/endorseEdges.ts';
import { dropsOf } from './edges/forwards.ts';
import { mayBeQuery } from './outcome/meantToBeOrdered.ts';
import { ordererIds } from './evidence/networkIndex.ts';
import { richQueriesOf } from './details/richQueries.ts';
import { revokedCreatorOf } from './outcome/revokedCreator.ts';
import { codeOf } from './evidence/selectBlock.ts';
import { standingOf } from './outcome/standing.ts';
import type { TraceDraft } from './traceDraft.ts';
import type { TraceWithoutFindings } from './traceWithoutFindings.ts';
import { unansweredSteps } from './evidence/witnesses.ts';

/** The edges and commits of a draft, in the form that a trace uses. */
export interface Steps {
  /** The edges that are not about the block, in order of time. */
  readonly calls: Edge[];
  readonly blockEdges: readonly Edge[];
  readonly commits: Commit[];
}

/**
 * The trace at the time of the context, with everything that decides whether it has a finding. Only the messages of findings need `policy`
 * and `policyChange`, so they are left empty.
 */
export function conclude(draft: TraceDraft, steps: Steps, context: AssembleContext): TraceWithoutFindings {
  const { evidence, occurrences, occurrence, block, actors, gateway, endorsements, broadcasts } = draft;
  const { contents, witnesses, isQuery, startedAt, endedAt, participants, clockOffsets } = draft;
  const { channel, network } = evidence;
  const { code } = draft.codes;
  const absent = occurrence ? block.absentPeers(context.heights) : null;
  const { missing, unobserved } = absent
    ? completenessOf(absent, network, context, draft.calls)
    : { missing: [], unobserved: [] };
  const committedBy = absent && commitDeadlineOf(absent);
  const { state, settlesAt, isAbsenceProved, lacksFirstBlocks, keepers, isHeldBack, readNeeded } = standingOf(
    {
      code,
      isInBlock: occurrences.length > 0,
      isQuery,
      endorsements,
      broadcasts,
      gateway,
      evidence,
      isAbsenceProved: false,
    },
    context,
    steps.calls,
    draft.span,
    committedBy,
  );
  const position = occurrence && { number: occurrence.block, hash: block.hash, index: occurrence.index };
  // Build the object as one literal without spreads, because this runs for every transaction.
  return {
    channel,
    txId: evidence.txId,
    txIdPrefix: evidence.prefix ?? undefined,
    traceId: draft.traceId,
    type: contents.type,
    chaincode: contents.chaincode,
    chaincodeVersion: contents.chaincodeVersion,
    function: contents.function,
    creator: actors.clientKnown ? actors.client.id : null,
    anonymousCreator: actors.anonymous,
    code,
    state,
    settlesAt,
    block: position,
    startedAt,
    endedAt,
    durationUs: draft.durationUs,
    stages: draft.stages,
    participants,
    edges: steps.calls,
    blockEdges: steps.blockEdges,
    commits: steps.commits,
    missing,
    unobserved,
    endorsers: contents.endorsers.map(({ id }) => id),
    policy: NO_POLICY,
    richQueries: richQueriesOf(evidence),
    readWriteSets: contents.readWriteSets,
    duplicates: occurrences
      .filter((one) => one !== occurrence)
      .map((again) => ({ block: again.block, code: codeOf(again) })),
    clockOffsets,
    recordCount: evidence.tx.length + block.items.length + evidence.ambiguous.length,
    events: [],
    reported: evidence.reported,
    codeWitnesses: witnesses.codeWitnesses,
    hashWitnesses: block.witnesses.hashes,
    blockFaults: block.witnesses.faults,
    denials: witnesses.denials,
    reasons: witnesses.reasons,
    conflicts: witnesses.conflicts,
    differences: witnesses.differences,
    validationRecords: witnesses.validationRecords,
    privateDataMissing: witnesses.privateDataMissing,
    uncheckedRecords: witnesses.uncheckedRecords,
    isAbsenceProved,
    mayBeQuery: isAbsenceProved && mayBeQuery(evidence, endorsements),
    orderers: ordererIds(network),
    joinedLater: [...draft.late.joinedLater],
    beginnings: network.beginnings(channel),
    stagesInDoubt: draft.stagesInDoubt,
    revokedCreator: occurrence ? null : revokedCreatorOf(evidence, broadcasts, actors),
    claimedCreator: actors.claimed,
    executionErrors: executionErrorsOf(endorsements),
    returnedErrors: returnedErrors(evidence.tx),
    gateway,
    zones: draft.zones,
    writers: context.writers ?? [],
    laterBlocks: context.laterBlocks ?? [],
    lacksFirstBlocks,
    keepers,
    isHeldBack,
    readNeeded: absent !== null && absent.behind.length > 0 ? committedBy : readNeeded,
    isInBftBlock: block.isBft,
    drops: occurrence ? undefined : dropsOf(evidence),
    hasLiveBlocks: isFollowingBlocks(evidence, context),
    unanswered: unansweredSteps(steps.calls, endorsements, broadcasts, isAbsenceProved),
    skewRecords: draft.clocks.broken,
    isAmbiguous: evidence.isAmbiguous,
    ambiguousRecords: evidence.ambiguous,
    streamBreaks: breaksDuring(
      { channel, startedAt, endedAt, block: position, participants, missing, unobserved, clockOffsets },
      network,
    ),
  };
}

const NO_POLICY: TraceWithoutFindings['policy'] = { expression: null, satisfied: null, satisfiedBy: [] };

import { buildNetwork } from '../topology/buildNetwork.ts';
import { conflictingWritesOf } from '../findings/readConflict.ts';
import type { Point } from '../record/points.ts';
import type { StoredRecord } from '../record/record.ts';
import type { BareTrace } from '../trace.ts';
import { findAll } from '../findings/catalogue.ts';
import { definitionRead, policyChangeOf, type PolicyQuestion } from '../policies/definitionInForce.ts';
import { judgePolicy } from '../policies/policyResult.ts';
import { applicationReport } from './details/applicationReport.ts';
import { bftOrderingOf } from './details/bftOrderingOf.ts';
import { BlockEvidence } from './evidence/blockEvidence.ts';
import { validationRecords } from './edges/commits.ts';
import { conclude, type Steps } from './conclude.ts';
import type { AssembleContext } from './context.ts';
import { isOfBlock } from './edges/edgeOutcome.ts';
import { leaderChangesDuring } from './details/leaderChanges.ts';
import { listedEndorsers } from './details/listedEndorsers.ts';
import { draftTrace, type TraceDraft } from './traceDraft.ts';
import { allEdges, type TraceWithoutFindings } from './traceWithoutFindings.ts';
import { differencesOf } from './evidence/witnesses.ts';
import { writeEdges } from './edges/writeEdges.ts';

/**
 * Assembles the trace of a transaction from its records. Pure: the order of the records and duplicates do not matter. Ignores records of
 * other transactions, blocks and channels. `withMessages` adds the sentences.
 */
export function assembleBare(records: readonly StoredRecord[], context: AssembleContext): BareTrace {
  const network = context.network ?? buildNetwork(records);
  const draft = draftTrace([], new BlockEvidence(records, context.channel, network), context);
  const trace = conclude(draft, stepsOf(draft), context);
  const question = { ...policyQuestion(draft, trace), ownPolicies: context.ownPolicies };
  const policy = judgePolicy(question);
  const findings = findAll({
    ...trace,
    policy,
    policyChange: trace.code === 'ENDORSEMENT_POLICY_FAILURE' ? policyChangeOf(question) : null,
  });
  const { configUpdate } = draft.contents;
  const leaderChanges = leaderChangesDuring(trace, network);
  const application = applicationReport(draft);
  const bft = bftOrderingOf(draft);
  const differences = differencesOf(trace);
  return {
    channel: trace.channel,
    txId: trace.txId,
    ...(trace.txIdPrefix !== undefined && { txIdPrefix: trace.txIdPrefix }),
    traceId: trace.traceId,
    type: trace.type,
    chaincode: trace.chaincode,
    ...(trace.chaincodeVersion !== undefined && { chaincodeVersion: trace.chaincodeVersion }),
    function: trace.function,
    creator: trace.creator,
    ...(trace.anonymousCreator !== undefined && { anonymousCreator: trace.anonymousCreator }),
    ...(application !== null && { application }),
    code: trace.code,
    state: trace.state,
    settlesAt: trace.settlesAt,
    block: trace.block,
    startedAt: trace.startedAt,
    endedAt: trace.endedAt,
    durationUs: trace.durationUs,
    stages: trace.stages,
    participants: trace.participants,
    edges: allEdges(trace),
    commits: trace.commits,
    missing: trace.missing,
    unobserved: trace.unobserved,
    endorsers: trace.endorsers,
    policy,
    readWriteSets: trace.readWriteSets,
    ...(configUpdate !== undefined && { configUpdate }),
    duplicates: trace.duplicates,
    clockOffsets: trace.clockOffsets,
    recordCount: trace.recordCount,
    findings,
    events: trace.events,
    ...(leaderChanges.length > 0 && { leaderChanges }),
    ...(bft !== null && { bft }),
    ...(differences.length > 0 && { endorsementDifferences: differences }),
    ...(trace.richQueries !== undefined && { richQueries: trace.richQueries }),
    ...(trace.writers.length > 0 && { conflictingWrites: conflictingWritesOf(trace) }),
  };
}

/** Puts all edges into a single sorted list. A peer's commit also cites its records about the validation of this transaction. */
function stepsOf({ evidence, block, timedBlock, calls, codes, late, zones }: TraceDraft): Steps {
  const validations = validationRecords(evidence, block.number);
  const edges = writeEdges([...calls, ...timedBlock.edges], codes.byPeer);
  for (const { point, to, records } of edges) {
    if (point === 'commit') {
      records.push(...(validations.get(to) ?? []));
    }
  }
  const commits = timedBlock
    .write(codes.byPeer, late.catchingUp, zones.isMixed)
    .commits.map((commit) =>
      Object.assign({}, commit, { records: commit.records.concat(validations.get(commit.peer) ?? []) }),
    );
  return { calls: edges.filter((edge) => !isOfBlock(edge)), blockEdges: edges.filter(isOfBlock), commits };
}

/** Points that a gateway peer records for transactions but not for queries. */
const ASKED_TO_ENDORSE: ReadonlySet<Point> = new Set<Point>(['gateway.endorse', 'endorse.caller', 'endorse.mismatch']);

function policyQuestion(
  draft: TraceDraft,
  { code, state, startedAt, isAbsenceProved, laterBlocks }: TraceWithoutFindings,
): PolicyQuestion {
  const { evidence, contents, occurrence, broadcasts } = draft;
  const isMeantToBeOrdered = broadcasts.length > 0 || evidence.tx.some(({ point }) => ASKED_TO_ENDORSE.has(point));
  return {
    ...contents,
    endorsers: listedEndorsers(draft),
    definedIn: definitionRead(contents),
    index: occurrence?.index ?? null,
    network: evidence.network,
    channel: evidence.channel,
    block: occurrence?.block ?? null,
    lastConfig: draft.block.items.find(({ ftl }) => ftl.last_config !== undefined)?.ftl.last_config,
    // Without a block, the policy is known only if all blocks were collected and the transaction is not a query.
    at: isAbsenceProved && isMeantToBeOrdered ? startedAt : null,
    code,
    isUnvalidated: occurrence ? contents.isUnvalidated : laterBlocks.some(({ txs }) => txs[0]?.code === null),
    isQuery: state === 'query',
    doResultsDiffer: evidence.tx.some(({ point }) => point === 'endorse.mismatch'),
  };
}

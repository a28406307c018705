import type { Edge, Identity, Trace } from '../../shared/api/types.ts';
import { isHidden } from '../../shared/model/hidden.ts';
import { isFailedAtGateway, isLostAt, type Tone, toneInTrace, toneOfEdge } from '../../shared/model/outcome.ts';
import { serverText } from '../../shared/model/serverText.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { traceTexts } from '../texts.ts';
import { methodWords } from './blockPath.ts';
import { type Box, type FoldedTrace, foldTrace, organisationName } from './foldTrace.ts';
import { isGateway } from './participants.ts';
import { type ResultTone, resultWords } from './peerResults.ts';
import { isUnanswered, namesOf } from './sentences.ts';
import { sentenceTexts } from './sentenceTexts.ts';
import { type StageHead, stageHeads } from './stageHeads.ts';
import { stepsOf } from './steps.ts';
import { pointWord } from './terms.ts';
import { isSlow } from './timeSpent.ts';

export interface ModelNode extends Pick<Box, 'id' | 'stage'> {
  readonly name: string;
  /** Its special role, or what it did with the block. */
  readonly caption: string;
  /** The title of its row. */
  readonly organisation: string;
  /** The colour of what peers did with the block. */
  readonly tone: ResultTone | undefined;
  /** It should have the block, and no commit is known. */
  readonly isHollow: boolean;
  readonly identity: Identity;
  /** IDs of the participants that the node represents; `identity` is the first. */
  readonly members: readonly string[];
  /** The group that a click unfolds. */
  readonly group: string | undefined;
}
export interface ModelEdge {
  readonly id: string;
  /** The first of its calls. */
  readonly edge: Edge;
  /** IDs of nodes. */
  readonly from: string | null;
  readonly to: string;
  /** Numbers of the steps that it shows: one, or several in a folded graph. */
  readonly steps: readonly number[];
  readonly tone: Tone;
  readonly label: string;
  readonly isSlow: boolean;
  readonly dashes: readonly number[];
}
/** What the picture of a trace says, without positions. Redundant copies of the block are left out. */
export interface GraphModel {
  readonly heads: readonly StageHead[];
  readonly nodes: readonly ModelNode[];
  readonly edges: readonly ModelEdge[];
  /** What the ordering service did as a whole. */
  readonly ordering: readonly string[];
}

const { text } = traceTexts;
const STAGE_OF = {
  endorse: 'endorse',
  broadcast: 'order',
  forward: 'order',
  deliver: 'deliver',
  gossip: 'deliver',
  commit: 'commit',
} as const;
export const DASHES = { recorded: [0], gossip: [7, 4], derived: [2, 3] } as const;

/** ID of an edge in the graph. */
export const edgeId = (seq: number): string => `edge-${seq}`;

export function graphModelOf(trace: Trace, folded: FoldedTrace = foldTrace(trace, 'all')): GraphModel {
  const edges = folded.calls.map((calls): ModelEdge => {
    const edge = calls[0]!;
    const [{ from, to }, tone, label] = [folded.endsOf(edge), toneInTrace(edge, trace), labelOf(calls, trace)];
    const counted = calls.length === 1 ? label : text('severalCalls', { count: calls.length, label });
    return {
      id: edgeId(edge.seq),
      edge,
      from,
      to,
      steps: calls.map(({ seq }) => seq),
      tone,
      label: from === null && edge.point !== 'commit' ? text('edgeNoSender', { label: counted }) : counted,
      isSlow: calls.some(
        ({ point, durationUs }) =>
          point !== 'gateway' && isSlow({ stage: STAGE_OF[point], us: durationUs ?? 0 }, trace),
      ),
      dashes:
        DASHES[edge.source !== 'record' || from === null ? 'derived' : edge.point === 'gossip' ? 'gossip' : 'recorded'],
    };
  });
  const nodes = folded.boxes.map((box) => nodeOf(box, trace));
  return { heads: stageHeads(trace, folded.boxes), nodes, edges, ordering: orderingOf(trace) };
}

/** Each error message once, with the numbers of its steps. */
export function errorsOf(trace: Trace): string[] {
  const failed = Map.groupBy(
    stepsOf(trace).filter(({ error }) => error),
    ({ error }) => userText(error ?? '').replaceAll(/\s+/g, ' '),
  );
  if (failed.size === 0 && trace.state === 'rejected') {
    // A gateway's error belongs to no step. Its finding quotes it, and then gives advice.
    return trace.findings
      .filter(({ code }) => code === 'endorsement_failed' || code.startsWith('rejected_by_'))
      .map(({ message, translations }) => `✘ ${serverText(message, translations).text.split(/(?<=”)[.。]/)[0]}`);
  }
  return Array.from(failed, ([error, all]) =>
    text('edgeError', { count: all.length, steps: all.map(({ seq }) => seq).join(', '), error }),
  );
}

function nodeOf({ id, stage, members, folded, result }: Box, trace: Trace): ModelNode {
  const [identity] = members;
  const isMixed = members.some(({ msp }) => msp !== identity.msp);
  return {
    id,
    stage,
    identity,
    members: members.map((member) => member.id),
    name: folded?.name ?? namesOf(trace).get(identity.id) ?? id,
    caption: folded?.caption ?? (result === undefined ? roleOf(identity, trace) : resultWords(result, 1)),
    organisation: isMixed ? text('severalOrganisations') : organisationName(identity.msp),
    tone: result?.tone,
    isHollow: result !== undefined && !trace.commits.some(({ peer }) => peer === identity.id),
    group: folded?.group,
  };
}

/** Only roles that the column does not imply. */
function roleOf(identity: Identity, trace: Trace): string {
  const { bft, edges } = trace;
  if (identity.id === (bft?.proposer ?? edges.findLast(({ consensus }) => consensus)?.consensus?.leader)) {
    return `★ ${text(bft?.proposer == null ? 'raftLeader' : 'bftProposer')}`;
  }
  if (identity.kind === 'client' && isHidden(trace, 'creator')) {
    return text('creatorHidden');
  }
  return isGateway(identity, trace) ? text('roleGateway') : '';
}

function orderingOf({ block, bft, duplicates, leaderChanges = [] }: Trace): string[] {
  const hasNewLeader = leaderChanges.some(({ kind }) => kind === 'consensus') || (bft?.viewChanges.length ?? 0) > 0;
  return [
    ...(hasNewLeader ? [text('leaderChanged')] : []),
    ...(block === null ? [] : [sentenceTexts.text('block', { number: block.number })]),
    ...(bft?.signers.length ? [text('signedBy', { count: bft.signers.length })] : []),
    ...duplicates.map((one) => text('orderedAgain', { block: one.block, code: one.code ?? text('result_committed') })),
  ];
}

/** The kind and duration of calls with the same result, and the status if they failed. */
function labelOf(calls: readonly Edge[], trace: Trace): string {
  const edge = calls[0]!;
  const { point, method, held, status } = edge;
  if (isLostAt(edge, trace)) {
    return text('edgeLost');
  }
  if (held !== undefined && held.reason !== 'restart') {
    return text('edgeHeld', { label: pointWord(point), duration: formatDuration(held.durationUs) });
  }
  let what =
    method !== undefined && calls.every((call) => call.method === method) ? methodWords(method) : pointWord(point);
  if (isUnanswered(edge)) {
    what = `✘ ${what}${sentenceTexts.text('unanswered', { took: '' })}`;
  } else if (isFailedAtGateway(edge, trace)) {
    what = text('edgeReturnedError');
  } else if (toneOfEdge(edge) === 'bad') {
    what = point === 'commit' ? text('commitAsInvalid') : `✘ ${what}${status === null ? '' : ` (${status})`}`;
  }
  // A duration of zero means that the log's times are too coarse to measure the call.
  if (calls.some(({ durationUs }) => durationUs === null) || calls.every(({ durationUs }) => durationUs === 0)) {
    return what;
  }
  const duration = formatDuration(Math.max(...calls.map(({ durationUs }) => durationUs ?? 0)));
  return `${what} ${calls.length === 1 ? duration : text('edgeUpTo', { duration })}`;
}
